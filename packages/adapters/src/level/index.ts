export type { StoreOrDatabase } from '../base/store-of.ts';
export type { LevelOptions } from './htkv-level.ts';
export { HtkvLevel } from './htkv-level.ts';
