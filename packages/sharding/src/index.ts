export type { OpenShard } from './store/open-shards.ts';
export { clearShard } from './records/records.ts';
export { ShardedStore } from './store/sharded-store.ts';
export type { ShardedOptions } from './store/sharded-store.ts';
export { ShardedSnapshot } from './snapshot/sharded-snapshot.ts';
export type { ShardedHandle } from './store/handle.ts';
