/** Measures what a piece of work does to its thread, and what a busy thread does to it. */
import { PerformanceObserver, type PerformanceEntry } from 'node:perf_hooks';
import { setImmediate, setTimeout as sleep } from 'node:timers/promises';

import { timed } from '../rounds.ts';

export interface IdleRun {
  readonly idleMs: number;
  /** The longest time in which no timer could fire, less garbage collection. */
  readonly stallMs: number;
}

const TURN_MS = 20;
const SETTLE_MS = 200;

/** Frees the garbage of earlier rows, such as closed stores. Returning that memory to the system would hold up the thread. */
async function settle(): Promise<void> {
  globalThis.gc!();
  await sleep(SETTLE_MS);
}

export async function runIdle(work: () => unknown): Promise<IdleRun> {
  await settle();
  const collections: PerformanceEntry[] = [];
  const observer = new PerformanceObserver((list) => collections.push(...list.getEntries()));
  observer.observe({ entryTypes: ['gc'] });
  const ticks = [performance.now()];
  const timer = setInterval(() => ticks.push(performance.now()), 1);
  const idleMs = await timed(work);
  clearInterval(timer);
  ticks.push(performance.now());
  // Collections are reported some turns later.
  await sleep(TURN_MS);
  observer.disconnect();
  let [stallMs, next] = [0, 0];
  for (let tick = 1; tick < ticks.length; tick += 1) {
    let ms = ticks[tick]! - ticks[tick - 1]!;
    for (; next < collections.length && collections[next]!.startTime < ticks[tick]!; next += 1)
      ms -= collections[next]!.duration;
    stallMs = Math.max(stallMs, ms);
  }
  return { idleMs, stallMs };
}

/** The duration of `work` while the program takes {@link TURN_MS} in each turn of the event loop. */
export async function runBeside(work: () => unknown): Promise<number> {
  await settle();
  const program = { isRunning: true };
  const turns = (async (): Promise<void> => {
    while (program.isRunning) {
      await setImmediate();
      for (const end = performance.now() + TURN_MS; performance.now() < end;);
    }
  })();
  const ms = await timed(work);
  program.isRunning = false;
  await turns;
  return ms;
}
