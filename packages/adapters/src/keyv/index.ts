export type { StoreOrDatabase } from '../base/store-of.ts';
export type { HtkvKeyvOptions, KeyvItem } from './htkv-keyv.ts';
export { HtkvKeyv } from './htkv-keyv.ts';
