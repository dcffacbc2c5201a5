/** Proves that the part of an acknowledged batch that a full device rolls back is written again from what another shard remembers. */
import { nodeEnvironment, SingleNodeEngine, type Environment } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';

const KEYS = Array.from({ length: 12 }, (_, each) => `key ${each}`);
/** The engine has to find space and fill its reserve first, which takes seconds on a busy machine. */
const text = new TextDecoder();

/** A machine whose files take no more bytes while `isFull` says so. */
function machine(isFull: () => boolean): Environment {
  const environment = nodeEnvironment();
  const wrap = <Target extends object>(target: Target): Target =>
    new Proxy(target, {
      get(_, name) {
        const value: unknown = Reflect.get(target, name, target);
        if (typeof value !== 'function') return value;
        return (...parameters: unknown[]): unknown => {
          if (name === 'write' && isFull()) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
          const result: unknown = Reflect.apply(value, target, parameters);
          return name === 'open' || name === 'create' ? wrap(result as object) : result;
        };
      },
    });
  return { ...environment, fileSystem: wrap(environment.fileSystem) };
}

test('a part that a full device rolls back is written again', async () => {
  const directory = freshDirectory();
  let isFull = false;
  const engines = [false, true].map((isLast, index) =>
    SingleNodeEngine.openSync(
      { dataDir: `${directory}/${index}`, workerThreads: 0, memoryBudget: 4_194_304 },
      machine(() => isLast && isFull),
    ),
  );
  const store = await ShardedStore.open(engines);
  // As with an engine, the writes that were not awaited in that shard are lost.
  onTestFinished(() => expect(store.close()).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' }));
  const valuesOf = async (): Promise<Set<string>> =>
    new Set((await store.getMany(KEYS)).map((value) => text.decode(value)));
  await store.putMany(KEYS.map((key) => [key, 'before']));
  await store.flush();
  const lost = vi.fn();
  engines[1]!.onWritesLost(lost);
  isFull = true;
  await store.putMany(
    KEYS.map((key) => [key, 'after']),
    { durability: 'memory' },
  );
  expect(await valuesOf()).toEqual(new Set(['after']));
  await expect.poll(() => lost).toHaveBeenCalled();
  // A part without the rest is never shown.
  await expect(valuesOf()).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' });
  isFull = false;
  await expect.poll(valuesOf).toEqual(new Set(['after']));
});
