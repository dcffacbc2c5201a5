/** An application on `open`, beside the same application on lmdb and on SQLite. The stores take turns within each row. */
import { closeSync, openSync, readdirSync, readSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';

import type { Table } from '../report/results.ts';
import { alternate } from '../rounds.ts';
import { rowsOf } from '../workloads/compare.ts';
import type { Measurement } from '../workloads/run-store.ts';
import { startContestant, type Contestant } from './contestant.ts';
import { FIRST_SECOND_FOLDER, type Timing } from './runner.ts';
import { COLD_WORKLOADS, LOAD, TURNS, WORKLOADS } from './workloads.ts';

export const OPEN_STORES: readonly string[] = ['htkv', 'lmdb', 'SQLite'];

/** `only` has names of workloads, or is empty for all. The load always runs. */
export async function measureOpen(
  directory: string,
  stores: readonly string[],
  only: readonly string[],
  keys = 50_000,
  rounds = 3,
): Promise<Table> {
  const isChosen = ({ name }: { readonly name: string }): boolean =>
    name === LOAD.name || only.length === 0 || only.includes(name);
  const start = (store: string): Contestant => startContestant(store, join(directory, store), keys);
  const runs = Object.fromEntries(stores.map((store): [string, Measurement[][]] => [store, []]));

  for (let round = 0; round < rounds; round += 1) {
    for (const store of stores) runs[store]!.push([]);
    {
      await using running = new AsyncDisposableStack();
      const contestants = new Map(stores.map((store) => [store, running.use(start(store))]));
      for (const { name, title } of WORKLOADS.filter(isChosen)) {
        const timings = await alternate(2 * TURNS, stores, (store, turn) =>
          contestants.get(store)!.run({ workload: name, turn }),
        );
        for (const store of stores)
          runs[store]![round]!.push({ title, ...summaryOf(timings[store]!, TURNS) });
      }
    }
    for (const { name, title } of COLD_WORKLOADS.filter(isChosen)) {
      for (const store of stores) {
        readIntoCache(join(directory, store, FIRST_SECOND_FOLDER));
        await using contestant = start(store);
        runs[store]![round]!.push({ title, ...summaryOf([await contestant.run({ workload: name })], 0) });
      }
    }
    rmSync(directory, { recursive: true });
  }
  return { keys, rounds, rows: rowsOf(runs) };
}

/** The rows before may have evicted these files from the page cache, and not equally for all stores. */
function readIntoCache(folder: string): void {
  const buffer = new Uint8Array(2 ** 20);
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = openSync(join(entry.parentPath, entry.name), 'r');
    while (readSync(file, buffer) > 0);
    closeSync(file);
  }
}

/** The rate leaves out the turns of the warm-up, whereas the digest covers them. */
function summaryOf(timings: readonly Timing[], warmUpTurns: number): Omit<Measurement, 'title'> {
  const total = (of: keyof Timing): number =>
    timings.slice(warmUpTurns).reduce((sum, timing) => sum + timing[of], 0);
  return {
    unit: '/s',
    isInMean: true,
    figure: (1000 * total('operations')) / total('ms'),
    cpuMicroseconds: total('cpuMicroseconds') / total('operations'),
    digest: crc32(timings.map(({ digest }) => digest).join()),
  };
}
