/** Proves what `tier` refuses without making a request, and that the store stays as it is when the bucket cannot be reached. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';
import { storeOf } from '../store-of.ts';

const env = { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'secret' };

/** Names a port on loopback on which nothing listens any more. */
async function closedBucket(): Promise<Record<string, string>> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const place = new URL('http://127.0.0.1:8080');
  place.port = String((server.address() as AddressInfo).port);
  server.close();
  await once(server, 'close');
  return { ...env, S3_ENDPOINT: place.origin, S3_BUCKET: 'cold' };
}

test('a bucket and its credentials have to be given', async () => {
  const dataDir = await storeOf([['k', 'v'.repeat(1000)]]);
  const bucket = ['--endpoint', 'https://s3.example', '--bucket', 'cold'];
  expect(await runCommand(['tier', 'migrate', dataDir], { env })).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^error: the bucket .* missing; set S3_BUCKET .*CLI_USAGE/) as string,
  });
  expect(await runCommand(['tier', 'status', ...bucket, dataDir], { env: {} })).toMatchObject({ code: 2 });
  expect((await runCommand(['tier', 'fetch', ...bucket, dataDir], { env })).stderr).toContain('--all');
});

test('the status of a store without a tier needs no bucket', async () => {
  expect(await runCommand(['tier', 'status', '--json', await storeOf([['k', 'v']])])).toMatchObject({
    code: 0,
    stdout: '{"objects":0,"objectBytes":0,"values":0,"valueBytes":0}\n',
  });
});

test('a bucket that does not respond leaves the store as it is', async () => {
  const dataDir = await storeOf([['k', 'v'.repeat(1000)]]);
  const bucket = await closedBucket();
  const { code, stderr } = await runCommand(['tier', 'migrate', '--older-than', '0s', dataDir], {
    env: bucket,
  });
  expect(code).toBe(1);
  expect(stderr).toContain('TIERING_UNAVAILABLE');
  expect((await runCommand(['tier', 'status', '--json', dataDir], { env: bucket })).stdout).toBe(
    '{"objects":0,"objectBytes":0,"values":0,"valueBytes":0}\n',
  );
  expect((await runCommand(['get', '-d', dataDir, 'k'])).stdout).toContain('vvvv');
});

test('a single shard does not decide which objects are garbage', async () => {
  const dataDir = await storeOf([['k', 'v']]);
  {
    await using engine = await SingleNodeEngine.open({ dataDir });
    await engine.system('sharding').put('place', '{}');
  }
  const bucket = await closedBucket();
  for (const words of [['collect'], ['erase', '--yes'], ['take-over']]) {
    const { code, stderr } = await runCommand(['tier', ...words, dataDir], { env: bucket });
    expect([code, stderr]).toEqual([2, expect.stringContaining('this store is a shard')]);
  }
});
