/**
 * Proves that stores at the wrong shard index, missing ones and wrong arguments are refused by name, with
 * nothing changed.
 */
import { errorCode, prefixed } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { expect, test } from 'vitest';

import { enginesOf, opener } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

async function codeOf(call: Promise<unknown>): Promise<string | undefined> {
  return call.then(() => undefined, errorCode);
}

test('another order, another store, a missing one', async () => {
  const directory = freshDirectory();
  const first = await ShardedStore.open(await enginesOf(`${directory}/a`, 2));
  await first.put('k', 'v');
  await first.close();
  await (await ShardedStore.open(await enginesOf(`${directory}/b`, 2))).close();
  const ours = await enginesOf(`${directory}/a`, 2);
  const theirs = await enginesOf(`${directory}/b`, 2);
  expect(await codeOf(ShardedStore.open(ours.toReversed()))).toBe('SHARDING_WRONG_SHARD');
  expect(await codeOf(ShardedStore.open([ours[0]!, theirs[1]!]))).toBe('SHARDING_WRONG_SHARD');
  expect(await codeOf(ShardedStore.open([ours[0]!]))).toBe('SHARDING_SHARD_MISSING');
  expect(await codeOf(ShardedStore.open([]))).toBe('VALIDATION_TYPE');
  for (const engine of theirs) await engine.close();
  // What was opened for a call that fails is closed again.
  const open = opener(`${directory}/b`);
  expect(await codeOf(ShardedStore.open([ours[0]!], { open }))).toBe('SHARDING_WRONG_SHARD');
  await (await open(1)).close();
  const store = await ShardedStore.open(ours);
  expect(await store.has('k')).toBe(true);
  await store.close();
});

test('a store with keys of its own does not become a shard', async () => {
  const directory = freshDirectory();
  const engines = await enginesOf(directory, 2);
  await engines[1]!.put('k', 'v');
  expect(await codeOf(ShardedStore.open(engines))).toBe('SHARDING_WRONG_SHARD');
  expect(engines[1]!.getString('k')).toBe('v');
  for (const engine of engines) await engine.close();
});

test('a store that a resize refuses is left alone, and the next resize opens another', async () => {
  const directory = freshDirectory();
  const [foreign] = await enginesOf(`${directory}/foreign`, 1);
  await foreign!.put('own', 'v');
  const offered = [prefixed(foreign!, Buffer.from('o'))];
  const open = (index: number) => offered.pop() ?? opener(directory)(index);
  const store = await ShardedStore.open(await enginesOf(directory, 1), { open });
  await store.put('k', 'v');
  expect(await codeOf(store.resize(2))).toBe('SHARDING_WRONG_SHARD');
  {
    using view = store.snapshot();
    expect(view.size).toBe(1);
  }
  await store.resize(2);
  await store.close();
  const withOneMore = [...(await enginesOf(directory, 2)), foreign!];
  expect(await codeOf(ShardedStore.open(withOneMore))).toBe('SHARDING_WRONG_SHARD');
});

test('invalid shards, or too many, are refused before anything is written', async () => {
  const [engine] = await enginesOf(freshDirectory(), 1);
  for (const stores of [undefined, engine, [undefined], [Promise.resolve(engine)]]) {
    expect(await codeOf(ShardedStore.open(stores as never))).toBe('VALIDATION_TYPE');
  }
  expect(await codeOf(ShardedStore.open([engine!], { open: 5 as never }))).toBe('VALIDATION_TYPE');
  const parts = Array.from({ length: 257 }, (_, index) => prefixed(engine!, `${index}/`));
  expect(await codeOf(ShardedStore.open(parts))).toBe('VALIDATION_RANGE');
  expect(engine!.latestSequence()).toBe(0);
});

test('wrong numbers of shards, and calls after the end', async () => {
  const directory = freshDirectory();
  const store = await ShardedStore.open(await enginesOf(directory, 1));
  for (const count of [0, -1, 1.5, 257, Number.NaN]) {
    expect(await codeOf(store.resize(count))).toBe('VALIDATION_RANGE');
  }
  expect(await codeOf(store.resize(2))).toBe('SHARDING_SHARD_MISSING');
  for (const since of ['a', '0:1.x', -7, '', '1.2'] as string[]) {
    expect(() => store.watch({ since })).toThrow(expect.objectContaining({ code: 'VALIDATION_TYPE' }));
  }
  for (const since of ['0:999999', '0:0.0', 7, '7'])
    expect(() => store.watch({ since })).toThrow(
      expect.objectContaining({ code: 'ENGINE_SEQUENCE_COMPACTED' }),
    );
  for (const commands of [undefined, [undefined]] as never[]) {
    expect(await codeOf(store.commit(commands))).toBe('VALIDATION_TYPE');
    expect(await codeOf(store.system('notes').commit(commands))).toBe('VALIDATION_TYPE');
  }
  await store.put('k', 'v');
  await store.close();
  expect(await codeOf(store.put('k', 'v'))).toBe('SHARDING_CLOSED');
  expect(() => store.get('k')).toThrow(expect.objectContaining({ code: 'SHARDING_CLOSED' }));
  const again = await ShardedStore.open(await enginesOf(directory, 1), { open: opener(directory) });
  expect(again.shardCount).toBe(1);
  await again.close();
});

test('of two calls of close, both resolve when the shards are closed', async () => {
  const directory = freshDirectory();
  const store = await ShardedStore.open(await enginesOf(directory, 2));
  await store.putMany(['a', 'b', 'c', 'd'].map((key) => [key, 'v']));
  const first = store.close();
  await store.close();
  await (await ShardedStore.open(await enginesOf(directory, 2))).close();
  await first;
});
