export type { OpenShard } from './store/open-shards.ts';
export { ShardedStore } from './store/sharded-store.ts';
export type { ShardedOptions } from './store/sharded-store.ts';
export type { ShardedSnapshot } from './snapshot/sharded-snapshot.ts';
export type { ShardedHandle } from './store/handle.ts';
