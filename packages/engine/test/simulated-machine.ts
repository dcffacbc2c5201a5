/**
 * A machine for an engine under test: a disk in memory whose power can fail, a clock that stands still until a test
 * moves it, timers that fire when it does, and a queue of tasks that runs by itself or, to look between them, by hand.
 * With `concurrency` it also has what runs beside an engine in production: a commit thread and background syncs.
 */

import { nodeEnvironment, SingleNodeEngine, type Environment, type StoreConfig } from '@htkv/engine';
import { MemoryAccount, processMemory } from '@htkv/storage/internal';
import { startThreadOnDemand } from '@htkv/engine/internal';
import {
  FaultyFileSystem,
  MemoryFileSystem,
  SeededRandom,
  type CrashOptions,
  type FileCallKind,
} from '@htkv/storage/testing';

import { LateSyncFileSystem } from './late-sync-file-system.ts';
import { SimulatedCommitThread } from './simulated-commit-thread.ts';
import { SteppedCommitRunner } from './stepped-commit-runner.ts';

/** Far more than any workload of a test needs. */
const TURNS_MAX = 1_000;
/** Far more than any call needs, together with all background work beside it. */
const RUN_TURNS_MAX = 50_000;
/** The default would make each opening costly. */
const MEMORY_BUDGET = 16 * 2 ** 20;

/** The directory of the store on every simulated machine. */
export const DIRECTORY = '/data/store';

export interface MachineOptions {
  readonly disk?: MemoryFileSystem;
  /** Milliseconds since the epoch. */
  readonly now?: number;
  /** Whether `soon` waits for {@link SimulatedMachine.turn}; otherwise the event loop runs it. */
  readonly isManual?: boolean;
  /**
   * Gives the machine a thread that writes commit groups out: says whether its job has come to its end each
   * time that it is asked for. Without it, everything is done inline.
   */
  readonly hasLanded?: () => boolean;
  /**
   * Gives the machine the real work of the commit thread and background syncs, and decides when they make progress: in
   * each {@link SimulatedMachine.turn}, and between the engine's own writes and syncs.
   */
  readonly concurrency?: SeededRandom;
  /** Makes its engines start their threads as a store of `open` does, with or without four other threads in the process. */
  readonly onDemand?: OnDemand | undefined;
  readonly storeLimits?: Environment['storeLimits'];
  /** The share of requests for more pages that the process has no memory for. */
  readonly refusedMemory?: number | undefined;
  /** Sees every call to the disk before it is made. */
  readonly onCall?: (kind: FileCallKind, path: string) => void;
}

export type OnDemand = 'alone' | 'beside many threads';

interface Timer {
  readonly due: number;
  readonly task: () => void;
  /** Whether the process waits for it before it ends. */
  readonly keepsAlive: boolean;
}

export class SimulatedMachine {
  readonly disk: MemoryFileSystem;
  /** The disk as the engine sees it: plan faults here. */
  readonly faults: FaultyFileSystem;
  readonly environment: Environment;
  /** The messages of the process warnings. */
  readonly warnings: string[] = [];
  /** Milliseconds since the epoch. Setting it moves the clock of the system only; see {@link advance}. */
  now: number;
  /** How far each sync that blocks the engine's thread moves the monotonic clock. */
  syncMs = 0;
  /** The thread of the engine that was opened last, once it has one. */
  runner: SteppedCommitRunner | undefined;
  /** With `concurrency`: the commit thread of the engine that was opened last, once it has one, and the syncs. */
  thread: SimulatedCommitThread | undefined;
  readonly syncs: LateSyncFileSystem | undefined;
  readonly #concurrency: SeededRandom | undefined;
  readonly #isManual: boolean;
  readonly #refusedMemory: number | undefined;
  readonly #onDemand: OnDemand | undefined;
  readonly #hasLanded: (() => boolean) | undefined;
  readonly #timers = new Set<Timer>();
  #elapsed = 0;
  #tasks: (() => void)[] = [];

  constructor(options: MachineOptions = {}) {
    this.disk = options.disk ?? new MemoryFileSystem();
    const { concurrency, onCall, storeLimits } = options;
    this.#concurrency = concurrency;
    this.#refusedMemory = options.refusedMemory;
    this.faults = new FaultyFileSystem(this.disk, {
      onCall: (kind, path) => {
        const isReading = kind === 'open' || kind === 'read';
        while (!isReading && concurrency?.chance(0.2) === true) this.thread?.step();
        if (kind === 'sync' && this.isBlocked) this.#elapsed += this.syncMs;
        onCall?.(kind, path);
      },
    });
    this.syncs = concurrency && new LateSyncFileSystem(this.faults, concurrency, () => this.#elapsed);
    this.now = options.now ?? 1_700_000_000_000;
    this.#isManual = options.isManual ?? false;
    this.#hasLanded = options.hasLanded;
    this.#onDemand = options.onDemand;
    const random = new SeededRandom(concurrency?.word() ?? 'simulated machine');
    this.environment = {
      fileSystem: this.syncs ?? this.faults,
      storeLimits,
      memory:
        options.refusedMemory === undefined
          ? undefined
          : shortAccount(options.refusedMemory, random.fork('memory')),
      warn: (message) => void this.warnings.push(message),
      systemTime: () => this.now,
      monotonicTime: () => this.#elapsed,
      startCommitThread: this.#threadStart(),
      hasManyThreads: () => options.onDemand === 'beside many threads',
      randomBytes: (count) => random.bytes(count),
      soon: (task) => {
        if (this.#isManual) this.#tasks.push(task);
        else setImmediate(task);
      },
      afterMicrotasks: nodeEnvironment().afterMicrotasks!,
      later: (delayMs, task) => this.#addTimer(delayMs, task, true),
      whenever: (delayMs, task) => this.#addTimer(delayMs, task, false),
    };
  }

  open(config: StoreConfig = {}): SingleNodeEngine {
    // Syncs take no time here, so no lone write would reach the thread that the test has asked for.
    const inlineSync = this.environment.startCommitThread === undefined || this.#onDemand !== undefined;
    const engine = SingleNodeEngine.openSync(
      { dataDir: DIRECTORY, memoryBudget: MEMORY_BUDGET, inlineSync, ...config },
      this.environment,
    );
    if (this.#onDemand !== undefined) startThreadOnDemand(engine);
    return engine;
  }

  /** Lets time pass, timers included. */
  advance(milliseconds: number): void {
    this.#block(milliseconds);
    let fired = 0;
    for (const timer of this.#timers) {
      if (timer.due > this.#elapsed) continue;
      // No timeout of a test ends a synchronous loop.
      if ((fired += 1) > RUN_TURNS_MAX) throw new Error('expected timers to stop starting each other');
      this.#timers.delete(timer);
      timer.task();
    }
  }

  /** Lets time pass in which the program computes: other threads run, its event loop does not. */
  compute(milliseconds: number): void {
    for (let passed = 0; passed < milliseconds; passed += 1) {
      this.#block(1);
      this.thread?.step();
    }
  }

  /** Runs until `promise` has settled, and lets time pass whenever nothing else is to do. Throws if it hangs. */
  async runUntil<Result>(promise: Promise<Result>): Promise<Result> {
    const waiting = { isOver: false };
    const end = (): void => void (waiting.isOver = true);
    promise.then(end, end);
    await this.#run(() => waiting.isOver, Infinity);
    return promise;
  }

  /** Runs everything that becomes due within so many milliseconds. */
  async runFor(milliseconds: number): Promise<void> {
    const end = this.#elapsed + milliseconds;
    await this.#run(() => this.#elapsed >= end || this.#dueAt > end, end);
    this.advance(Math.max(0, end - this.#elapsed));
  }

  /** For `onCall`: whether the engine's own thread makes the call, or waits for it. */
  get isBlocked(): boolean {
    return this.thread?.isRunningBeside !== true && this.syncs?.isStepping !== true;
  }

  /** Timers that wait. A process could not end before they have fired. */
  get timers(): number {
    return [...this.#timers].filter(({ keepsAlive }) => keepsAlive).length;
  }

  /** Tasks that wait for {@link turn}. */
  get tasks(): number {
    return this.#tasks.length;
  }

  /** Removes the waiting tasks, for a test that runs them itself. */
  takeTasks(): (() => void)[] {
    return this.#tasks.splice(0);
  }

  /**
   * Runs the waiting tasks, applies the result of a finished commit job, and then runs the continuations of
   * the promises that these settled.
   */
  async turn(): Promise<void> {
    for (const task of this.takeTasks()) task();
    this.runner?.step();
    const random = this.#concurrency;
    if (random !== undefined) {
      while (random.chance(0.7)) this.thread?.step();
      while (random.chance(0.6)) this.syncs?.step();
      if (random.chance(0.7)) this.thread?.deliver();
    }
    await continuations();
  }

  /** Turns until nothing is under way any more. */
  async settle(): Promise<void> {
    for (let turns = 0; turns < TURNS_MAX; turns += 1) {
      this.runner?.land();
      await this.turn();
      if (this.#tasks.length === 0 && this.runner?.isRunning !== true && this.#backgroundDueAt === Infinity)
        return;
    }
    throw new Error(`expected the engine to come to rest within ${TURNS_MAX} turns`);
  }

  /** How many calls of a kind `step` makes. */
  callsDuring(kind: FileCallKind, step: () => void): number {
    const before = this.calls(kind);
    step();
    return this.calls(kind) - before;
  }

  /** How many calls of a kind were made so far. */
  calls(kind: FileCallKind): number {
    return this.faults.log.filter((call) => call.kind === kind).length;
  }

  /** The machine after the power failed now: of what was not synced nothing survives, unless told otherwise. */
  afterPowerLoss(options: Partial<CrashOptions> = {}): SimulatedMachine {
    const random = new SeededRandom('power loss');
    return this.#successor(this.disk.crashed({ random, keep: 'none', ...options }));
  }

  /** The machine after the process was killed now. */
  afterKill(): SimulatedMachine {
    return this.#successor(this.disk.killed());
  }

  get #backgroundDueAt(): number {
    return Math.min(this.thread?.dueAt ?? Infinity, this.syncs?.dueAt ?? Infinity);
  }

  /** When anything can next happen. */
  get #dueAt(): number {
    if (this.#tasks.length > 0) return this.#elapsed;
    return Math.min(this.#backgroundDueAt, ...[...this.#timers].map(({ due }) => due));
  }

  async #run(isOver: () => boolean, end: number): Promise<void> {
    for (let turns = 0; turns < RUN_TURNS_MAX; turns += 1) {
      await this.turn();
      if (isOver()) return;
      // Long series of turns take time, or a task that yields until a stall is over would never end.
      const dueAt = Math.min(end, Math.max(this.#dueAt, this.#elapsed + (turns >> 9)));
      if (dueAt === Infinity) throw new Error('expected a promise to settle, but nothing is left to run');
      this.advance(Math.max(0, dueAt - this.#elapsed));
    }
    throw new Error(`expected the engine to come to an end within ${RUN_TURNS_MAX} turns`);
  }

  #block(milliseconds: number): void {
    this.now += milliseconds;
    this.#elapsed += milliseconds;
  }

  #threadStart(): Environment['startCommitThread'] {
    const [random, hasLanded] = [this.#concurrency, this.#hasLanded];
    if (random !== undefined) {
      const time = { now: () => this.#elapsed, block: (milliseconds: number) => this.#block(milliseconds) };
      const machine = { fileSystem: this.faults, random, time };
      return (memory, onDone) => (this.thread = new SimulatedCommitThread(memory, onDone, machine));
    }
    if (hasLanded === undefined) return undefined;
    return (memory, onDone) => (this.runner = new SteppedCommitRunner(memory, onDone, hasLanded));
  }

  #addTimer(delayMs: number, task: () => void, keepsAlive: boolean): () => void {
    const timer = { due: this.#elapsed + delayMs, task, keepsAlive };
    this.#timers.add(timer);
    return () => void this.#timers.delete(timer);
  }

  #successor(disk: MemoryFileSystem): SimulatedMachine {
    return new SimulatedMachine({
      disk,
      now: this.now,
      isManual: this.#isManual,
      onDemand: this.#onDemand,
      storeLimits: this.environment.storeLimits,
      refusedMemory: this.#refusedMemory,
      ...(this.#concurrency === undefined ? {} : { concurrency: this.#concurrency }),
      ...(this.#hasLanded === undefined ? {} : { hasLanded: this.#hasLanded }),
    });
  }
}

/** An account that has room for pages only at times, and always for keys, so it gives no warning. */
function shortAccount(refusedShare: number, random: SeededRandom): MemoryAccount {
  const account = new MemoryAccount({ ...processMemory.meter, fatalLimit: () => undefined });
  account.hasRoomFor = (purpose) => purpose !== 'budget' || !random.chance(refusedShare);
  return account;
}

/** Resolves when the continuations of everything settled so far have run. */
export function continuations(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
