/**
 * An engine that is driven onto one commit route, on a disk that records which route wrote to the log. The route is observed
 * from outside, by who makes the call, so the record does not depend on what the policy believes.
 */
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { CommitWork, type CommitMemory, type CommitRunner } from '@htkv/storage/internal';
import { SeededRandom, type FileCallKind } from '@htkv/storage/testing';

import { LateSyncFileSystem } from '../late-sync-file-system.ts';
import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

export type Route = 'caller' | 'inline' | 'thread' | 'overdue';

export interface Setting {
  readonly name: string;
  readonly route: Route;
  readonly config?: StoreConfig;
  /** Duration of a sync. Default: 2. */
  readonly syncMs?: number;
  /** Default: `running`. A thread that is `starting` comes up with its first job. */
  readonly thread?: 'running' | 'starting' | 'failed';
  /** Makes a write, and resolves when it is durable. Default: an awaited put. */
  readonly write?: (store: RoutedStore, key: string) => Promise<unknown>;
}

const TOKEN = 'first writer';

export class RoutedStore {
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  /** The route of each write to a segment. */
  readonly routes: Route[] = [];
  /** Called before each write or sync of a segment. */
  onLogCall: ((kind: FileCallKind) => void) | undefined;
  /** Called while a write waits for another thread. */
  betweenTurns: (() => void) | undefined;
  readonly #setting: Setting;
  #work: CommitWork | undefined;
  #onDone: (() => void) | undefined;
  #job: 'thread' | 'overdue' | undefined;
  #hasWorked = false;
  #clockMs = 0;

  constructor(setting: Setting) {
    this.#setting = setting;
    this.machine = new SimulatedMachine({
      isManual: true,
      onCall: (kind, path) => this.#observe(kind, path),
    });
    // No sync on its thread pool ever ends, as if the application kept the pool busy.
    const fileSystem = new LateSyncFileSystem(this.machine.faults, new SeededRandom('pool'), () => 0);
    fileSystem.lock = (path) => {
      this.#writeLock(TOKEN);
      return { ...this.machine.faults.lock(path), claim: { token: TOKEN, isLocal: false } };
    };
    this.engine = SingleNodeEngine.openSync(
      { dataDir: DIRECTORY, memoryBudget: 2 ** 22, ballastBytes: 0, ...setting.config },
      {
        ...this.machine.environment,
        fileSystem,
        monotonicTime: () => this.#clockMs,
        startCommitThread: (memory, onDone) => this.#startThread(memory, onDone),
      },
    );
  }

  /** Resolves with `'durable'`, or with the code of the error. */
  async write(key: string): Promise<string> {
    const outcome: { value?: string } = {};
    const write = this.#setting.write?.(this, key) ?? this.engine.put(key, 'value');
    write.then(
      () => (outcome.value = 'durable'),
      (error: { code: string }) => (outcome.value = error.code),
    );
    for (let turns = 0; turns < 100; turns += 1) {
      await this.machine.turn();
      if (outcome.value !== undefined) return outcome.value;
      this.betweenTurns?.();
      if (this.#runJob()) this.#onDone?.();
    }
    return 'hangs';
  }

  /** Lets time pass in which only the commit thread runs. */
  blockEventLoop(milliseconds: number): void {
    this.#runJob();
    this.#clockMs += milliseconds;
    this.#runJob();
  }

  /** Replaces `LOCK`, as a second writer does. */
  loseDirectory(): void {
    this.machine.disk.remove(`${DIRECTORY}/LOCK`);
    this.#writeLock('second writer');
  }

  #writeLock(token: string): void {
    const file = this.machine.disk.create(`${DIRECTORY}/LOCK`);
    file.write(Buffer.from(token), 0);
    file.close();
  }

  #observe(kind: FileCallKind, path: string): void {
    if (kind === 'sync') this.#clockMs += this.#setting.syncMs ?? 2;
    if (!path.includes('segment-')) return;
    if (kind === 'write') this.routes.push(this.#job ?? routeOnStack());
    this.onLogCall?.(kind);
  }

  #startThread(memory: CommitMemory, onDone: () => void): CommitRunner {
    const { thread = 'running' } = this.#setting;
    const clock = { now: (): number => this.#clockMs, pause: nothing };
    if (thread !== 'failed') this.#work = new CommitWork(memory, this.machine.faults, clock, nothing);
    this.#onDone = onDone;
    const hasWorked = (): boolean => this.#hasWorked;
    return {
      get isUp() {
        return thread === 'running' || hasWorked();
      },
      failure: thread === 'failed' ? 'threads are not permitted' : undefined,
      wait: () => void this.#runJob(),
      begin: nothing,
      rest: nothing,
      poll: nothing,
      close: () => void (this.#work = undefined),
    };
  }

  #runJob(): boolean {
    const work = this.#work;
    const job = work?.cell.isPosted === true ? 'thread' : 'overdue';
    if (work?.begin() !== true) return false;
    this.#hasWorked = true;
    this.#job = job;
    work.end(work.perform());
    this.#job = undefined;
    return true;
  }
}

function routeOnStack(): Route {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 40;
  const stack = new Error('a write to the log').stack!;
  Error.stackTraceLimit = stackTraceLimit;
  return stack.includes('commitSmall') ? 'inline' : 'caller';
}

function nothing(): void {}
