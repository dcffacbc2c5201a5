/**
 * Proves that shards are a store like any other: they pass the tests of every store, and so does a prefixed
 * view of them.
 */
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { prefixed, type KvStore, type SingleNodeEngine } from '@htkv/engine';
import { DistantStore, storeSuite } from '@htkv/engine/testing';
import { ShardedStore } from '@htkv/sharding';
import { describe, test } from 'vitest';

import { enginesOf } from './engines-of.ts';
import { freshDirectory } from './fresh-directory.ts';

async function shardedOf(toShard: (engine: SingleNodeEngine) => KvStore): Promise<ShardedStore> {
  return ShardedStore.open((await enginesOf(freshDirectory(), 3)).map(toShard));
}

describe('shards over engines', () => {
  storeSuite(() => shardedOf((engine) => engine), test);
});

describe.runIf(IS_FULL_SCALE)('a prefixed view of shards over prefixed views', () => {
  storeSuite(async () => {
    const store = await shardedOf((engine) => prefixed(engine, 'one/'));
    await store.put('beside', 'the part');
    return prefixed(store, 'part/');
  }, test);
});

describe.runIf(IS_FULL_SCALE)('shards over asynchronous stores', () => {
  storeSuite(() => shardedOf((engine) => new DistantStore(engine)), test);
});

describe.runIf(IS_FULL_SCALE)('the system keys of a package over shards', () => {
  storeSuite(async () => (await shardedOf((engine) => engine)).system('package'), test);
});
