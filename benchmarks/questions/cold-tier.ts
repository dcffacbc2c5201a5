/**
 * The cold tier: what a local read costs through it, and how many requests a cold one takes, with an object store in memory. Where
 * versitygw is installed, also how fast values move there and ranges read them, beside what the client of S3 alone uploads
 * and reads of the same server.
 */
import { GetObjectCommand, PutObjectCommand, S3Client } from '@aws-sdk/client-s3';
import { SingleNodeEngine } from '@htkv/engine';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';

import { Versitygw } from '../contestants/versitygw.ts';
import { alternate, ratio } from '../rounds.ts';
import type { Stage } from '../stage.ts';
import { median } from '../statistics.ts';
import { rate, type Row } from '../table.ts';
import { KeyWalk, VALUE } from '../workload.ts';
import type { Question } from './question.ts';

const OBJECT_BYTES = 32 * 1024 * 1024;
const REQUEST_BYTES = 8 * 1024 * 1024;
/** Bytes that move in a round, for each key of the stage. */
const BYTES_PER_KEY = 220;
const READS = 1000;
const LENGTHS = [1000, 100_000];
const MEBIBYTE = 2 ** 20;

export const coldTier: Question = {
  name: 'cold-tier',
  async ask(stage: Stage): Promise<readonly Row[]> {
    const rows = [await localReads(stage), await coldReads(stage)];
    await using gateway = await Versitygw.start(stage.newDirectory());
    if (gateway !== undefined) {
      for (const valueBytes of LENGTHS) rows.push(...(await moves(stage, gateway, valueBytes)));
    }
    return rows;
  },
};

async function localReads(stage: Stage): Promise<Row> {
  await using alone = await SingleNodeEngine.open({ dataDir: stage.newDirectory() });
  await using below = await SingleNodeEngine.open({ dataDir: stage.newDirectory() });
  await using tiered = await TieredStore.open(below, { objects: new MemoryObjects(), intervalMs: 0 });
  for (const engine of [alone, below]) {
    const walk = KeyWalk.over(stage.keys, stage.newOrder());
    for (let index = 0; index < stage.keys; index += 1) engine.putSync(walk.next(), VALUE);
    await engine.flush();
  }
  const [through, direct] = await alternate(stage.rounds, [tiered, alone], (store) => {
    const walk = KeyWalk.over(stage.keys, stage.newOrder());
    const start = performance.now();
    for (let index = 0; index < stage.keys; index += 1) {
      const value = store.get(walk.next());
      if (value === undefined || value instanceof Promise) throw new Error('a key that was written is gone');
    }
    return stage.keys / ((performance.now() - start) / 1000);
  });
  return {
    question: 'get of a local key, through the tier',
    ours: rate(median(through!)),
    against: `the engine alone ${rate(median(direct!))}`,
    figure: ratio(through!, direct!),
    unit: 'x',
    target: { atLeast: 0.95 },
  };
}

async function coldReads(stage: Stage): Promise<Row> {
  await using engine = await SingleNodeEngine.open({ dataDir: stage.newDirectory() });
  await using store = await TieredStore.open(engine, { objects: new MemoryObjects(), intervalMs: 0 });
  const value = new Uint8Array(LENGTHS[0]!);
  await store.putMany(Array.from({ length: READS }, (_, key) => [`${key}`, value]));
  await store.tier.migrate(0);
  for (let key = 0; key < READS; key += 1) await store.get(`${key}`);
  const { requests } = store.tier;
  for (let key = 0; key < READS; key += 1) await store.has(`${key}`);
  await store.count();
  if (store.tier.requests !== requests) throw new Error('what needs no value has made a request');
  return {
    question: 'requests for a cold get, of neighbours',
    ours: `${requests}`,
    against: `${READS} gets; none for has and count`,
    figure: requests / READS,
    unit: 'x',
    target: { atMost: 1 },
  };
}

async function moves(stage: Stage, { bucket }: Versitygw, valueBytes: number): Promise<Row[]> {
  const count = Math.max(1, Math.floor((stage.keys * BYTES_PER_KEY) / valueBytes));
  const bytes = count * valueBytes;
  await using engine = await SingleNodeEngine.open({ dataDir: stage.newDirectory() });
  const options = { ...bucket, prefix: `tier-${valueBytes}/`, intervalMs: 0, objectBytes: OBJECT_BYTES };
  await using store = await TieredStore.open(engine, options);
  const value = new Uint8Array(valueBytes).map((_, index) => index * 7);
  for (let key = 0; key < count; key += 1) engine.putSync(`key ${String(key).padStart(9, '0')}`, value);
  await engine.flush();

  const client = new S3Client({ ...bucket, credentials: bucket.credentials as never, forcePathStyle: true });
  const part = new Uint8Array(Math.min(bytes, OBJECT_BYTES)).map((_, index) => index * 7);
  const nameOf = (index: number): { Bucket: string; Key: string } => ({
    Bucket: bucket.bucket,
    Key: `alone-${valueBytes}-${index}`,
  });
  const objects = Math.ceil(bytes / part.length);
  const upload = (): Promise<void> =>
    inPairs(objects, (index) => client.send(new PutObjectCommand({ ...nameOf(index), Body: part })));
  const requests = Math.ceil(part.length / REQUEST_BYTES);
  const download = (): Promise<void> =>
    inPairs(objects * requests, async (index) => {
      const start = (index % requests) * REQUEST_BYTES;
      const Range = `bytes=${start}-${start + REQUEST_BYTES - 1}`;
      const command = new GetObjectCommand({ ...nameOf(Math.floor(index / requests)), Range });
      await (await client.send(command)).Body!.transformToByteArray();
    });
  const speeds = { move: [], upload: [], range: [], download: [] } as Record<string, number[]>;
  const measure = async (
    name: string,
    round: number,
    size: number,
    work: () => Promise<unknown>,
  ): Promise<void> => {
    const start = performance.now();
    await work();
    const seconds = (performance.now() - start) / 1000;
    // The first round warms up.
    if (round > 0) speeds[name]!.push(size / MEBIBYTE / seconds);
  };
  for (let round = 0; round <= stage.rounds; round += 1) {
    if (round > 0) await store.tier.fetchAll();
    await measure('upload', round, objects * part.length, upload);
    await measure('move', round, bytes, () => store.tier.migrate(0));
    await measure('download', round, objects * part.length, download);
    await measure('range', round, bytes, async () => {
      for await (const each of store.values())
        if (each.length !== valueBytes) throw new Error('a wrong value');
    });
  }
  client.destroy();
  const rowOf = (question: string, ours: string, theirs: string, atLeast: number): Row => ({
    question: `${question}, values of ${valueBytes / 1000} KB`,
    ours: `${median(speeds[ours]!).toFixed(0)} MiB/s`,
    against: `the client of S3 alone ${median(speeds[theirs]!).toFixed(0)} MiB/s`,
    figure: ratio(speeds[ours]!, speeds[theirs]!),
    unit: 'x',
    target: { atLeast },
  });
  return [
    rowOf('moving to a bucket', 'move', 'upload', 0.6),
    rowOf('range over cold values', 'range', 'download', 0.7),
  ];
}

/** Runs `work` for each of `count` numbers, two at a time. */
async function inPairs(count: number, work: (index: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  const lane = async (): Promise<void> => {
    while (next < count) {
      next += 1;
      await work(next - 1);
    }
  };
  await Promise.all([lane(), lane()]);
}
