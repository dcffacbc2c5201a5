export type { ObjectStoreFault } from '@htkv/object-store/internal';
export { MemoryObjects } from '@htkv/object-store/internal';
