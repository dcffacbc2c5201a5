/** The table in which every store has the same memory limit. Each round runs on a copy of a store that was loaded without it. */
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import type { Table } from '../report/results.ts';
import { alternate } from '../rounds.ts';
import { rowsOf, runStore } from '../workloads/compare.ts';
import { filesOf } from '../workloads/files.ts';
import type { StoreRun } from '../workloads/run-store.ts';
import { PEERS, SUITES } from '../workloads/suites.ts';
import { runLimited } from './cgroup.ts';

export const LIMITED_STORES: readonly string[] = ['htkv', ...PEERS];
const PROGRAM = join(import.meta.dirname, 'run-store.ts');

export async function measureLimited(
  root: string,
  stores: readonly string[],
  keys: number = SUITES['large']!.keys,
  rounds = 3,
): Promise<Table> {
  for (const store of stores)
    runStore({ suite: 'large', store, keys, only: ['load'], directory: join(root, store) });
  const runs = await alternate(rounds, stores, (store) => runOnCopy(root, store, keys));
  rmSync(root, { recursive: true });
  return { keys, rounds, rows: rowsOf(runs) };
}

function runOnCopy(root: string, store: string, keys: number): StoreRun {
  const copy = join(root, 'copy');
  rmSync(copy, { recursive: true, force: true });
  cpSync(join(root, store), copy, { recursive: true });
  // Cached pages would count against the cgroup of this process.
  for (const path of filesOf(copy))
    execFileSync('dd', [`of=${path}`, 'oflag=nocache', 'conv=notrunc,fdatasync', 'count=0', 'status=none']);
  return JSON.parse(
    runLimited([process.execPath, ...process.execArgv, PROGRAM, store, copy, `${keys}`]),
  ) as StoreRun;
}
