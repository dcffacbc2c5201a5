/**
 * Batches of 1,000, each awaited until it is on disk: over old values, into a new store, also with values of 1 KB, and of deletions. Measured is the processor time
 * of the calling thread, which all else in the program waits for; lmdb and classic-level write on threads of their own.
 */
import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

import { Level } from '../contestants/classic-level.ts';
import type { BatchItem, BatchWriter } from '../contestants/contestant.ts';
import { Htkv } from '../contestants/htkv.ts';
import { Lmdb } from '../contestants/lmdb.ts';
import { alternate, type Figures } from '../rounds.ts';
import { putAll, type Stage } from '../stage.ts';
import type { Row } from '../table.ts';
import { KeyWalk } from '../workload.ts';
import { besideOthers, type Other } from './beside-others.ts';
import type { Question } from './question.ts';

const AT_ONCE = 1000;
export const VALUE: Uint8Array = new Uint8Array(100).fill(7);
const LARGE_VALUE = new Uint8Array(1000).fill(7);
const KINDS: readonly Kind[] = [Htkv, Lmdb, Level];
const LMDB: Other = { name: 'lmdb transactions' };
const LEVEL: Other = { name: 'classic-level batches' };
/** The thread is idle once it works for less than this share of a window of time. */
const IDLE_SHARE = 0.01;
const IDLE_WINDOW_MS = 200;
const IDLE_WINDOWS_MAX = 50;

interface Kind {
  open(directory: string): Promise<BatchWriter>;
}

/** Items per second of the calling thread. */
interface Rates {
  readonly awaited: number;
  /** Also counting what the thread does afterwards: checkpoints, compaction, the order of keys. */
  readonly withMaintenance: number;
}

export const batches: Question = {
  name: 'batches',
  async ask(stage: Stage): Promise<readonly Row[]> {
    const old = [await stage.htkv(), await stage.lmdb(), await stage.level()];
    const over = await measure(stage, old, (one) => writeAll(stage, one, VALUE));
    const fresh = await measure(stage, KINDS, (kind) => fillNew(stage, kind, VALUE));
    const large = await measure(stage, KINDS, (kind) => fillNew(stage, kind, LARGE_VALUE));
    const deleted = await measure(stage, old, async (one) => {
      const rates = await writeAll(stage, one, undefined);
      await putAll(one, stage.keys, stage.newOrder());
      await one.rest();
      await untilIdle(stage);
      return rates;
    });
    return [
      ...rows('batches over old values', over, [
        { ...LMDB, target: { atLeast: 3 } },
        { ...LEVEL, target: { atLeast: 1.5 } },
      ]),
      ...rows('batches into a new store', fresh, [LMDB, { ...LEVEL, target: { atLeast: 1.1 } }]),
      ...rows('batches of 1 KB values into a new store', large, [LMDB, LEVEL]),
      ...rows('batches of deletions', deleted, [LMDB, { ...LEVEL, target: { atLeast: 1.1 } }]),
    ];
  },
};

async function fillNew(stage: Stage, kind: Kind, value: Uint8Array): Promise<Rates> {
  const directory = stage.newDirectory();
  const one = await kind.open(directory);
  const rates = await writeAll(stage, one, value);
  await one.close();
  rmSync(directory, { recursive: true });
  return rates;
}

/** Writes all keys, or deletes them without a value, and lets the maintenance end: it must not count for the next store. */
async function writeAll(stage: Stage, one: BatchWriter, value: Uint8Array | undefined): Promise<Rates> {
  const walk = KeyWalk.over(stage.keys, stage.newOrder());
  const before = process.threadCpuUsage();
  const rateSoFar = (): number => {
    const { user, system } = process.threadCpuUsage(before);
    // It is counted in steps, and a few keys may take none.
    return stage.keys / (Math.max(1, user + system) / 1e6);
  };
  await writeInBatches(stage, walk, one, value);
  const awaited = rateSoFar();
  await untilIdle(stage);
  return { awaited, withMaintenance: rateSoFar() };
}

/** Waits until this thread is nearly idle. */
async function untilIdle(stage: Stage): Promise<void> {
  const windowMs = Math.min(IDLE_WINDOW_MS, stage.keys / 1000);
  for (let windows = 0; windows < IDLE_WINDOWS_MAX; windows += 1) {
    const before = performance.eventLoopUtilization();
    await setTimeout(windowMs);
    if (performance.eventLoopUtilization(before).utilization < IDLE_SHARE) return;
  }
}

/** Alternating rounds of the rates while batches are awaited, and the same with the maintenance that follows. */
async function measure<One>(
  stage: Stage,
  those: readonly One[],
  write: (one: One) => Promise<Rates>,
): Promise<Record<keyof Rates, Figures[]>> {
  const withMaintenance = those.map((): number[] => []);
  const awaited = await alternate(stage.rounds, those, async (one, round) => {
    const rates = await write(one);
    if (round > 0) withMaintenance[those.indexOf(one)]!.push(rates.withMaintenance);
    return rates.awaited;
  });
  return { awaited, withMaintenance };
}

function rows(name: string, figures: Record<keyof Rates, Figures[]>, others: readonly Other[]): Row[] {
  const [, ...level] = besideOthers(`${name}, with the maintenance that follows`, figures.withMaintenance, [
    LMDB,
    LEVEL,
  ]);
  return [...besideOthers(`${name}, by CPU`, figures.awaited, others), ...level];
}

/** Writes the keys of a walk, or deletes them without a value, and awaits each batch. */
export async function writeInBatches(
  stage: Stage,
  walk: KeyWalk,
  one: BatchWriter,
  value: Uint8Array | undefined,
): Promise<void> {
  for (let written = 0; written < stage.keys; written += AT_ONCE) {
    const batch = Array.from({ length: Math.min(AT_ONCE, stage.keys - written) }, (): BatchItem => {
      const key = Buffer.from(walk.next());
      return value === undefined ? { key } : { key, value };
    });
    await one.writeDurably(batch);
  }
}
