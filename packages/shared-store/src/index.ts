export { openShared } from './open-shared.ts';
export type { SharedOptions } from './open-shared.ts';
export type { SharedStore } from './shared-store.ts';
