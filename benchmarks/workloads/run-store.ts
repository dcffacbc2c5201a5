/** The process that takes one store through one suite. Its argument is a {@link Task}; it prints a {@link StoreRun}. */
import { rmSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

import { peakResidentBytes } from '@htkv/development/peak-memory';

import type { Unit } from '../report/results.ts';
import { STORES } from '../stores/all.ts';
import { makeValues } from './data.ts';
import { Driver } from './driver.ts';
import { filesOf, warmFiles } from './files.ts';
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
/** Passes are repeated until they have taken this long, in a table of its full size. */
const ROW_MS_MIN = 2000;
/** Files that have not changed for this long are at rest. */
const REST_MS = 300;

const { suite, store: storeName, keys, only, directory } = JSON.parse(process.argv[2]!) as Task;
const { encoding, workloads, options, hasSizes, keys: fullKeys } = SUITES[suite]!;
const [load, ...others] = workloads;
const { open } = await STORES[storeName]!();
const values = makeValues(encoding);
let store = await open(directory, encoding, options);

const run: Measurement[] = await measure(load!);
const openingStart = performance.now();
store = await open(directory, encoding, options);
const openingMs = performance.now() - openingStart;
const diskBytes = await bytesAtRest();

for (const workload of others) {
  const isChosen = workload.isRequired === true || only.length === 0 || only.includes(workload.name);
  if (isChosen) run.push(...(await measure(workload)));
}
await store.close();
if (hasSizes === true) {
  run.push(
    { title: 'opening after the load', unit: 'ms', figure: openingMs },
    { title: 'files after the load', unit: 'MiB', figure: diskBytes / MIB },
    { title: 'peak resident memory', unit: 'MiB', figure: peakResidentBytes() / MIB },
  );
}
console.log(JSON.stringify(run));

/** A load ends with closing the store. */
async function measure(workload: Workload): Promise<Measurement[]> {
  const operations = workload.operations(keys, encoding);
  const { title, begins, follows, isOnce } = workload;
  let [ms, cpu, count] = [0, 0, 0];
  let first: Driver | undefined;
  if (follows !== undefined) await store.compact?.(follows === 'reordering');
  if (workload !== load) warmFiles(directory);
  if (workload.isWarm === true) await new Driver(store, values).run(workload, operations);
  do {
    if (begins !== undefined) {
      if (begins === 'reopened' || first === undefined) await store.close();
      if (begins === 'empty') rmSync(directory, { recursive: true });
      store = await open(directory, encoding, options);
    }
    await store.prepare?.(workload.access);
    const driver = new Driver(store, values);
    first ??= driver;
    // Collect the garbage of generating the operations, so that it is not charged to the store.
    if (count === 0) globalThis.gc?.();
    const cpuStart = process.cpuUsage();
    const start = performance.now();
    await driver.run(workload, operations, count / operations.keys.length);
    if (workload === load) await store.close();
    ms += performance.now() - start;
    const { user, system } = process.cpuUsage(cpuStart);
    cpu += user + system;
    count += operations.keys.length;
  } while (isOnce !== true && ms < ROW_MS_MIN * Math.min(1, keys / fullKeys));

  const { digest, delays, rangeMs } = first;
  if (rangeMs !== undefined) return [{ title, unit: 'ms', figure: rangeMs }];
  if (delays === undefined) {
    const isInMean = workload.isInMean === true;
    return [
      { title, unit: '/s', figure: (1000 * count) / ms, isInMean, cpuMicroseconds: cpu / count, digest },
    ];
  }
  return [
    { title: `${title}: longest stall`, unit: 'ms', figure: delays.stallMs, digest },
    { title: `${title}: p99.9`, unit: 'ms', figure: delays.requestMs },
  ];
}

/** The size of the store's files once they no longer change: this store reserves space in the background. */
async function bytesAtRest(): Promise<number> {
  for (let before = -1; ; await sleep(REST_MS)) {
    const blocks = filesOf(directory).map((path) => statSync(path, { throwIfNoEntry: false })?.blocks ?? 0);
    const bytes = 512 * blocks.reduce((sum, each) => sum + each, 0);
    if (bytes === before) return bytes;
    before = bytes;
  }
}
