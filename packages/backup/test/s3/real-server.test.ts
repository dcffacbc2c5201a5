/** Proves against a real S3 server, where one is installed, that values go there, come from there, and survive its restart; and that a backup works in a versioned bucket. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  CreateBucketCommand,
  ListObjectVersionsCommand,
  PutBucketVersioningCommand,
  S3Client,
} from '@aws-sdk/client-s3';
import { pruneBackups } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { TieredStore, type S3Options } from '@htkv/tiering';
import { expect, onTestFinished, test } from 'vitest';

import { Trial } from '../trial.ts';
import { BUCKET, CREDENTIALS, Gateway, gatewayPath } from './gateway.ts';

test.runIf(gatewayPath !== undefined)('a store with a bucket', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-tier-s3-'));
  const gateway = await Gateway.start(join(directory, 's3'));
  const engine = await SingleNodeEngine.open({ dataDir: join(directory, 'store') });
  onTestFinished(async () => {
    await engine.close();
    await gateway.stop();
    rmSync(directory, { recursive: true });
  });
  const options: S3Options & { intervalMs: number; returnAtRead: number; objectBytes: number } = {
    endpoint: gateway.endpoint,
    region: 'us-east-1',
    bucket: BUCKET,
    credentials: CREDENTIALS,
    intervalMs: 0,
    returnAtRead: 0,
    objectBytes: 12_000_000,
  };
  const codeOf = async (store: TieredStore): Promise<unknown> => {
    const code = await Promise.resolve(store.get('photo 7')).then(() => 'done', errorCode);
    await store.close();
    return code;
  };

  const store = await TieredStore.open(engine, options);
  const value = (index: number): Buffer => Buffer.alloc(200_000, `photo ${index} `);
  await store.putMany(Array.from({ length: 100 }, (_, index) => [`photo ${index}`, value(index)]));
  expect(await store.tier.migrate(0)).toMatchObject({ values: 100, objects: 2 });
  expect(readdirSync(join(directory, 's3', BUCKET)).length).toBeGreaterThanOrEqual(3);
  expect(Buffer.compare((await store.get('photo 7'))!, value(7))).toBe(0);
  let count = 0;
  for await (const [key, found] of store.entries()) {
    const index = Number(new TextDecoder().decode(key).slice(6));
    if (Buffer.compare(found, value(index)) === 0) count += 1;
  }
  expect(count).toBe(100);
  expect((await store.tier.verify()).damages).toEqual([]);

  await gateway.stop();
  expect(await Promise.resolve(store.get('photo 7')).catch(errorCode)).toBe('TIERING_UNAVAILABLE');
  await store.put('photo 8', 'new');
  await gateway.start();
  expect(Buffer.compare((await store.get('photo 7'))!, value(7))).toBe(0);
  const wrongSecret = { ...CREDENTIALS, secretAccessKey: 'wrong' };
  expect(await codeOf(await TieredStore.open(engine, { ...options, credentials: wrongSecret }))).toBe(
    'TIERING_DENIED',
  );
  expect(await codeOf(await TieredStore.open(engine, { ...options, bucket: 'other' }))).toBe(
    'TIERING_BUCKET_MISSING',
  );

  const elsewhere = await TieredStore.open(engine, { ...options, prefix: 'other/' });
  await expect(elsewhere.tier.migrate(0)).rejects.toMatchObject({ code: 'TIERING_WRONG_LOCATION' });
  await elsewhere.close();
  writeFileSync(join(directory, 's3', BUCKET, '0123456789abcdef'), 'an orphan');
  expect(await store.tier.takeOver()).toBe(1);
  await store.tier.collectGarbage();

  expect(await store.tier.fetchAll()).toBe(99);
  expect(Buffer.compare(engine.get('photo 99')!, value(99))).toBe(0);
  await store.close();
});

test.runIf(gatewayPath !== undefined)(
  'a backup in a versioned bucket is merged, forked, pruned and restored',
  async () => {
    await using trial = new Trial();
    const gateway = await Gateway.start(join(freshDirectory(), 's3'));
    onTestFinished(() => gateway.stop());
    const s3 = { endpoint: gateway.endpoint, region: 'us-east-1', credentials: CREDENTIALS };
    const client = new S3Client({ ...s3, forcePathStyle: true, defaultsMode: 'standard' });
    onTestFinished(() => client.destroy());
    const Bucket = 'versioned';
    await client.send(new CreateBucketCommand({ Bucket }));
    await client.send(
      new PutBucketVersioningCommand({ Bucket, VersioningConfiguration: { Status: 'Enabled' } }),
    );
    const source = { from: `s3://${Bucket}/shop`, s3 };
    let engine = trial.open();
    for (let deploy = 1; deploy <= 3; deploy += 1) {
      const backup = await trial.start(engine, { to: source.from, s3 });
      for (let write = 0; write < 50; write += 1) {
        await engine.put(String((trial.now += 60_000)), '');
        await backup.flush();
      }
      await backup.close();
      expect((await pruneBackups(source)).lines).toHaveLength(Math.min(1, deploy - 1));
      engine = await trial.restore(source, { clock: () => trial.now });
      expect([engine.size, trial.failures]).toEqual([50 * deploy, []]);
    }
    const { DeleteMarkers = [] } = await client.send(new ListObjectVersionsCommand({ Bucket }));
    expect(DeleteMarkers.length).toBeGreaterThan(100);
  },
);
