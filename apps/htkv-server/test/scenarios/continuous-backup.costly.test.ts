/**
 * Proves with the real server and a bucket on loopback that a lost disk costs nothing that was shipped, that no empty store takes
 * the place of one with a backup, and that an operator sees when shipping fails.
 */
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freePorts } from '@htkv/development/free-ports';
import { systemTime, until } from '@htkv/development/real-time';
import { expect, test } from 'vitest';

import { Bucket } from '../bucket.ts';
import { htkvctl } from '../htkvctl.ts';
import { addressOf, freshDirectory, run, start } from '../program.ts';

type Variables = Record<string, string>;

interface Running {
  readonly url: string;
  readonly log: () => string;
  /** `line` is method and path. */
  readonly send: (line: string, body?: string, type?: string) => Promise<Response>;
  readonly json: (path: string) => Promise<{ status?: string; backup: Record<string, unknown> }>;
  readonly shipped: () => Promise<void>;
  /** Resolves with the exit code. */
  readonly stop: (signal: NodeJS.Signals) => Promise<unknown>;
}

const BACKUP_URL = 's3://cold/backups/shop';
const RESTORE = { BACKUP_RESTORE: 'true' };

function settings({ env }: Bucket, more: Variables = {}): Variables {
  return { ...env, S3_BUCKET: '', BACKUP_URL, BACKUP_INTERVAL: '20ms', DATA_DIR: freshDirectory(), ...more };
}

async function serve(env: Variables, token?: string): Promise<Running> {
  const program = start([], { LOG_LEVEL: 'info', ...env });
  const closed = once(program, 'close');
  const url = await addressOf(program);
  let log = '';
  program.stderr.on('data', (chunk) => (log += String(chunk)));
  const send: Running['send'] = (line, body, type = 'application/json') => {
    const [method, path] = line.split(' ') as [string, string];
    const headers = {
      ...(token && { authorization: `Bearer ${token}` }),
      ...(body && { 'content-type': type }),
    };
    return fetch(url + path, { method, headers, body: body ?? null });
  };
  const json: Running['json'] = async (path) => (await send(`GET ${path}`)).json() as never;
  return {
    url,
    send,
    json,
    log: () => log,
    shipped: () => until(async () => (await json('/stats')).backup['lag_ms'] === 0),
    stop: async (signal) => (program.kill(signal), (await closed)[0]),
  };
}

test('after a kill and the loss of the disk, users, namespaces, media types and offloaded values are back', async () => {
  const bucket = await Bucket.start();
  const env = settings(bucket, {
    HTKV_MASTER_KEY: '07'.repeat(32),
    HTTP_THREADS: process.platform === 'linux' ? '2' : '1',
    S3_BUCKET: 'cold',
    DISK_MIGRATION_AGE_HOURS: '0',
    TIER_RETURN_AT_READ: '0',
  });
  const token = (await run(['init'], env)).stdout.trim();
  const cold = 'cold '.repeat(200);
  const plain = await serve({ ...env, BACKUP_URL: '', BACKUP_INTERVAL: '' }, token);
  await plain.send('PUT /values/cold', cold, 'text/plain');
  await plain.send('POST /admin/tier/migrate');
  await plain.stop('SIGTERM');

  const objects = bucket.objects.size;
  expect((await run([], { ...env, HTKV_MASTER_KEY: '' })).stderr).toContain('its master key is required');
  expect(bucket.objects.size).toBe(objects);
  const first = await serve(env, token);
  await first.send('PUT /ns/shop', '{"maxKeys":5}');
  await first.send('PUT /ns/shop/values/secret', 'a secret', 'text/csv');
  await first.shipped();
  await first.stop('SIGKILL');
  expect([bucket.find('a secret'), first.log().includes('has no effect')]).toEqual([undefined, false]);

  const dataDir = freshDirectory();
  const wrongKey = await run([], { ...env, ...RESTORE, DATA_DIR: dataDir, HTKV_MASTER_KEY: '08'.repeat(32) });
  expect(wrongKey).toMatchObject({ code: 1, stderr: expect.stringContaining('(BACKUP_WRONG_KEY)') });
  const second = await serve({ ...env, ...RESTORE, DATA_DIR: dataDir }, token);
  await until(() => /restored from s3:.* as of 2.*\n.*take-over/.test(second.log()));
  expect((await fetch(`${second.url}/values/cold`)).status).toBe(401);
  expect(await second.json('/kv/cold')).toMatchObject({ value: cold, tier: 'object' });
  const secret = await second.send('GET /ns/shop/values/secret');
  expect([await secret.text(), secret.headers.get('content-type')]).toEqual(['a secret', 'text/csv']);
  expect((await second.send('POST /admin/tier/take-over')).status).toBe(200);
  await second.send('DELETE /values/cold');
  await second.shipped();

  const [line] = (await htkvctl(['backups', 'list'], { env })).stdout.split('\n');
  const [, at] = line!.split('\t') as [string, string];
  const undo = ['restore', '--from', BACKUP_URL, '--at', at, '--key-prefix', 'c', '-y', '--url', second.url];
  const withToken = { ...env, HTKV_TOKEN: token };
  expect((await htkvctl(undo, { env: { ...withToken, S3_BUCKET: '' } })).stderr).toContain(
    '(STORAGE_VALUE_OUTSIDE)',
  );
  expect((await htkvctl(undo, { env: withToken })).stderr).toContain('1 entry written');
  expect(await (await second.send('GET /values/cold')).text()).toBe(cold);

  const verify = ['backups', 'verify', '--at', at];
  expect((await htkvctl(verify, { env })).stderr).toContain('all their objects are there');
  const partly = expect.stringContaining('except for the cold tier');
  expect(await htkvctl(verify, { env: { ...env, S3_BUCKET: '' } })).toMatchObject({
    code: 0,
    stderr: partly,
  });
  expect(await htkvctl(verify, { env: { ...env, S3_PREFIX: 'none/' } })).toMatchObject({
    code: 5,
    stderr: partly,
  });
  bucket.objects.delete(bucket.find(cold)!);
  expect((await htkvctl(verify, { env })).code).toBe(5);
});

test('a stop ships the rest, and a range of the server or of a namespace comes back while it serves', async () => {
  const bucket = await Bucket.start();
  const env = settings(bucket, { ...RESTORE, BACKUP_INTERVAL: '1d' });
  const first = await serve(env);
  await first.send('PUT /ns/my%20shop', '{}');
  const bases = ['', '/ns/my%20shop'];
  for (const base of bases) await first.send(`PUT ${base}/values/order/1?ttl=9999`, `in ${base}`, 'text/csv');
  expect(await first.stop('SIGTERM')).toBe(0);
  expect(first.log()).toContain('an empty store is created');
  const at = String(systemTime());

  const second = await serve(env);
  for (const base of bases) {
    await second.send(`DELETE ${base}/entries?prefix=order/`);
    await second.send(`PUT ${base}/values/order/2`, '2');
    const words = [
      'restore',
      '--from',
      BACKUP_URL,
      '--at',
      at,
      '--key-prefix',
      'order/',
      '--url',
      second.url,
    ];
    const options = [
      '--yes',
      '--delete-others',
      '--json',
      ...(base === '' ? [] : ['--namespace', 'my shop']),
    ];
    const { stdout, stderr } = await htkvctl([...words, ...options], { env });
    expect(JSON.parse(stdout || '0'), stderr).toMatchObject({ written: 1, deleted: 1 });
    const back = await second.send(`GET ${base}/values/order/1`);
    expect([
      await back.text(),
      back.headers.get('content-type'),
      back.headers.has('htkv-expires-at'),
    ]).toEqual([`in ${base}`, 'text/csv', true]);
  }
  await second.stop('SIGTERM');
  expect(second.log()).not.toContain('restored');
  expect((await htkvctl(['backups', 'list'], { env })).stderr).toMatch(/^1 timeline, 0 gaps/);
});

test('an empty or unrelated directory is refused and stays as it is, also if the bucket cannot be read', async () => {
  const bucket = await Bucket.start();
  const first = await serve(settings(bucket));
  await first.send('PUT /values/key', '1');
  await first.stop('SIGTERM');
  const names = [...bucket.objects.keys()];
  const env = settings(bucket, { HTKV_MASTER_KEY: '07'.repeat(32) });
  const refusal = async (more: Variables, words: string[] = []): Promise<string> => {
    const { code, stderr } = await run(words, { ...env, ...more });
    expect([code, readdirSync(env['DATA_DIR']!)]).toEqual([1, []]);
    return stderr;
  };
  expect(await refusal({})).toMatch(/BACKUP_RESTORE=true.*\(BACKUP_UNRELATED\)/);
  expect(await refusal({}, ['init'])).toContain('(BACKUP_UNRELATED)');
  expect(await refusal({ ...RESTORE, BACKUP_URL: join(freshDirectory(), 'not-mounted') })).toContain(
    '(TIERING_BUCKET_MISSING)',
  );
  bucket.isTokenExpired = true;
  for (const more of [{}, RESTORE]) expect(await refusal(more)).toContain('(TIERING_');
  bucket.isTokenExpired = false;
  expect(await refusal(RESTORE)).toContain('is not encrypted');

  const other = freshDirectory();
  await htkvctl(['put', '-d', other, 'other', '']);
  expect(await refusal({ ...RESTORE, DATA_DIR: other })).toContain('(BACKUP_UNRELATED)');
  expect([...bucket.objects.keys()]).toEqual(names);

  // As a restore leaves it that was killed.
  mkdirSync(join(env['DATA_DIR']!, '.being-built'));
  writeFileSync(join(env['DATA_DIR']!, 'UNFINISHED'), '');
  expect((await run([], env)).stderr).toContain('(STORAGE_INCOMPLETE)');
  const pause = Promise.withResolvers<void>();
  bucket.pause = pause.promise;
  const address = new URL('http://127.0.0.1:8080');
  address.port = String((await freePorts(1))[0]);
  const serving = serve({ ...env, ...RESTORE, HTKV_MASTER_KEY: '', HTTP_PORT: address.port });
  const statusOf = async (path: string): Promise<number | undefined> =>
    (await fetch(new URL(path, address)).catch(() => undefined))?.status;
  await until(async () => (await statusOf('/health/live')) === 200);
  expect([await statusOf('/health'), await statusOf('/values/key')]).toEqual([503, 503]);
  pause.resolve();
  expect(await (await (await serving).send('GET /values/key')).text()).toBe('1');
});

test('a second server is refused, one warns of a rival line, and a start that cannot choose one names the way out', async () => {
  const env = settings(await Bucket.start());
  const original = await serve(env);
  await original.shipped();
  const DATA_DIR = freshDirectory();
  expect(await run([], { ...env, ...RESTORE, DATA_DIR })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('(BACKUP_IN_USE)'),
  });
  const line = (await htkvctl(['backups', 'list'], { env })).stdout.trim().split('\t')[2]!;
  await htkvctl(['restore', '--from', BACKUP_URL, '--line', line, DATA_DIR], { env });
  await original.send('PUT /values/key', 'of the original');
  await original.stop('SIGTERM');
  const trial = await serve({ ...env, DATA_DIR });
  await trial.send('PUT /values/key', 'of the trial');
  await trial.stop('SIGTERM');

  const again = await serve(env);
  await until(() => again.log().includes('(BACKUP_AMBIGUOUS)'));
  await again.send('PUT /values/key', '1');
  await again.stop('SIGTERM');
  expect(await run([], { ...env, ...RESTORE, DATA_DIR: freshDirectory() })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(`htkvctl restore --from ${BACKUP_URL} --line`),
  });
});

test('a failing bucket stops no write, and shows in the log, /health, /stats, /metrics and the exit code', async () => {
  const bucket = await Bucket.start();
  const server = await serve(settings(bucket));
  await server.shipped();
  expect(await server.json('/health')).toMatchObject({
    status: 'healthy',
    backup: { failures: 0 },
  });

  bucket.isTokenExpired = true;
  expect((await server.send('PUT /values/key', '1')).status).toBe(201);
  await until(() =>
    /"level":(?:40|"warn").*The token has expired.*the continuous backup fails/.test(server.log()),
  );
  const { status, backup } = await server.json('/health');
  expect([status, backup['failure']]).toEqual(['degraded', expect.stringMatching(/^TIERING_/)]);
  expect(backup['lagMs']).toBeGreaterThan(0);
  expect((await server.json('/stats')).backup).toMatchObject({
    shipping: true,
    snapshots: 1,
    failure: backup['failure'],
    last_success_at: backup['lastSuccessAt'],
  });
  const metrics = await (await server.send('GET /metrics')).text();
  expect(metrics).toMatch(/^htkv_backup_failing 1$/m);
  expect(metrics).toMatch(/^htkv_backup_lag_seconds (?!0$)/m);

  bucket.isTokenExpired = false;
  await until(() => server.log().includes('the continuous backup works again'));
  expect((await server.json('/health')).status).toBe('healthy');
  bucket.isTokenExpired = true;
  await server.send('PUT /values/key', '2');
  expect(await server.stop('SIGTERM')).toBe(1);
  expect(server.log()).toContain('(BACKUP_INCOMPLETE)');
});
