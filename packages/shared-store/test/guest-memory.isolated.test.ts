/** Proves that `guestCacheBytes` bounds all buffers of a guest's cache, whatever the number of keys and the length of values. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { has } from '@htkv/development/platform';
import { SingleNodeEngine, type Entry } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { ChangeWriter } from '../src/cache/change-file.ts';
import { CACHE_BYTES_MIN, GuestCache } from '../src/cache/guest-cache.ts';
import { WaitingKeys } from '../src/cache/waiting-keys.ts';

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;

/** Collects the buffers of the arrays that are constructed from now on. */
function trackBuffers(): WeakRef<ArrayBufferLike>[] {
  const buffers: WeakRef<ArrayBufferLike>[] = [];
  for (const kind of [Uint8Array, Int32Array]) {
    const construct = (_: unknown, given: unknown[]): object => {
      const array = Reflect.construct(kind, given) as ArrayBufferView;
      buffers.push(new WeakRef(array.buffer));
      return array;
    };
    vi.stubGlobal(kind.name, new Proxy(kind, { construct }));
  }
  return buffers;
}

async function bytesKept(buffers: WeakRef<ArrayBufferLike>[]): Promise<number> {
  await setImmediate();
  collect();
  const kept = new Set(buffers.map((buffer) => buffer.deref()));
  return [...kept].reduce((sum, buffer) => sum + (buffer?.byteLength ?? 0), 0);
}

test.runIf(has('linux')).for([CACHE_BYTES_MIN, 400_000])('a cache of %i bytes', async (bytesMax) => {
  const dataDir = freshDirectory();
  const config = {
    dataDir,
    memoryBudget: 2 ** 23,
    ballastBytes: 0,
    workerThreads: 0,
    durability: 'os',
  } as const;
  await using engine = await SingleNodeEngine.open(config);
  await engine.putMany(Array.from({ length: 20_000 }, (_, index) => [`${index}`, '']));
  const lengths = [10, 200_000, 1_000_000];
  for (const length of lengths) await engine.put(`length ${length}`, new Uint8Array(length));
  const keys = lengths.map((length) => new TextEncoder().encode(`length ${length}`));
  const changes = new ChangeWriter(engine, () => dataDir);
  // Another guest has asked for the whole index.
  const file = changes.add(engine, Infinity);
  for (let replies = 0; replies < 20; replies += 1) changes.beforeReply(engine, keys);

  const longKey = new Uint8Array(4000);
  const buffers = trackBuffers();
  const cache = new GuestCache(dataDir, { bytesMax, waiting: new WaitingKeys() }, () =>
    Promise.resolve(file),
  );
  cache.noteReads(16);
  // No timer of the engine runs meanwhile.
  await Promise.resolve();
  for (let calls = 0; calls < 10; calls += 1) cache.catchUp();
  expect(keys.map((key) => (cache.readEntry(key) as Entry).value.length)).toEqual(lengths);
  // The buffer for a key grows with the first long one.
  cache.readEntry(longKey);
  vi.unstubAllGlobals();
  const used = await bytesKept(buffers);
  cache.close();
  changes.close();
  expect(used).toBeLessThanOrEqual(bytesMax);
  expect(used).toBeGreaterThan(0.9 * bytesMax);
});
