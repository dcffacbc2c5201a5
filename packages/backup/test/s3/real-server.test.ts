/** Proves against a real S3 server, where one is installed, that values go there, come from there, and survive its restart. */
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { TieredStore, type S3Options } from '@htkv/tiering';
import { expect, onTestFinished, test } from 'vitest';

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
