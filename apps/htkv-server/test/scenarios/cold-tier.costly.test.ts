/** Proves with the real server in two threads, `htkvctl` and a bucket on loopback that an operator sees the cold tier, and can run and back it up. */
import { once } from 'node:events';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';

import { HttpStore } from '@htkv/client';
import { until } from '@htkv/development/real-time';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { Bucket } from '../bucket.ts';
import { htkvctl } from '../htkvctl.ts';
import { addressOf, freshDirectory, start, type Completed } from '../program.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];
const valueOf = (key: string): string => `value ${key};`.repeat(125);
/** Two values in each object. */
const SETTINGS = {
  DISK_MIGRATION_AGE_HOURS: '0',
  TIER_OBJECT_SIZE: '2200',
  TIER_CACHE_SIZE: '0',
  TIER_RETURN_AT_READ: '0',
};

interface Running {
  readonly url: string;
  readonly bucket: Bucket;
  readonly dataDir: string;
  readonly log: () => string;
  readonly at: (...words: string[]) => Promise<Completed>;
  readonly json: (path: string) => Promise<unknown>;
  readonly stop: () => Promise<unknown>;
}

/** A server with {@link KEYS}, and a value in the namespace `shop`. */
async function started(env: Record<string, string>): Promise<Running> {
  const bucket = await Bucket.start();
  const dataDir = freshDirectory();
  const threads = process.platform === 'linux' ? '2' : '1';
  const program = start([], {
    DATA_DIR: dataDir,
    HTTP_THREADS: threads,
    LOG_LEVEL: 'info',
    ...bucket.env,
    ...SETTINGS,
    ...env,
  });
  const url = await addressOf(program);
  let log = '';
  program.stderr.on('data', (chunk) => (log += String(chunk)));
  for (const key of KEYS) await fetch(`${url}/values/${key}`, { method: 'PUT', body: valueOf(key) });
  await fetch(`${url}/ns/shop`, {
    method: 'PUT',
    body: '{}',
    headers: { 'content-type': 'application/json' },
  });
  await fetch(`${url}/ns/shop/values/n`, { method: 'PUT', body: valueOf('n') });
  return {
    url,
    bucket,
    dataDir,
    log: () => log,
    at: (...words) => htkvctl([...words, '--url', url]),
    json: async (path) => (await fetch(url + path)).json(),
    stop: () => (program.kill(), once(program, 'close')),
  };
}

function keysIn(lines: string): unknown[] {
  return lines
    .trim()
    .split('\n')
    .map((line) => (JSON.parse(line) as { key?: string }).key);
}

/** The body of an export that is cut off at its end. */
async function brokenExport(url: string): Promise<string> {
  const [response] = (await once(get(`${url}/export`), 'response')) as [IncomingMessage];
  let lines = '';
  await once(
    response.on('data', (chunk) => (lines += String(chunk))),
    'error',
  );
  return lines;
}

test('a failing job shows everywhere, and so does its recovery', async () => {
  const { url, bucket, log, at, json } = await started({ TIER_INTERVAL: '100ms', TIER_KEEP: 'a' });
  const metrics = async (): Promise<string> => (await fetch(`${url}/metrics`)).text();
  await until(async () => (await metrics()).includes('\nhtkv_tier_values 6\n'));
  expect(await json('/stats')).toMatchObject({
    tier: { value_bytes: 6000, last_success_at: expect.any(Number) as number },
  });
  expect([bucket.find('value a'), await json('/health')]).toMatchObject([undefined, { status: 'healthy' }]);

  bucket.isTokenExpired = true;
  await until(() => log().includes('a job of the cold tier failed'));
  expect(log()).toMatch(/"code":"TIERING_DENIED".*The token has expired/);
  const health = await fetch(`${url}/health`);
  expect([health.status, await health.json()]).toMatchObject([
    200,
    { status: 'degraded', tier: 'TIERING_DENIED' },
  ]);
  expect(await json('/stats')).toMatchObject({ tier: { failure: 'TIERING_DENIED' } });
  expect(await metrics()).toContain('\nhtkv_tier_failing 1\n');
  expect((await at('tier', 'status')).stdout).toMatch(/^failing .*The token has expired.*TIERING_DENIED/m);
  expect(await at('tier', 'verify')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('TIERING_DENIED'),
  });

  bucket.isTokenExpired = false;
  await until(() => log().includes('the cold tier works again'));
  expect(await json('/health')).toMatchObject({ status: 'healthy' });
});

test('jobs, backups and exports of a running server, before and after an object is lost', async () => {
  const { url, bucket, dataDir, at, stop } = await started({ TIER_INTERVAL: '0' });
  const { env } = bucket;
  const path = (name: string): string => join(freshDirectory(), name);
  await until(async () => (await at('tier', 'migrate')).code === 0 && bucket.find('value n') !== undefined);
  expect(JSON.parse((await at('tier', 'verify', '--json')).stdout)).toMatchObject({ values: 7, damages: [] });
  expect(await htkvctl(['tier', 'verify', '--quick', dataDir], { env })).toMatchObject({ code: 0 });

  await at('delete', 'f');
  expect(await at('tier', 'collect')).toMatchObject({ code: 0 });
  expect([(await at('tier', 'erase')).code, bucket.find('value f')]).toEqual([2, expect.any(String)]);
  expect(await at('tier', 'erase', '--yes')).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('earlier backups'),
  });
  expect(bucket.find('value f')).toBeUndefined();
  expect((await at('tier', 'take-over', '--json')).stdout).toBe('{"orphans":0}\n');

  const [pointers, ofServer, ofDirectory] = [path('pointers'), path('server'), path('directory')];
  expect((await at('backup', '--pointers', pointers)).stderr).toContain('6 of the values stay');
  expect(await at('backup', ofServer)).toMatchObject({ code: 0 });
  expect(await htkvctl(['backup', '-d', dataDir, ofDirectory])).toMatchObject({ code: 2 });
  expect(await htkvctl(['backup', '-d', dataDir, ofDirectory], { env })).toMatchObject({
    code: 0,
  });
  expect((await htkvctl(['restore', pointers, path('r')], { env })).stderr).toContain(
    'all their objects are there',
  );
  expect(await htkvctl(['restore', pointers, path('r')])).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('NOT checked'),
  });

  bucket.objects.delete(bucket.find('value c')!);
  const lostKeys = expect.stringMatching(/key c\n.*key d\n/) as string;
  expect(await at('tier', 'verify', '--quick')).toMatchObject({ code: 5, stdout: lostKeys });
  const restored = path('restored');
  expect(await htkvctl(['restore', pointers, restored], { env })).toMatchObject({
    code: 5,
    stderr: lostKeys,
  });
  expect((await htkvctl(['get', '-d', restored, 'e'], { env })).stdout).toBe(valueOf('e'));
  const refused = path('refused');
  expect([(await at('backup', refused)).code, existsSync(refused)]).toEqual([1, false]);
  expect(await htkvctl(['backup', '-d', dataDir, refused], { env })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^lost key [cd]\n/),
  });

  for (const { code, stdout, stderr } of [
    await at('export'),
    await htkvctl(['export', '-d', dataDir], { env }),
  ]) {
    expect([code, keysIn(stdout), stderr]).toEqual([1, ['a', 'b', 'e'], lostKeys]);
  }
  const lines = await brokenExport(url);
  expect(keysIn(lines)).toEqual(['a', 'b', 'e', undefined]);
  expect(lines).toContain('"code":"TIERING_OBJECT_MISSING","keys":["c","d"]');
  expect(await (await fetch(`${url}/ns/shop/export`)).text()).toContain(valueOf('n'));
  await stop();

  for (const file of [ofServer, ofDirectory]) {
    const plain = path('plain');
    expect(await htkvctl(['restore', file, plain])).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(', checked'),
    });
    {
      await using engine = await SingleNodeEngine.open({ dataDir: plain });
      expect([engine.getString('c'), engine.stats().hasValuesOutside]).toEqual([valueOf('c'), false]);
    }
    if (file !== ofServer) continue;
    const again = await addressOf(start([], { DATA_DIR: plain }));
    expect(await (await fetch(`${again}/ns/shop/values/n`)).text()).toBe(valueOf('n'));
    expect(await htkvctl(['backup', '--with-values', '--url', again, path('again')])).toMatchObject({
      code: 0,
    });
  }
});

test('a damaged local value costs an export only its own key', async () => {
  const dataDir = freshDirectory();
  const keys = Array.from({ length: 600 }, (_, index) => String(1000 + index));
  {
    await using engine = await SingleNodeEngine.open({ dataDir });
    // With an expiry time, a list of keys has to read their records.
    await engine.putMany(
      keys.map((key) => [key, valueOf(key)]),
      { ttl: 3_600_000 },
    );
    await engine.checkpoint();
  }
  const segment = globSync(join(dataDir, 'segment-*')).toSorted()[0]!;
  const bytes = readFileSync(segment);
  bytes[bytes.indexOf('value 1077;')]! ^= 1;
  writeFileSync(segment, bytes);
  const sound = keys.filter((key) => key !== '1077');
  const url = await addressOf(start([], { DATA_DIR: dataDir }));
  expect(keysIn(await brokenExport(url))).toEqual([...sound, undefined]);
  for (const location of [
    ['-d', dataDir],
    ['--url', url],
  ]) {
    const { code, stdout, stderr } = await htkvctl(['export', ...location]);
    expect([code, stderr, keysIn(stdout)]).toEqual([5, expect.stringContaining('lost key 1077\n'), sound]);
    const file = join(freshDirectory(), 'entries.jsonl');
    writeFileSync(file, stdout.slice(0, stdout.length / 2));
    const resumed = await htkvctl(['export', ...location, '--resume', '-o', file]);
    expect([resumed.code, resumed.stderr.match(/^lost key .*/gm)]).toEqual([5, ['lost key 1077']]);
    expect(readFileSync(file, 'utf8')).toBe(stdout);
  }
  const before = await fetch(`${url}/entries?gte=1076&limit=1`);
  expect(await before.json()).toMatchObject({
    entries: [{ key: '1076' }],
    cursor: expect.any(String) as string,
  });
  const page = await fetch(`${url}/entries?values=false&reverse=true&lte=1078&limit=2`);
  expect(await page.json()).toMatchObject({
    entries: [
      { key: '1078', version: 79 },
      { key: '1077', version: 0 },
    ],
    cursor: expect.any(String) as string,
  });
  await using client = new HttpStore(url);
  expect(await client.keys().toArray()).toHaveLength(keys.length);
  await expect(client.versions().toArray()).rejects.toMatchObject({ code: 'STORAGE_CORRUPT' });
});
