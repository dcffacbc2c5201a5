/**
 * A process that shares a directory and records its calls: `recording-member.ts DIRECTORY NUMBER SEED CONDITION MOMENT`. Each message
 * to it is a number of calls to make, and the reply is their {@link Recording}. It exits if a call fails that must not.
 */
import { on } from 'node:events';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setImmediate } from 'node:timers/promises';

import type { Operation } from '@htkv/development/linearizable';
import { jitterSync, moment, systemTime } from '@htkv/development/real-time';
import type { SharedOptions } from '@htkv/shared-store';

import { randomNumbers } from './random-numbers.ts';

export type Condition = keyof typeof OPTIONS;
/** Two moments. */
export type Period = [from: number, to: number];

export interface Recording {
  readonly history: Operation[];
  /** When this process, as a guest, read a key without asking the owner. With `expiry`, only entries that expire count. */
  readonly fileReads: number[];
  /** When the condition held: during a compaction, while the disk was full, or from a write to its expiry soon after. */
  readonly periods: Period[];
}

/** Segments are short, and deleted keys leave the index. Values above 32 KiB have files of their own. */
const COMPACTING = { maxSegmentSize: 2 ** 17, tombstoneGraceMs: 0, historyMs: 0 } as const;
const OPTIONS = {
  compaction: COMPACTING,
  reordering: COMPACTING,
  expiry: {},
  // Only this thread's writes can be made to fail.
  'a full disk': { workerThreads: 0 },
  'killed owners': {},
} satisfies Record<string, Partial<SharedOptions>>;

const KEYS = 12;
const CALLERS = 4;
const SET_BACK_MS = 3000;
/** For so long a write is repeated with the next owner, which a stopped process on a busy machine may exceed. */
const REPEATABLE_MS = 110_000;

const orders = on(process, 'message') as AsyncIterable<[count: number]>;
const [dataDir, number, seed, condition, start] = process.argv.slice(2) as [
  string,
  string,
  string,
  Condition,
  string,
];
const thread = Number(number);
const below = randomNumbers(`${seed} ${thread}`);
let recording: Recording = { history: [], fileReads: [], periods: [] };
let serial = 0;

// In all processes, a second passes in each real millisecond, and the clock is set back again and again.
const EPOCH = 2e12 - Number(start);
if (condition === 'expiry') {
  const now = (at = moment()): number => EPOCH + at - (at % 4000 < 2000 ? 0 : SET_BACK_MS);
  Object.assign(Date, { now });
}

/** Only a guest looks at the change file. */
let looks = 0;
/** Once set, the disk is full for the next writes of this process. */
let shortage: { readonly from: number; writes: number; readonly hasRoomForChanges: boolean } | undefined;
let canFill = false;
const { statSync, writeSync } = fs;
Object.assign(fs, {
  statSync(...given: unknown[]): unknown {
    if (String(given[0]).includes('LOCK.changes-')) looks += 1;
    return Reflect.apply(statSync, fs, given);
  },
  writeSync(...given: unknown[]): unknown {
    const write = (): unknown => Reflect.apply(writeSync, fs, given);
    if (canFill && below(50) === 0)
      shortage ??= { from: moment(), writes: 1 + below(4), hasRoomForChanges: below(4) > 0 };
    if (shortage === undefined || (shortage.hasRoomForChanges && given[1] instanceof Int32Array))
      return write();
    if ((shortage.writes -= 1) === 0) {
      recording.periods.push([shortage.from, moment()]);
      shortage = undefined;
    }
    // Records that are rolled back may have reached the file, where guests get time to find them.
    if (below(4) > 0) write();
    jitterSync(1);
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  },
});
syncBuiltinESMExports();

const { openShared } = await import('@htkv/shared-store');
const store = await openShared({
  dataDir,
  memoryBudget: 2 ** 24,
  ballastBytes: 0,
  durability: 'os',
  timeoutMs: Infinity,
  ...OPTIONS[condition],
});
canFill = condition === 'a full disk';

type Made = Pick<Operation, 'call' | 'result'>;

async function write(key: string): Promise<Made | undefined> {
  const [choice, value] = [below(4), `${thread} ${(serial += 1)}`];
  const stored = value.padEnd(below(16) > 0 ? 0 : below(4) > 0 ? 5000 : 40_000);
  // One entry in three lasts, however slow the machine is.
  const from = condition === 'expiry' ? moment() + (below(3) > 0 ? below(8000) : 1e9) : undefined;
  const options = from === undefined ? {} : { expiresAt: EPOCH + from };
  const call: Made['call'] =
    choice === 0
      ? { kind: 'delete' }
      : { kind: 'put', value, expiry: from === undefined ? undefined : [from, from + SET_BACK_MS] };
  const batch = [key, 'left', 'right'].map((each) => [each, each === key ? stored : value] as const);
  const began = systemTime();
  try {
    if (choice === 0) await store.delete(key);
    else if (choice === 1) await store.put(key, stored, options);
    else if (choice === 2) await store.putMany(batch, options);
    else await store.transaction(async (transaction) => transaction.put(key, stored, options));
    if (choice > 0 && from !== undefined && from < moment() + 8000) recording.periods.push([moment(), from]);
    return { call, result: choice === 0 ? 'removed' : 'applied' };
  } catch (error) {
    if (isForSpace(error)) return undefined;
    const isLate = systemTime() - began > REPEATABLE_MS;
    if (isLate && codeOf(error) === 'CLIENT_COMMIT_UNKNOWN') return { call, result: 'unknown' };
    throw error;
  }
}

async function read(key: string): Promise<Made | undefined> {
  const [looksBefore, invokedAt] = [looks, moment()];
  // A reply would arrive in a later turn of the event loop.
  const turn = { isOver: false };
  process.nextTick(() => (turn.isOver = true));
  let seen: { value: Uint8Array | undefined; version?: number; expiresAt?: number | undefined } | undefined;
  try {
    if (below(2) === 0) seen = await store.getEntry(key);
    else {
      const [value, left, right] = await store.getMany([key, 'left', 'right']);
      if (condition !== 'expiry' && textOf(left) !== textOf(right)) throw new Error('read part of a batch');
      seen = { value };
    }
  } catch (error) {
    if (isForSpace(error)) return undefined;
    throw error;
  }
  const counts = condition !== 'expiry' || seen?.expiresAt !== undefined;
  if (counts && !turn.isOver && looks > looksBefore) recording.fileReads.push(invokedAt);
  // The owner also reads writes that are rolled back afterwards.
  if (canFill && looks === 0) return undefined;
  const value = textOf(seen?.value);
  return {
    call: { kind: 'get' },
    result: value === undefined ? 'absent' : { value, version: seen!.version },
  };
}

async function compact(): Promise<void> {
  const from = moment();
  await store.runCompactionNow(condition === 'reordering' ? { reorder: true } : { whole: true });
  recording.periods.push([from, moment()]);
}

async function makeCalls(count: number): Promise<void> {
  for (let made = 1; made <= count; made += 1) {
    const [key, invokedAt] = [`key ${below(KEYS)}`, moment()];
    const outcome = await (below(15) === 0 ? write(key) : read(key));
    const returnedAt = outcome?.result === 'unknown' ? Number.MAX_SAFE_INTEGER : moment() + 1;
    if (outcome !== undefined)
      recording.history.push({ ...outcome, thread, key, invokedAt, returnedAt } as Operation);
    if (OPTIONS[condition] === COMPACTING && below(400) === 0) await compact();
    // An owner's direct reads do not let it serve its guests.
    if (made % 8 === 0) await setImmediate();
  }
}

const textOf = (bytes: Uint8Array | undefined): string | undefined =>
  bytes && Buffer.from(bytes).toString().trimEnd();
const codeOf = (error: unknown): unknown => (error as { code?: unknown }).code;
const isForSpace = (error: unknown): boolean => canFill && codeOf(error) === 'STORAGE_NO_SPACE';

process.send!([]);
for await (const [count] of orders) {
  await Promise.all(Array.from({ length: CALLERS }, () => makeCalls(count / CALLERS)));
  process.send!(recording);
  recording = { history: [], fileReads: [], periods: [] };
}
