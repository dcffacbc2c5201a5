/** Proves that a flipped bit in a value or a media type costs only its key: in a namespace, outside, and in a shared store. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { someOf } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { serveStore } from '@htkv/server';
import { openShared } from '@htkv/shared-store';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory } from './fresh-directory.ts';
import { request } from './request.ts';

const CONFIG = { memoryBudget: 2 ** 22, ballastBytes: 0, workerThreads: 0 };
const FAR = 4e12;
const BYTES = 'application/octet-stream';
const batchOf = (command: object) => ({
  method: 'POST',
  route: '/batch',
  body: JSON.stringify({ commands: [command] }),
  headers: { 'content-type': 'application/json' },
});
/** Requests that replace or delete `b`, with the media type that it has afterwards. */
const REPAIRS = [
  ...[BYTES, 'text/new'].map((type) => ({
    method: 'PUT',
    route: '/values/b',
    body: 'new',
    headers: { 'content-type': type },
    type,
  })),
  ...['/values/b', '/entries?lte=b'].map((route) => ({
    method: 'DELETE',
    route,
    headers: {},
    type: undefined,
  })),
  { ...batchOf({ type: 'set', key: 'b', value: 'new' }), type: BYTES },
  { ...batchOf({ type: 'delete', key: 'b' }), type: undefined },
].flatMap((each) => [each, { ...each, headers: { ...each.headers, 'idempotency-key': 'once' } }]);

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

/** A directory with the keys `a`, `b` and `c` below `path`, and a flipped bit in the records that have `texts`. */
async function damaged(path: string, ...texts: string[]): Promise<string> {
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
  for (const text of texts) bytes[bytes.indexOf(text)]! ^= 1;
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
      const conditional = { method: 'PUT', body: 'new', headers: { 'if-match': '"999"' } };
      expect((await request(`${url}/values/b`, conditional)).status).toBe(text === 'value b' ? 500 : 412);
      expect(await typeAt(`${url}/values/a`)).toBe('text/of-a');
    });
  });

  test.for(someOf(`repairs below ${path}`, REPAIRS))(
    '$method $route with $headers repairs the key',
    async ({ route, type, ...init }) => {
      await withServer(await damaged(path, 'value b', 'text/of-b'), async (server) => {
        const url = server + path;
        expect((await request(url + route, init)).status).toBeLessThan(300);
        expect((await request(`${url}/values/b`)).status).toBe(type === undefined ? 404 : 200);
        if (type !== undefined) expect(await typeAt(`${url}/values/b`)).toBe(type);
        await request(`${url}/values/b`, {
          method: 'PUT',
          body: 'again',
          headers: { 'content-type': BYTES },
        });
        expect([await typeAt(`${url}/values/b`), await typeAt(`${url}/values/c`)]).toEqual([
          BYTES,
          'text/of-c',
        ]);
      });
    },
  );

  test('an import replaces a damaged media type', async () => {
    await withServer(await damaged(path, 'text/of-b'), async (server) => {
      const lines = ['b', 'c'].map((key) => JSON.stringify({ key, value: 'new', contentType: 'text/new' }));
      const answer = await request(`${server}${path}/import`, { method: 'POST', body: lines.join('\n') });
      expect([answer.status, await typeAt(`${server}${path}/values/b`)]).toEqual([200, 'text/new']);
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
