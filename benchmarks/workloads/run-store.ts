/** The process that takes one store through one suite. Its argument is a {@link Task}; it prints a {@link StoreRun}. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

import type { Unit } from '../report/results.ts';
import { STORES } from '../stores/all.ts';
import { makeValues } from './data.ts';
import { Driver } from './driver.ts';
import { SUITES, type Workload } from './suites.ts';

export interface Task {
  readonly suite: string;
  readonly store: string;
  readonly keys: number;
  /** Names of workloads; all if empty. */
  readonly only: readonly string[];
  readonly directory: string;
}

export interface Measurement {
  readonly title: string;
  readonly unit: Unit;
  readonly figure: number;
  readonly isInMean?: boolean;
  /** Processor time of all threads for one operation. */
  readonly cpuMicroseconds?: number;
  readonly digest?: number;
}

export type StoreRun = readonly Measurement[];

const MIB = 2 ** 20;

const { suite, store: storeName, keys, only, directory } = JSON.parse(process.argv[2]!) as Task;
const { encoding, workloads } = SUITES[suite]!;
const [load, ...others] = workloads;
const { open } = await STORES[storeName]!();
const values = makeValues(encoding);

let store = await open(directory, encoding);
const loading = await measure(load!, new Driver(store, values, 0), () => store.close());
const diskBytes = bytesIn(directory);
const openingStart = performance.now();
store = await open(directory, encoding);
const openingMs = performance.now() - openingStart;

const driver = new Driver(store, values, keys);
const run: Measurement[] = [loading];
for (const workload of others) {
  const isChosen = workload.isRequired === true || only.length === 0 || only.includes(workload.name);
  if (isChosen) run.push(await measure(workload, driver));
}
await store.close();
run.push(
  { title: 'opening after the load', unit: 'ms', figure: openingMs },
  { title: 'files after the load', unit: 'MiB', figure: diskBytes / MIB },
  { title: 'peak resident memory', unit: 'MiB', figure: (process.resourceUsage().maxRSS * 1024) / MIB },
);
console.log(JSON.stringify(run));

async function measure(workload: Workload, by: Driver, finish?: () => Promise<void>): Promise<Measurement> {
  const operations = workload.operations(keys, encoding);
  await store.prepare?.(workload.access);
  // Collect the garbage of generating the operations, so that it is not charged to the store.
  globalThis.gc?.();
  const cpuStart = process.cpuUsage();
  const start = performance.now();
  await by.run(workload, operations);
  await finish?.();
  const seconds = (performance.now() - start) / 1000;
  const { user, system } = process.cpuUsage(cpuStart);
  const count = operations.keys.length;
  return {
    title: workload.title,
    unit: '/s',
    figure: count / seconds,
    isInMean: workload.isInMean === true,
    cpuMicroseconds: (user + system) / count,
    digest: by.digest,
  };
}

function bytesIn(path: string): number {
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' });
  return files.reduce((sum, file) => sum + statSync(join(path, file)).blocks * 512, 0);
}
