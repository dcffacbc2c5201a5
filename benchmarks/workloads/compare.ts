/** Takes each store through a suite, in a process of its own, and checks that all have read the same. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import type { Row } from '../report/results.ts';
import { alternate, mediansOf } from '../rounds.ts';
import type { StoreRun, Task } from './run-store.ts';

const PROGRAM = join(import.meta.dirname, 'run-store.ts');

export async function compareStores(
  task: Omit<Task, 'store'>,
  stores: readonly string[],
  rounds: number,
): Promise<Row[]> {
  const runs = await alternate(rounds, stores, (store) => {
    const run = runStore({ ...task, store });
    rmSync(task.directory, { recursive: true });
    return run;
  });
  return rowsOf(runs);
}

/** The medians of the rounds. Throws if two runs of a workload have different digests. */
export function rowsOf(runs: Readonly<Record<string, readonly StoreRun[]>>): Row[] {
  const [firstStore, [firstRun]] = Object.entries(runs)[0]!;
  return firstRun!.map((first, index) => {
    for (const [store, rounds] of Object.entries(runs)) {
      if (rounds.every((run) => run[index]!.digest === first.digest)) continue;
      throw new Error(`${store} and ${firstStore} read different data in "${first.title}"`);
    }
    const { figure: _, cpuMicroseconds, ...row } = first;
    const medians = (of: 'figure' | 'cpuMicroseconds'): Row['figures'] =>
      mediansOf(runs, (run) => run[index]![of]!);
    return {
      ...row,
      figures: medians('figure'),
      ...(cpuMicroseconds !== undefined && { cpuMicroseconds: medians('cpuMicroseconds') }),
    };
  });
}

/** Leaves the store in its directory. */
export function runStore(task: Task): StoreRun {
  // Options such as `--cpu-prof` are meant for the process that does the work.
  const words = [...process.execArgv, '--expose-gc', PROGRAM, JSON.stringify(task)];
  const printed = execFileSync(process.execPath, words, {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  return JSON.parse(printed) as StoreRun;
}
