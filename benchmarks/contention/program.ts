/** Measures one store for the table `contention`: `program.ts STORE DIRECTORY TRANSACTIONS`. Prints its {@link Figures} as JSON. */
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';

import { timed } from '../rounds.ts';
import { COUNTER_STORES } from './stores.ts';

export interface Figures {
  /** Each is a rate per second. */
  readonly before: number;
  readonly after: number;
  readonly hotKey: number;
  readonly burst: number;
  /** The longest turn of the event loop during the burst. */
  readonly stallMs: number;
}

const CALLERS = 16;
const BURST_PER_KEY = 4;

const [name, directory] = process.argv.slice(2);
const count = Number(process.argv[4]);
const store = await COUNTER_STORES[name!]!(directory!);
const expected = new Map<string, number>();

await loop((key) => store.update(key), 'warm');
await loop((key) => store.transact(key), 'warm');
const before = await loop((key) => store.update(key), 'updates');
const conflict = Promise.all([1, 2, 3].map(async () => store.transact(counted('other'), () => sleep(10))));
const after = await loop((key) => store.update(key), 'updates', conflict);
const hotKey = await loop((key) => store.transact(key), 'transactions');
const figures: Figures = { before, after, hotKey, ...(await burst()) };
for (const [key, sum] of expected)
  if ((await store.get(key)) !== sum) throw new Error(`${name} has lost an addition to ${key}`);
await store.close();
console.log(JSON.stringify(figures));

function counted(key: string): string {
  expected.set(key, (expected.get(key) ?? 0) + 1);
  return key;
}

/** The callers never pause. They start at once, and the measurement when `start` resolves. */
async function loop(add: (key: string) => unknown, key: string, start?: Promise<unknown>): Promise<number> {
  let [left, startedAt] = [Infinity, 0];
  const begin = (): void => void ([left, startedAt] = [4 * count, performance.now()]);
  if (start === undefined) begin();
  else void start.then(begin);
  const call = async (): Promise<void> => {
    while (left > 0) {
      left -= 1;
      const added = add(counted(key));
      // A synchronous store would keep the timers of the conflict from firing.
      await (left === Infinity && !(added instanceof Promise) ? setImmediate() : added);
    }
  };
  await Promise.all(Array.from({ length: CALLERS }, call));
  return (1000 * 4 * count) / (performance.now() - startedAt);
}

async function burst(): Promise<Pick<Figures, 'burst' | 'stallMs'>> {
  let [last, stallMs] = [performance.now(), 0];
  const tick = (): void => {
    stallMs = Math.max(stallMs, performance.now() - last);
    last = performance.now();
  };
  const timer = setInterval(tick, 1);
  const keyOf = (row: number): string => counted(`customer ${row % Math.ceil(count / BURST_PER_KEY)}`);
  const transact = (key: string): unknown => store.transactInBurst?.(key) ?? store.transact(key);
  const ms = await timed(() => Promise.all(Array.from({ length: count }, (_, row) => transact(keyOf(row)))));
  clearInterval(timer);
  tick();
  return { burst: (1000 * count) / ms, stallMs };
}
