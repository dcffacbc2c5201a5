/** Proves that only a short write which comes alone is synced by the thread that handles it, and only on a quick disk. */
import { once } from 'node:events';
import { request } from 'node:http';

import { nodeEnvironment, SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { serveStore } from '@htkv/server';
import { expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { send } from '../with-keys.ts';

/** A server whose engine sees each inline sync take `disk.syncMs`, and all others no time. */
async function served(config: StoreConfig = {}) {
  const disk = { syncMs: 0, clockMs: 0 };
  const engine = await SingleNodeEngine.open(
    { dataDir: freshDirectory(), memoryBudget: 2 ** 24, ballastBytes: 0, ...config },
    { ...nodeEnvironment(), monotonicTime: () => disk.clockMs },
  );
  onTestFinished(() => engine.close());
  const server = await serveStore({ store: engine, port: 0, logLevel: 'silent' });
  onTestFinished(() => server.close());
  const { store } = engine.parts;
  const commitSmall = store.commitSmall.bind(store);
  const inline = vi.spyOn(store, 'commitSmall').mockImplementation(() => {
    disk.clockMs += disk.syncMs;
    commitSmall();
  });
  /** How many of so many writes in a row were synced inline. */
  const inlineOf = async (writes: number, value = 'value'): Promise<number> => {
    inline.mockClear();
    for (let count = 0; count < writes; count += 1)
      expect((await send(server.url, 'PUT /values/key', value)).status).toBeLessThan(300);
    return inline.mock.calls.length;
  };
  // The engine trusts the disk after a few quick syncs.
  await inlineOf(10);
  return { disk, engine, url: server.url, inlineOf };
}

test('a short write is synced inline, but not a long one, nor for a while after a stall', async () => {
  const { disk, engine, inlineOf } = await served();
  expect(await inlineOf(3)).toBe(3);
  expect(engine.stats().commitThread.state).not.toBe('idle');
  expect(await inlineOf(1, 'v'.repeat(300_000))).toBe(0);
  disk.syncMs = 50;
  expect(await inlineOf(10)).toBe(1);
  [disk.syncMs, disk.clockMs] = [0, disk.clockMs + 1000];
  expect(await inlineOf(3)).toBe(3);
});

test('no write is synced inline beside another request', async () => {
  const { engine, url, inlineOf } = await served();
  const unfinished = request(`${url}/values/other`, {
    method: 'PUT',
    headers: { 'content-length': 2, expect: '100-continue' },
  });
  const answered = new Promise(
    (resolve) => void unfinished.once('response', (answer) => answer.resume().once('end', resolve)),
  );
  // The server asks for the body once it has counted the request.
  await once(unfinished, 'continue');
  expect(await inlineOf(3)).toBe(0);
  unfinished.end('12');
  await answered;
  expect([engine.getString('other'), await inlineOf(3)]).toEqual(['12', 3]);
});

test('no write is synced inline with inlineSync: false', async () => {
  expect(await (await served({ inlineSync: false })).inlineOf(3)).toBe(0);
});
