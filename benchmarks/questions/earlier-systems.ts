/**
 * The workloads of the systems that this store replaces, under the names that they had there, beside the rates that their
 * authors published. Those are of other machines, and of stores that may have lost what they had just acknowledged: they tell
 * what programs written for those systems can expect, not which store is faster. TieredKV published no figures.
 *
 * Where those systems ran tasks on several threads, as many calls are in flight on one thread here.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';

import type { Stage } from '../stage.ts';
import { median } from '../statistics.ts';
import { rate, type Row } from '../table.ts';
import type { Question } from './question.ts';

/** Operations of a round, or as many as there are keys. */
const OPERATIONS_MAX = 20_000;
const HOT_KEYS = 4096;
/** Keys of the workloads of RKVS, or as many as there are. */
const MANY_KEYS = 100_000;
const VALUE = new Uint8Array(256).fill(7);
const NOT_SYNCED = { durability: 'memory' } as const;

/** Makes a store in `dataDir`, and returns the operations a second of each of its workloads, in their order. */
type Measure = (dataDir: string, stage: Stage) => Promise<readonly number[]>;

/** Workloads on one store: the operations a second that were published, by name. */
type Workloads = readonly [published: Readonly<Record<string, number>>, measure: Measure];

const HTKV = 'Hightower KV (Rust)';

export const WORKLOADS: readonly Workloads[] = [
  [{ [`${HTKV} put_1k/small, 64 B`]: 260_000 }, writes(64)],
  [{ [`${HTKV} put_1k/medium, 512 B`]: 140_000 }, writes(512)],
  [{ [`${HTKV} put_1k/large, 4 KiB`]: 40_000 }, writes(4096)],
  [{ [`${HTKV} get_4k/hot`]: 2_900_000, [`${HTKV} get_4k/cold`]: 3_200_000 }, hotAndColdReads],
  [{ [`${HTKV} get_prefix/1000`]: 88_000 }, prefixQueries],
  [{ [`${HTKV} run_compaction_now, records`]: 20_000 / 0.118 }, compaction],
  [{ 'rskv write, 1 KB': 27_717 }, writes(1024)],
  [{ 'rskv write, 1 KB, 4 at a time': 109_271 }, writes(1024, 4)],
  [{ 'rskv write, 1 KB, 8 at a time': 168_711 }, writes(1024, 8)],
  [{ 'rskv write, 1 KB, 16 at a time': 158_840 }, writes(1024, 16)],
  [{ 'rskv mixed 70/30, 1 KB': 89_482 }, mixed({ keys: 100, bytes: 1024, readPercent: 70, inFlight: 1 })],
  [
    { 'rskv mixed 70/30, 1 KB, 8 at a time': 572_794 },
    mixed({ keys: 100, bytes: 1024, readPercent: 70, inFlight: 8 }),
  ],
  [
    { 'RKVS 80-20, 32 at a time': 1_004_606 },
    mixed({ keys: MANY_KEYS, bytes: 256, readPercent: 80, inFlight: 32 }),
  ],
  [
    { 'RKVS 80-20, 64 at a time': 876_000 },
    mixed({ keys: MANY_KEYS, bytes: 256, readPercent: 80, inFlight: 64 }),
  ],
  [{ 'RKVS batches of 100, bestEffort': 5_000_000 }, batches],
  [
    { 'RKVS sharding overhead, get, 1 shard': 1e9 / 297, 'RKVS sharding overhead, set, 1 shard': 1e9 / 324 },
    overShards(1),
  ],
  [
    {
      'RKVS sharding overhead, get, 128 shards': 1e9 / 416,
      'RKVS sharding overhead, set, 128 shards': 1e9 / 491,
    },
    overShards(128),
  ],
];

export const earlierSystems: Question = {
  name: 'earlier-systems',
  async ask(stage: Stage): Promise<readonly Row[]> {
    const rows: Row[] = [];
    for (const [published, measure] of WORKLOADS) {
      const dataDir = stage.newDirectory();
      const ours = await measure(dataDir, stage);
      rmSync(dataDir, { recursive: true });
      rows.push(...Object.entries(published).map(([name, theirs], index) => row(name, theirs, ours[index]!)));
    }
    return rows;
  },
};

function row(name: string, published: number, ours: number): Row {
  const against = `published ${rate(published)}, another machine`;
  const bars = [
    { name: 'htkv', value: ours },
    { name: 'published, other machine', value: published },
  ];
  const drawn = { kind: 'bars', title: name, unit: '/s', bars } as const;
  return { question: name, ours: rate(ours), against, figure: ours / published, unit: 'x', drawn };
}

/** Operations a second, the median of the rounds after one that warms up. `prepare` is off the clock. */
async function timed(
  stage: Stage,
  operations: number,
  run: (round: number) => unknown,
  prepare?: () => Promise<void>,
): Promise<number> {
  const rates: number[] = [];
  for (let round = 0; round <= stage.rounds; round += 1) {
    await prepare?.();
    const start = performance.now();
    await run(round);
    if (round > 0) rates.push(operations / ((performance.now() - start) / 1000));
  }
  return median(rates);
}

/** Makes the calls in groups of `inFlight`, and waits for each group; with 1 they are synchronous. */
async function inGroups(calls: number, inFlight: number, call: (index: number) => unknown): Promise<void> {
  if (inFlight === 1) {
    for (let index = 0; index < calls; index += 1) call(index);
    return;
  }
  for (let from = 0; from < calls; from += inFlight) {
    const begun: unknown[] = [];
    for (let index = from; index < Math.min(from + inFlight, calls); index += 1) begun.push(call(index));
    await Promise.all(begun);
  }
}

function write(engine: SingleNodeEngine, key: string, value: Uint8Array, inFlight: number): unknown {
  return inFlight === 1 ? engine.putSync(key, value) : engine.put(key, value, NOT_SYNCED);
}

function keyNames(length: number): string[] {
  return Array.from({ length }, (_, index) => `key_${index}`);
}

function operationsOf(stage: Stage): number {
  return Math.min(OPERATIONS_MAX, stage.keys);
}

/** New keys. */
function writes(bytes: number, inFlight = 1): Measure {
  const value = new Uint8Array(bytes).fill(7);
  return async (dataDir, stage) => {
    await using engine = await SingleNodeEngine.open({ dataDir });
    const operations = operationsOf(stage);
    const run = async (round: number): Promise<void> => {
      await inGroups(operations, inFlight, (index) => write(engine, `${round}:${index}`, value, inFlight));
      await engine.flush();
    };
    return [await timed(stage, operations, run)];
  };
}

/** All keys in the store that wrote them, and each once right after opening, from the page cache of the system. */
async function hotAndColdReads(dataDir: string, stage: Stage): Promise<readonly number[]> {
  const keys = keyNames(HOT_KEYS);
  let engine = await SingleNodeEngine.open({ dataDir });
  for (const key of keys) engine.putSync(key, VALUE);
  await engine.flush();
  const run = (): void => {
    for (const key of keys) engine.get(key);
  };
  // One pass is over before the compiler has optimised it.
  const passes = 20;
  const hot = await timed(stage, HOT_KEYS * passes, () => inGroups(passes, 1, run));
  const cold = await timed(stage, HOT_KEYS, run, async () => {
    await engine.close();
    engine = await SingleNodeEngine.open({ dataDir });
  });
  await engine.close();
  return [hot, cold];
}

/** Matches a second, of a prefix that 1,000 of 10,000 keys have. */
async function prefixQueries(dataDir: string, stage: Stage): Promise<readonly number[]> {
  await using engine = await SingleNodeEngine.open({ dataDir });
  for (const [index, key] of keyNames(10_000).entries()) {
    engine.putSync(index % 10 === 0 ? `app:user:${key}` : key, VALUE.subarray(0, 128));
  }
  await engine.flush();
  const queries = 20;
  return [
    await timed(stage, queries * 1000, () => inGroups(queries, 1, () => engine.getPrefix('app:user:'))),
  ];
}

/** As there, the whole log is written anew though it has no garbage: 118 ms were published for 20,000 records. */
async function compaction(dataDir: string, stage: Stage): Promise<readonly number[]> {
  await using engine = await SingleNodeEngine.open({ dataDir, maxSegmentSize: 8 * 2 ** 20 });
  const keys = keyNames(operationsOf(stage));
  for (const key of keys) engine.putSync(key, VALUE);
  await engine.flush();
  return [await timed(stage, keys.length, () => engine.runCompactionNow({ whole: true }))];
}

interface Mix {
  readonly keys: number;
  readonly bytes: number;
  readonly readPercent: number;
  readonly inFlight: number;
}

/** Reads and overwrites. */
function mixed({ keys, bytes, readPercent, inFlight }: Mix): Measure {
  const value = new Uint8Array(bytes).fill(7);
  return async (dataDir, stage) => {
    await using engine = await SingleNodeEngine.open({ dataDir });
    const names = keyNames(Math.min(keys, stage.keys));
    for (const key of names) engine.putSync(key, value);
    const operations = operationsOf(stage);
    const one = (index: number): unknown => {
      const key = names[(index * 7919) % names.length]!;
      return index % 100 < readPercent ? engine.get(key) : write(engine, key, value, inFlight);
    };
    const run = async (): Promise<void> => {
      await inGroups(operations, inFlight, one);
      await engine.flush();
    };
    return [await timed(stage, operations, run)];
  };
}

/** Items a second. */
async function batches(dataDir: string, stage: Stage): Promise<readonly number[]> {
  await using engine = await SingleNodeEngine.open({ dataDir });
  const keys = keyNames(operationsOf(stage));
  const run = async (): Promise<void> => {
    for (let from = 0; from < keys.length; from += 100) {
      engine.submitBatchSync(keys.slice(from, from + 100).map((key) => ({ type: 'set', key, value: VALUE })));
    }
    await engine.flush();
  };
  return [await timed(stage, keys.length, run)];
}

/** Gets, and overwrites, one after another. Each shard is an engine, with files of its own. */
function overShards(count: number): Measure {
  return async (dataDir, stage) => {
    const engines: SingleNodeEngine[] = [];
    // A commit thread and all the memory for each would be more than a small machine has. RKVS never syncs; these do once a round.
    const config = { workerThreads: 0, fsyncIntervalMs: 60_000, memoryBudget: 2 ** 27 / count };
    for (let shard = 0; shard < count; shard += 1) {
      engines.push(await SingleNodeEngine.open({ dataDir: join(dataDir, `${shard}`), ...config }));
    }
    const store = await ShardedStore.open(engines);
    const keys = keyNames(Math.min(MANY_KEYS, stage.keys));
    const gets = async (): Promise<void> => {
      for (const key of keys) await store.get(key);
    };
    const sets = async (): Promise<void> => {
      for (const key of keys) await store.put(key, VALUE, NOT_SYNCED);
      await Promise.all(engines.map((engine) => engine.flush()));
    };
    const setsPerSecond = await timed(stage, keys.length, sets);
    const getsPerSecond = await timed(stage, keys.length, gets);
    await store.close();
    return [getsPerSecond, setsPerSecond];
  };
}
