/**
 * The process that runs one store under the memory limit: `run-store.ts STORE DIRECTORY KEYS`. Rates differ a hundredfold,
 * so each row runs for a fixed time. Keys are made on the clock, since a list of them would take the store's memory.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';

import { STORES } from '../stores/all.ts';
import type { Data } from '../stores/store.ts';
import { keyOf, makeValues, scatter, seededRandom } from '../workloads/data.ts';
import { COMMIT_INTERVAL_MS } from '../workloads/driver.ts';
import type { Measurement } from '../workloads/run-store.ts';
import { SUITES } from '../workloads/suites.ts';

const [name = '', directory = '', keysText = ''] = process.argv.slice(2);
const keys = Number(keysText);
const rowMs = 3000 * Math.min(1, keys / SUITES['large']!.keys);
const OPERATIONS_PER_CLOCK_READ = 16;

const store = await (await STORES[name]!()).open(directory, 'text', { isMemoryLimited: true });
const values = makeValues('text', 8192);
const random = seededRandom(51);
const below = (end: number): number => Math.floor(random() * end);
const anyKey = (): Data => keyOf(below(keys), 'text');
const hotKeys = Math.ceil(keys / 100);
const getHot = (rank: number): undefined => check(store.get(keyOf(scatter(rank, keys), 'text')));
const overwrite = (): undefined => {
  store.put(anyKey(), values[below(values.length)]!);
};

await store.prepare?.('plain');
// Three passes over the hot keys, unless that takes too long.
await repeat((index) => getHot(index % hotKeys), 4 * rowMs, 3 * hotKeys);
const run = [
  await measure('gets of a hot 1 % of the keys', rowMs, () => getHot(below(hotKeys))),
  await measure('uniform gets', rowMs, () => check(store.get(anyKey()))),
  await measure('scans of 50', rowMs, () => store.scan(anyKey(), 50, (_key, value) => check(value))),
  await measure('first overwrites', 2 * rowMs, overwrite),
  await measure('sustained overwrites', 2 * rowMs, overwrite),
];
await store.close();
console.log(JSON.stringify(run));

type Operation = (index: number) => Promise<void> | undefined;

async function measure(title: string, ms: number, operation: Operation): Promise<Measurement> {
  const start = performance.now();
  const count = await repeat(operation, ms);
  await store.sync();
  return { title, unit: '/s', figure: (1000 * count) / (performance.now() - start) };
}

/** Returns the number of operations. */
async function repeat(operation: Operation, ms: number, countMax = Infinity): Promise<number> {
  const end = performance.now() + ms;
  let count = 0;
  const runInterval = async (): Promise<void> => {
    const deadline = performance.now() + COMMIT_INTERVAL_MS;
    do {
      const pending = operation(count);
      if (pending !== undefined) await pending;
      count += 1;
    } while (count % OPERATIONS_PER_CLOCK_READ !== 0 || performance.now() < deadline);
  };
  do {
    await store.commit(runInterval);
    await nextTurn();
  } while (performance.now() < end && count < countMax);
  return count;
}

function check(value: Data | undefined): undefined {
  if (value?.at(-1) !== '}') throw new Error('a value that was written is missing or incomplete');
}
