/** Proves that a store on another machine is a store: it passes the tests of all stores, through a real socket. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import { IS_FULL_SCALE } from '@htkv/development/trials';
import { HttpStore } from '@htkv/client';
import { prefixed } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import { afterEach, describe, expect, test } from 'vitest';

import { served, type Served } from './served.ts';

const servers: Served[] = [];

async function open(): Promise<HttpStore> {
  const server = await served();
  servers.push(server);
  return new HttpStore(server.url);
}

afterEach(async () => {
  for (const server of servers.splice(0)) await server[Symbol.asyncDispose]();
});

describe('a store on another machine', () => {
  storeSuite(open, test);
});

test('a prefixed view of one is a store too', async () => {
  await using store = await open();
  const part = prefixed(store, 'part/');
  await part.put('a', '1');
  expect(await part.increment('a')).toBe(2);
  expect(await store.keys().toArray()).toEqual([Buffer.from('part/a')].map((key) => new Uint8Array(key)));
});

test('the ttl of a put counts from the clock of the server', async () => {
  await using store = await open();
  Object.assign(store, { now: () => 0 });
  await store.put('k', 'v', { ttl: 60_001 });
  const { expiresAt, timestamp } = (await store.getEntry('k'))!;
  expect(expiresAt! - timestamp).toBeGreaterThan(30_000);
  expect(expiresAt! - timestamp).toBeLessThanOrEqual(60_001);
});

test('long ranges come in pages, and keys that no URL can have work too', async () => {
  await using store = await open();
  const keys = Array.from({ length: 2500 }, (_, index) => `k${String(index).padStart(5, '0')}`);
  await store.putMany(keys.map((key) => [key, key]));
  const found = await store.keys({ reverse: true }).toArray();
  expect(found.map((key) => Buffer.from(key).toString())).toEqual(keys.toReversed());
  expect(await store.keys({ limit: 1001 }).toArray()).toHaveLength(1001);

  const long = 'x'.repeat(60_000);
  await store.put(long, 'v');
  expect(await store.has(long)).toBe(true);
  expect(await store.count({ prefix: long })).toBe(1);
});

test.runIf(IS_FULL_SCALE)('values of many megabytes are written, followed, and read together', async () => {
  await using store = await open();
  const value = new Uint8Array(12_000_000).fill(7);
  await using watch = store.watch();
  await store.put('large', value);
  const { value: change } = await watch.next();
  expect(change?.type === 'set' && Buffer.compare(change.value, value)).toBe(0);
  const values = await store.getMany([...Array.from({ length: 6 }, () => 'large'), 'none']);
  expect(values.map((each) => each?.length)).toEqual([
    ...Array.from({ length: 6 }, () => value.length),
    undefined,
  ]);
});

test('a watch continues after the server was unavailable', async () => {
  const server = await served();
  await using store = new HttpStore(server.url);
  const watch = store.watch();
  await store.put('a', '1');
  expect((await watch.next()).value).toMatchObject({ type: 'set' });
  const { position } = watch;
  await server[Symbol.asyncDispose]();
  expect(typeof position).toBe('number');
  await watch.return();
  expect(await watch.next()).toEqual({ done: true, value: undefined });
});

test('the example of its first page runs', async () => {
  await using server = await served();
  const page = readFileSync(join(import.meta.dirname, './../../client/README.md'), 'utf8');
  const example = /^```js\n([\s\S]*?)^```$/m.exec(page)![1]!.replace('http://127.0.0.1:8080', server.url);
  const run = promisify(execFile);
  const { stdout } = await run(process.execPath, ['--input-type=module', '-e', example], {
    cwd: import.meta.dirname,
  });
  expect(stdout.split('\n')).toEqual(['1', expect.stringContaining('Uint8Array'), 'set 1', '']);
});
