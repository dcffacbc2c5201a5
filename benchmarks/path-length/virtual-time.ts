/**
 * Replaces the clocks, timers and random numbers of this process, so that a program takes the same steps in every run, however
 * busy the machine is. Time still passes, and timers still fire: code that does more once a millisecond or a period has passed
 * does so here too. Call {@link virtualize} before the program's modules are loaded.
 */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import timers from 'node:timers';
import threads from 'node:worker_threads';

import { seededRandom } from '../workloads/data.ts';

export interface VirtualTime {
  /** Moves the clocks, but runs no timer. */
  advance(milliseconds: number): void;
  readonly isTimerDue: boolean;
  /** Lets time pass, and runs each timer that is due. Before and after each, it waits until all threads and files are idle. */
  pass(milliseconds: number): Promise<void>;
  /** The number of messages from other threads. */
  readonly messages: number;
}

interface Timer {
  readonly dueAt: number;
  readonly task: () => void;
  keepsAlive: boolean;
  ref(): Timer;
  unref(): Timer;
}

const START_MS = Date.UTC(2026, 0, 1);
/** Each reading moves the clock, so that a loop which waits for it ends. */
const READING_MS = 0.0001;

export function virtualize(): VirtualTime {
  const pending = new Set<Timer>();
  let [now, messages] = [0, 0];
  let onIdle: (() => void) | undefined;

  const earliest = (): Timer | undefined => {
    let first: Timer | undefined;
    for (const timer of pending) if (first === undefined || timer.dueAt < first.dueAt) first = timer;
    return first;
  };
  const fire = (timer: Timer): void => {
    now = Math.max(now, timer.dueAt);
    pending.delete(timer);
    timer.task();
  };
  const setTimeout = (task: () => void, delayMs = 1): Timer => {
    const timer: Timer = {
      dueAt: now + Math.max(1, delayMs),
      task,
      keepsAlive: true,
      ref: () => Object.assign(timer, { keepsAlive: true }),
      unref: () => Object.assign(timer, { keepsAlive: false }),
    };
    pending.add(timer);
    return timer;
  };
  const untilIdle = (): Promise<void> =>
    new Promise((resolve) => void setImmediate(() => (onIdle = resolve)));

  // Node emits this when no thread has a job, and no file operation is under way.
  process.on('beforeExit', () => {
    const resume = onIdle;
    onIdle = undefined;
    if (resume !== undefined) setImmediate(resume);
    // A call waits for a timer.
    else if ([...pending].some(({ keepsAlive }) => keepsAlive)) setImmediate(fire, earliest()!);
  });

  performance.now = () => (now += READING_MS);
  Date.now = () => START_MS + Math.floor(performance.now());
  for (const owner of [globalThis, timers])
    Object.assign(owner, { setTimeout, clearTimeout: (timer: Timer) => pending.delete(timer) });
  replaceWorker(() => (messages += 1));
  seedRandomness();
  syncBuiltinESMExports();

  return {
    advance: (milliseconds) => void (now += milliseconds),
    get isTimerDue() {
      return now >= (earliest()?.dueAt ?? Infinity);
    },
    async pass(milliseconds) {
      const end = now + milliseconds;
      await untilIdle();
      for (let timer = earliest(); timer !== undefined && timer.dueAt <= end; timer = earliest()) {
        fire(timer);
        await untilIdle();
      }
      now = Math.max(now, end);
    },
    get messages() {
      return messages;
    },
  };
}

/** The commit thread commits by itself if the main thread seems blocked, which it does on a busy machine. */
function replaceWorker(onMessage: () => void): void {
  const preload = ['--require', join(import.meta.dirname, 'stopped-clock.cjs')];
  threads.Worker = class extends threads.Worker {
    constructor(program: string | URL, options: threads.WorkerOptions = {}) {
      super(program, { ...options, execArgv: [...(options.execArgv ?? []), ...preload] });
      this.on('message', onMessage);
    }
  };
}

function seedRandomness(): void {
  const random = (Math.random = seededRandom(1));
  const fill = <View extends ArrayBufferView>(view: View): View => {
    const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
    for (let index = 0; index < bytes.length; index += 1) bytes[index] = 256 * random();
    return view;
  };
  Object.assign(crypto, { randomBytes: (count: number) => fill(Buffer.alloc(count)) });
  Object.assign(globalThis.crypto, { getRandomValues: fill });
}
