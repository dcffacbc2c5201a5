/**
 * Proves that backups keep the tier pointers of offloaded values, that exports have the values or their
 * locations, and that commands which print values print offloaded ones too.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { expect, onTestFinished, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

/** Serves objects on loopback, to be read; resolves with the environment that names the bucket. */
async function serve({ objects }: MemoryObjects, prefix = ''): Promise<Record<string, string>> {
  const server = createServer((request, response) => {
    const [, start, end] = /bytes=(\d+)-(\d+)/.exec(request.headers.range ?? '') ?? [];
    const object = objects.get(request.url!.split('?')[0]!.replace(`/cold/${prefix}`, ''));
    if (object === undefined) response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
    else response.writeHead(206).end(object.subarray(Number(start), Number(end) + 1));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const endpoint = new URL('http://127.0.0.1:8080');
  endpoint.port = String((server.address() as AddressInfo).port);
  const credentials = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };
  return { ...credentials, S3_ENDPOINT: endpoint.origin, S3_BUCKET: 'cold' };
}

async function tieredStore(): Promise<{ readonly dataDir: string; readonly bucket: MemoryObjects }> {
  const dataDir = await storeOf([
    ['a', 'here'],
    ['b', 'v'.repeat(1000)],
  ]);
  const bucket = new MemoryObjects();
  await using engine = await SingleNodeEngine.open({ dataDir });
  await using store = await TieredStore.open(engine, { objects: bucket, intervalMs: 0 });
  expect(await store.tier.migrate(0)).toMatchObject({ values: 1 });
  return { dataDir, bucket };
}

test('a backup has the offloaded values, or fails and leaves no file', async () => {
  const { dataDir, bucket } = await tieredStore();
  const [file, other] = [join(freshDirectory(), 'kv.backup'), join(freshDirectory(), 'kv.backup')];
  expect(await runCommand(['backup', '-d', dataDir, file])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--pointers'),
  });
  expect(await runCommand(['backup', '-d', dataDir, file], { env: await serve(bucket) })).toMatchObject({
    code: 0,
  });
  {
    await using engine = await SingleNodeEngine.open({ dataDir });
    await using store = await TieredStore.open(engine, { objects: bucket, intervalMs: 0 });
    await expect(engine.backup(other)).rejects.toMatchObject({ code: 'STORAGE_VALUE_OUTSIDE' });
    await store.backup(other);
    expect(await engine.backup(`${other}.pointers`, { pointers: true })).toMatchObject({ valuesOutside: 1 });
  }
  for (const each of [file, other]) {
    const restored = freshDirectory();
    await runCommand(['restore', each, restored]);
    expect((await runCommand(['get', '-d', restored, 'b'])).stdout).toBe('v'.repeat(1000));
  }
});

test('with --pointers, a backup has the tier pointers, says so, and is restored with them', async () => {
  const { dataDir, bucket } = await tieredStore();
  const file = join(freshDirectory(), 'kv.backup');
  const made = await runCommand(['backup', '--pointers', '-d', dataDir, file]);
  expect(made).toMatchObject({ code: 0, stderr: expect.stringContaining('1 of the values') });
  const restored = join(freshDirectory(), 'restored');
  expect(await runCommand(['restore', '--json', file, restored])).toMatchObject({
    stdout: '{"entries":2}\n',
  });

  await using engine = await SingleNodeEngine.open({ dataDir: restored });
  await using store = await TieredStore.open(engine, { objects: bucket, intervalMs: 0 });
  expect(new TextDecoder().decode(await store.get('b'))).toBe('v'.repeat(1000));
  // Objects that the first store needs are not the copy's to remove.
  await expect(store.tier.collectGarbage()).rejects.toMatchObject({ code: 'TIERING_PREFIX_TAKEN' });
});

test('a restore looks for offloaded values below --s3-prefix', async () => {
  const { dataDir, bucket } = await tieredStore();
  const file = join(freshDirectory(), 'kv.backup');
  await runCommand(['backup', '--pointers', '-d', dataDir, file]);
  const env = { ...(await serve(bucket, 'shop/')), S3_PREFIX: 'other/' };
  const restore = async (...words: string[]): Promise<number> =>
    (await runCommand(['restore', ...words, file, freshDirectory()], { env })).code;
  expect([await restore(), await restore('--s3-prefix', 'shop/')]).toEqual([5, 0]);
});

test('an export reads the values from the bucket, or names their locations', async () => {
  const { dataDir, bucket } = await tieredStore();
  const refused = await runCommand(['export', '-d', dataDir]);
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringContaining('S3_ENDPOINT') });

  const named = await runCommand(['export', '--places', '-d', dataDir]);
  const lines = named.stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);
  expect(lines).toMatchObject([
    { key: 'a', value: 'here' },
    { key: 'b', place: { object: expect.stringMatching(/^[0-9a-f]{16}$/), offset: 32, bytes: 1000 } },
  ]);
  expect((await runCommand(['export', '--places', '-f', 'csv', '-d', dataDir])).code).toBe(2);

  const env = await serve(bucket);
  const whole = await runCommand(['export', '-d', dataDir], { env });
  expect(whole.stdout).toContain(`"value":"${'v'.repeat(1000)}"`);

  expect(await runCommand(['tier', 'fetch', '--all', dataDir], { env })).toMatchObject({ code: 0 });
  await using engine = await SingleNodeEngine.open({ dataDir });
  expect(engine.stats().hasValuesOutside).toBe(false);
  expect(engine.getString('b')).toBe('v'.repeat(1000));
});

test('get, list and scan print values from the bucket, and say what they need', async () => {
  const { dataDir, bucket } = await tieredStore();
  const outside = 'v'.repeat(1000);
  const read = (...words: string[]): ReturnType<typeof runCommand> => runCommand([...words, '-d', dataDir]);
  expect((await read('get', 'a')).stdout).toBe('here');
  expect((await read('list', '--keys-only')).stdout).toBe('a\nb\n');
  for (const words of [['get', 'b'], ['list'], ['scan']]) {
    const refused = await read(...words);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('S3_ENDPOINT') });
  }

  const env = await serve(bucket);
  const all = `a\there\nb\t${outside}\n`;
  expect(await runCommand(['get', 'b', '-d', dataDir], { env })).toMatchObject({ code: 0, stdout: outside });
  expect(await runCommand(['list', '-d', dataDir], { env })).toMatchObject({ code: 0, stdout: all });
  expect(await runCommand(['scan', '-d', dataDir], { env })).toMatchObject({ code: 0, stdout: all });
});
