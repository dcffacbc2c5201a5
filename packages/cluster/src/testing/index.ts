export { MemoryLog } from './memory-log.ts';
export type { MemoryLogOptions } from './memory-log.ts';
export type { NetworkFaults } from './memory-network.ts';
