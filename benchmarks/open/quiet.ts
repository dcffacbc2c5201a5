/** The application as a quiet service. At 50 calls a second, its code is not optimised, and the processor's caches are cold. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Table } from '../report/results.ts';
import { rowsOf } from '../workloads/compare.ts';
import type { Measurement } from '../workloads/run-store.ts';
import { startContestant } from './contestant.ts';
import { LOAD, TURNS } from './workloads.ts';

/** Keeps the starts of the processes apart. */
const STAGGER_MS = 700;

/** The stores run at the same time, since each is idle most of the time. */
export async function measureQuiet(
  directory: string,
  stores: readonly string[],
  keys = 20_000,
  rounds = 3,
): Promise<Table> {
  const runs = Object.fromEntries(stores.map((store): [string, Measurement[][]] => [store, []]));
  for (let round = 0; round < rounds; round += 1) {
    for (const store of stores) {
      await using loader = startContestant(store, join(directory, store), keys);
      for (let turn = 0; turn < TURNS; turn += 1) await loader.run({ workload: LOAD.name, turn });
    }
    const serve = async (store: string, index: number): Promise<void> => {
      await sleep(STAGGER_MS * ((index + round) % stores.length));
      await using service = startContestant(store, join(directory, store), keys);
      runs[store]!.push(await service.serveQuietly());
    };
    await Promise.all(stores.map(serve));
    rmSync(directory, { recursive: true });
  }
  return { keys, rounds, rows: rowsOf(runs) };
}
