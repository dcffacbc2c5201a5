/** Proves that a flipped bit in a value or a media type costs only its key: in a namespace, outside, and in a shared store. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { openShared, serveStore } from '@htkv/server';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { request } from './request.ts';

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
const FAR = 4e12;

beforeEach(() => void vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined));
afterEach(() => void vi.restoreAllMocks());

async function withServer(dataDir: string, use: (url: string) => Promise<void>): Promise<void> {
  await using store = await SingleNodeEngine.open({ dataDir, ...CONFIG });
  await using namespaces = await StorageManager.open({ store });
  const server = await serveStore({ port: 0, logLevel: 'silent', store, namespaces });
  try {
    await use(server.url);
  } finally {
    await server.close();
  }
}

/** A directory with the keys `a`, `b` and `c` below `path`, and a flipped bit in the record that has `text`. */
async function damaged(path: string, text: string): Promise<string> {
  const dataDir = freshDirectory();
  {
    await using engine = await SingleNodeEngine.open({ dataDir, ...CONFIG });
    await using storage = await StorageManager.open({ store: engine });
    const store = path === '' ? engine : (await storage.createNamespace('shop')).store;
    for (const key of ['a', 'b', 'c'])
      await store.commit([
        { type: 'set', key, value: `value ${key}`, expiresAt: FAR },
        { type: 'set', key, value: `text/of-${key}`, expiresAt: FAR, system: 'http/type' },
      ]);
    await engine.checkpoint();
  }
  const [file = ''] = globSync(join(dataDir, 'segment-*'));
  const bytes = readFileSync(file);
  bytes[bytes.indexOf(text)]! ^= 1;
  writeFileSync(file, bytes);
  return dataDir;
}

/** An export that lacks something ends without its last chunk. */
async function recordsOf(url: string): Promise<unknown[]> {
  const chunks: Uint8Array[] = [];
  const sink = new WritableStream<Uint8Array>({ write: (chunk) => void chunks.push(chunk) });
  await expect((await fetch(url)).body!.pipeTo(sink)).rejects.toThrow('terminated');
  const lines = Buffer.concat(chunks).toString().trim().split('\n');
  return lines.map((line): unknown => JSON.parse(line));
}

async function typeAt(url: string): Promise<string | null> {
  return (await request(url)).headers.get('content-type');
}

describe.for(['', '/ns/shop'])('below "%s"', (path) => {
  test.for(['value b', 'text/of-b'])('the other keys stay whole if "%s" is damaged', async (text) => {
    await withServer(await damaged(path, text), async (server) => {
      const url = server + path;
      const { json } = await request(`${url}/entries?values=false`);
      expect(json).toMatchObject({ entries: [{ key: 'a' }, { key: 'b' }, { key: 'c' }] });
      expect(await recordsOf(`${url}/export`)).toMatchObject([
        { key: 'a', contentType: 'text/of-a' },
        ...(text === 'value b' ? [] : [{ key: 'b' }]),
        { key: 'c', contentType: 'text/of-c' },
        { code: 'STORAGE_CORRUPT', keys: ['b'] },
      ]);
      expect((await request(`${url}/entries?gte=a`, { method: 'DELETE' })).status).toBe(500);
      expect(await typeAt(`${url}/values/a`)).toBe('text/of-a');
    });
  });

  test('an import that has written its values succeeds, although a media type is damaged', async () => {
    await withServer(await damaged(path, 'text/of-b'), async (server) => {
      const lines = ['b', 'c'].map((key) => JSON.stringify({ key, value: 'new', contentType: 'text/new' }));
      const answer = await request(`${server}${path}/import`, { method: 'POST', body: lines.join('\n') });
      expect([answer.status, await typeAt(`${server}${path}/values/c`)]).toEqual([200, 'text/new']);
    });
  });
});

test.for(['value a', 'names/shop'])(
  'a storage over a shared store opens if "%s" is damaged',
  async (text) => {
    const dataDir = await damaged('/ns/shop', text);
    const owner = await openShared({ dataDir, ...CONFIG });
    onTestFinished(() => owner.close());
    await using store = await openShared({ dataDir, ...CONFIG });
    {
      await using storage = await StorageManager.open({ store });
      await (await storage.createNamespace('other')).set('key', 'value');
      if (text === 'value a') {
        expect(await storage.namespace('shop').listKeys()).toHaveLength(3);
        await storage.deleteNamespace('shop');
      } else
        expect(() => storage.namespace('shop')).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
    }
    await using storage = await StorageManager.open({ store });
    expect(storage.listNamespaces()).toEqual(text === 'value a' ? ['other'] : ['other', 'shop']);
  },
);
