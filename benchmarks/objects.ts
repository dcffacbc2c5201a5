/**
 * Object gets and puts through `open`, beside lmdb with its own encoding: the table in `docs/reference/open.md`.
 *
 * `pnpm bench:objects [ROUNDS]` (default: 3). The stores alternate, with a new directory in each round.
 */
import { deepEqual } from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { open } from '@htkv/open';
import { open as openEnvironment } from 'lmdb';

import { describeMachine } from './machine.ts';
import { alternate, mediansOf } from './rounds.ts';
import { scatter } from './workloads/data.ts';

type Entries = readonly (readonly [key: string, value: object])[];

interface Objects {
  /** Starts one put for each entry, and resolves when all are on disk. */
  putEach(entries: Entries): Promise<unknown>;
  /** Reads one key after another, and returns the last value. */
  getEach(entries: Entries): unknown;
  close(): Promise<void>;
}

const rounds = Number(process.argv[2] ?? 3);
if (!Number.isSafeInteger(rounds) || rounds < 1) throw new RangeError('ROUNDS must be a positive integer');

const COUNT = 200_000;
const USERS: Entries = Array.from({ length: COUNT }, (_, index) => {
  const id = scatter(index, COUNT);
  const joined = new Date(1_700_000_000_000 + id * 60_001);
  return [
    `user-${id}`,
    {
      id,
      email: `user${id}@example.com`,
      name: `User ${id}`,
      joined,
      roles: ['reader'],
      about: 'Writes programs. '.repeat(7),
    },
  ];
});
const SHUFFLED: Entries = USERS.map((_, index) => USERS[scatter(index, COUNT)]!);

async function openOurs(path: string): Promise<Objects> {
  const db = await open(path);
  return {
    putEach: (entries) => Promise.all(entries.map(([key, value]) => db.put(key, value))),
    async getEach(entries) {
      let last: unknown;
      for (const [key] of entries) last = await db.get(key);
      return last;
    },
    close: () => db.close(),
  };
}

/** Without its object cache, which would hand the same mutable object to every caller. */
async function openLmdb(path: string, options: { sharedStructuresKey?: symbol }): Promise<Objects> {
  const db = openEnvironment<object, string>({ path, noMemInit: true, ...options });
  return {
    async putEach(entries) {
      await Promise.all(entries.map(([key, value]) => db.put(key, value)));
      await db.flushed;
    },
    getEach(entries) {
      let last: unknown;
      for (const [key] of entries) last = db.get(key);
      return last;
    },
    close: () => db.close(),
  };
}

const STORES: Readonly<Record<string, (path: string) => Promise<Objects>>> = {
  '`open`': openOurs,
  lmdb: (path) => openLmdb(path, {}),
  'lmdb, shared structures': (path) => openLmdb(path, { sharedStructuresKey: Symbol.for('structures') }),
};

async function putInGroups(store: Objects, count: number, size: number): Promise<number> {
  for (let at = 0; at < count; at += size) await store.putEach(USERS.slice(at, at + size));
  return count;
}

/** Each resolves with its number of operations. */
const ROWS: Readonly<Record<string, (store: Objects) => Promise<number>>> = {
  'durable puts, one at a time': (store) => putInGroups(store, 2000, 1),
  'durable puts, 1,000 in flight': (store) => putInGroups(store, COUNT, 1000),
  async gets(store) {
    for (let pass = 0; pass < 3; pass += 1) deepEqual(await store.getEach(SHUFFLED), SHUFFLED.at(-1)![1]);
    return 3 * COUNT;
  },
};

async function measure(name: string): Promise<number[]> {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-bench-'));
  const store = await STORES[name]!(directory);
  const rates: number[] = [];
  for (const row of Object.values(ROWS)) {
    const start = performance.now();
    rates.push((1000 * (await row(store))) / (performance.now() - start));
  }
  await store.close();
  rmSync(directory, { recursive: true });
  return rates;
}

console.log(describeMachine(tmpdir()));
const results = await alternate(rounds, Object.keys(STORES), measure);
console.log(
  `| operations per second | ${Object.keys(STORES).join(' | ')} | ratio to the best |\n|---|--:|--:|--:|--:|`,
);
for (const [index, title] of Object.keys(ROWS).entries()) {
  const rates = Object.values(mediansOf(results, (each) => each[index]!));
  const ratio = rates[0]! / Math.max(...rates.slice(1));
  console.log(
    `| ${title} | ${rates.map((rate) => rate.toLocaleString('en')).join(' | ')} | ${ratio.toFixed(2)} |`,
  );
}
