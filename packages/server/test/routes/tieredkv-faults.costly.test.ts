/**
 * Proves that what went wrong in TieredKV does not go wrong here, as its users would meet it: one test for each fault that is not
 * about its cluster. What it did with wrong settings is in `settings.test.ts`, with text that looks like JSON in `tieredkv.test.ts`, and
 * without users, rights and limits in `access/`.
 */
import { systemTime } from '@htkv/development/real-time';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, test } from 'vitest';

import { freshDirectory } from '../fresh-directory.ts';
import { request, sendJson, type ErrorResponse } from '../request.ts';
import { served } from '../served.ts';
import { servedOver } from '../tiered.ts';

const value = 'v'.repeat(1000);
const put = (url: string, key: string, content = value): Promise<ErrorResponse> =>
  sendJson(`${url}/kv/${key}`, { value: content }, 'PUT');
const migrate = async (url: string): Promise<unknown> =>
  (await request(`${url}/admin/migrate`, { method: 'POST' })).json;

test('a value that has moved is there after a restart', async () => {
  const objects = new MemoryObjects();
  const dataDir = freshDirectory();
  {
    await using first = await servedOver(objects, dataDir);
    await put(first.url, 'a');
    expect(await migrate(first.url)).toMatchObject({ migrated: 1 });
  }
  await using second = await servedOver(objects, dataDir);
  expect((await request(`${second.url}/kv/a`)).json).toEqual({ key: 'a', value, tier: 'object' });
});

test('without a bucket nothing moves', async () => {
  await using server = await served();
  await put(server.url, 'a');
  expect(await migrate(server.url)).toMatchObject({ migrated: 0 });
  expect((await request(`${server.url}/kv/a`)).json).toMatchObject({ value });
});

test('a value that is written or deleted while the one before moves stays so', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  await put(url, 'written');
  await put(url, 'deleted');
  const before = objects.requests;
  const release = objects.hold();
  const moving = migrate(url);
  await expect.poll(() => objects.requests).toBeGreaterThan(before);
  await put(url, 'written', 'new');
  await request(`${url}/kv/deleted`, { method: 'DELETE' });
  release();
  await moving;
  expect((await request(`${url}/kv/written`)).json).toMatchObject({ value: 'new' });
  expect((await request(`${url}/kv/deleted`)).status).toBe(404);
});

test('a slow read of an old value brings nothing back, and keeps no other request waiting', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  await put(url, 'a');
  await put(url, 'b');
  await migrate(url);
  const before = objects.requests;
  const release = objects.hold();
  const reading = [request(`${url}/kv/a`), request(`${url}/kv/b`)];
  await expect.poll(() => objects.requests).toBe(before + 2);
  await put(url, 'a', 'new');
  await request(`${url}/kv/b`, { method: 'DELETE' });
  release();
  await Promise.all(reading);
  expect((await request(`${url}/kv/a`)).json).toMatchObject({ value: 'new', tier: 'memory' });
  expect((await request(`${url}/kv/b`)).status).toBe(404);
});

test('an absent key, a check and a deletion ask no bucket', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  await put(url, 'there');
  await migrate(url);
  const before = objects.requests;
  expect((await request(`${url}/kv/none`)).status).toBe(404);
  expect((await request(`${url}/kv/none`, { method: 'HEAD' })).status).toBe(404);
  expect((await request(`${url}/kv/none`, { method: 'DELETE' })).json).toMatchObject({ deleted: false });
  expect((await request(`${url}/kv/there`, { method: 'DELETE' })).json).toMatchObject({ deleted: true });
  expect(objects.requests).toBe(before);
});

test('a write is on disk when it is acknowledged', async () => {
  await using server = await served({}, { fsyncIntervalMs: 60_000 });
  await put(server.url, 'a');
  expect(server.engine.stats().durableSequence).toBe(1);
});

test('values move by their age, also from a disk that has space', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  const keys = Array.from({ length: 250 }, (_, index) => `${index}`);
  await Promise.all(keys.map((key) => put(url, key)));
  expect(await migrate(url)).toMatchObject({ migrated: 250 });
});

test('what has expired is gone at once, also from a bucket', async () => {
  const objects = new MemoryObjects();
  await using server = await servedOver(objects, freshDirectory());
  const { url } = server;
  const expires = systemTime() + 60_000;
  await request(`${url}/values/a?expires=${expires}`, { method: 'PUT', body: value });
  await migrate(url);
  expect((await request(`${url}/values/a`)).headers.get('htkv-expires-at')).toBe(String(expires));
  await request(`${url}/values/a?ttl=0`, { method: 'PUT', body: value });
  expect((await request(`${url}/kv/a`)).status).toBe(404);
});

test('a value that is larger than memory leaves the others there', async () => {
  await using server = await served({}, { memoryBudget: 1024 * 1024 });
  await put(server.url, 'small');
  await put(server.url, 'large', 'x'.repeat(3_000_000));
  expect((await request(`${server.url}/kv/large`)).json).toMatchObject({ tier: 'disk' });
  expect((await request(`${server.url}/kv/small`)).json).toMatchObject({ tier: 'memory' });
});

test('entries are counted exactly', async () => {
  await using server = await served();
  const { url } = server;
  const keys = Array.from({ length: 100 }, (_, index) => `${index % 50}`);
  await Promise.all(keys.map((key) => put(url, key)));
  await Promise.all(keys.slice(0, 80).map((key) => request(`${url}/kv/${key}`, { method: 'DELETE' })));
  expect((await request(`${url}/stats`)).json).toMatchObject({ disk_entries: 0 });
});

test('a long key moves like others, and what replaces a moved value is what is read', async () => {
  const objects = new MemoryObjects();
  const dataDir = freshDirectory();
  const long = 'k'.repeat(2000);
  {
    await using server = await servedOver(objects, dataDir);
    await put(server.url, long);
    expect(await migrate(server.url)).toMatchObject({ migrated: 1 });
    expect((await request(`${server.url}/kv/${long}`)).json).toMatchObject({ value, tier: 'object' });
    await put(server.url, long, value.toUpperCase());
    expect(await migrate(server.url)).toMatchObject({ migrated: 1 });
  }
  await using server = await servedOver(objects, dataDir);
  expect((await request(`${server.url}/kv/${long}`)).json).toMatchObject({
    value: value.toUpperCase(),
    tier: 'object',
  });
});
