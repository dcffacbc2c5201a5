/**
 * Timers and a monotonic clock that the fake timers of Jest, Vitest and `node:test` do not affect. A store uses them for its own
 * work. The native functions are captured when this module loads; one that is already fake by then is replaced with a slower
 * equivalent. Node's modules are looked up at run time, because browsers load this file too.
 */
type Task = () => void;
type Cancel = () => void;

export interface RealTime {
  /** Monotonic milliseconds. */
  readonly now: () => number;
  /** Milliseconds since the epoch, counted from the start of the process. It does not follow a system clock that is set. */
  readonly sinceEpoch: () => number;
  /** Runs `task` before the event loop continues. */
  readonly nextTick: (task: Task) => void;
  /** Runs `task` in the next turn of the event loop. */
  readonly soon: (task: Task) => void;
  /** Resolves in the next turn of the event loop. */
  readonly nextTurn: () => Promise<void>;
  /** Runs `task` after `delayMs`, and keeps the process alive until then. */
  readonly later: (delayMs: number, task: Task) => Cancel;
  /** Resolves after `delayMs`, and keeps the process alive until then. */
  readonly sleep: (delayMs: number) => Promise<void>;
  /** Runs `task` after `delayMs`, without keeping the process alive. */
  readonly whenever: (delayMs: number, task: Task) => Cancel;
  /** Runs `task` repeatedly, without keeping the process alive. */
  readonly every: (intervalMs: number, task: Task) => Cancel;
}

const node = (globalThis as { process?: Partial<NodeJS.Process> }).process;
const { setTimeout, clearTimeout, setImmediate } = node?.getBuiltinModule?.('node:timers') ?? globalThis;
/** Browsers have no `setImmediate`. */
const startImmediate: (task: Task) => unknown = setImmediate ?? setTimeout;
const nextTick = node?.nextTick;
let clock: { readonly timeOrigin: number; now(): number } | undefined;

const startTimer =
  node?.getBuiltinModule !== undefined && [setTimeout, clearTimeout].some(isFakeTimer)
    ? startAtomicsTimer
    : startNativeTimer;

export const realTime: RealTime = {
  now: () => (clock ?? loadClock()).now(),
  sinceEpoch: () => realTime.now() + (clock ?? loadClock()).timeOrigin,
  nextTick:
    nextTick === undefined || isFakeTimer(nextTick) ? (task) => void Promise.resolve().then(task) : nextTick,
  soon: isFakeTimer(setImmediate)
    ? (task) => void node!.getBuiltinModule!('node:timers/promises').scheduler.yield().then(task)
    : (task) => void startImmediate(task),
  nextTurn: () => new Promise(realTime.soon),
  later: (delayMs, task) => startTimer(delayMs, task, true),
  sleep: (delayMs) => new Promise((resolve) => void realTime.later(delayMs, resolve)),
  whenever: (delayMs, task) => startTimer(delayMs, task, false),
  every: (intervalMs, task) => {
    let cancel = realTime.whenever(intervalMs, function repeat() {
      cancel = realTime.whenever(intervalMs, repeat);
      task();
    });
    return () => cancel();
  },
};

/** The fakes of Jest, Vitest and Sinon have a `clock`, Jest's legacy fakes have a `mock`, and `node:test` binds private methods. */
export function isFakeTimer(timer: unknown): boolean {
  return (
    typeof timer === 'function' && ('clock' in timer || 'mock' in timer || timer.name.startsWith('bound #'))
  );
}

function loadClock(): NonNullable<typeof clock> {
  return (clock = (node?.getBuiltinModule?.('node:perf_hooks') ?? globalThis).performance);
}

function startNativeTimer(delayMs: number, task: Task, keepsAlive: boolean): Cancel {
  const timer = setTimeout(task, delayMs);
  // In browsers, a timer is a number.
  if (!keepsAlive) (timer as { unref?: () => void }).unref?.();
  return () => clearTimeout(timer);
}

/** The timeout of `Atomics.waitAsync` does not keep the process alive, so an open port does that. */
function startAtomicsTimer(delayMs: number, task: Task, keepsAlive: boolean): Cancel {
  const { MessageChannel } = node!.getBuiltinModule!('node:worker_threads');
  const port = keepsAlive ? new MessageChannel().port1 : undefined;
  const word = new Int32Array(new SharedArrayBuffer(4));
  let isCancelled = false;
  port?.ref();
  void Promise.resolve(Atomics.waitAsync(word, 0, 0, Math.max(1, delayMs)).value).then(() => {
    port?.close();
    return isCancelled ? undefined : task();
  });
  return () => {
    isCancelled = true;
    Atomics.notify(word, 0);
  };
}
