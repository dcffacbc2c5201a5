/**
 * The threads of one store, played in a single thread: each is an engine of its own over the same memory and disk, with
 * its own event loop and its own faults. The commit thread does its real work, when a test says so or a thread waits for it.
 */
import { SingleNodeEngine, type EngineHandle, type Environment, type StoreConfig } from '@htkv/engine';
import { CommitWork, joinStore, type CommitMemory, type CommitRunner } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, type FileCallKind } from '@htkv/storage/testing';

import { continuations, DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

export interface SimulatedThread {
  readonly engine: SingleNodeEngine;
  readonly machine: SimulatedMachine;
}

/** Far more than a call and its commits need. */
const TURNS_MAX = 50;

export class SimulatedThreads {
  readonly disk: MemoryFileSystem;
  /** The disk as the commit thread sees it. */
  readonly commitFaults: FaultyFileSystem;
  readonly machines: SimulatedMachine[] = [];
  #memory: CommitMemory | undefined;
  #work: CommitWork | undefined;
  readonly #messages: (() => void)[] = [];

  constructor(disk: MemoryFileSystem = new MemoryFileSystem()) {
    this.disk = disk;
    this.commitFaults = new FaultyFileSystem(disk);
  }

  /** The main thread. */
  open(config: StoreConfig, storeLimits?: Environment['storeLimits']): SimulatedThread {
    const machine = this.#newMachine();
    const startCommitThread = (memory: CommitMemory, onDone: () => void): CommitRunner =>
      this.#runner(memory, onDone);
    const engine = SingleNodeEngine.openSync(
      { dataDir: DIRECTORY, memoryBudget: 2 ** 20, ballastBytes: 0, ...config },
      { ...machine.environment, storeLimits, startCommitThread },
    );
    return { engine, machine };
  }

  /** A worker thread, as from `SingleNodeEngine.attach`. `onCall` sees its calls to the disk. */
  attach(handle: EngineHandle, onCall?: (kind: FileCallKind) => void): SimulatedThread {
    const machine = this.#newMachine(onCall);
    const { environment } = machine;
    const { fileSystem, systemTime: now, randomBytes } = environment;
    const { identity, memory } = handle.store;
    const { pageLog2, directory, name } = identity;
    const store = joinStore(
      handle.store,
      { fileSystem, now, randomBytes },
      { startRunner: (onDone) => this.#runner({ ...memory, pageLog2, directory, store: name }, onDone) },
    );
    const engine: SingleNodeEngine = Reflect.construct(SingleNodeEngine, [
      handle.config,
      handle.syncDurability,
      store,
      environment,
    ]);
    engine.parts.writes.isShared = true;
    return { engine, machine };
  }

  /** Lets the commit thread do its job, if it has one. No thread has heard of the end yet. */
  runJob(): void {
    const clock = { now: (): number => 0, pause: nothing };
    const work = (this.#work ??=
      this.#memory && new CommitWork(this.#memory, this.commitFaults, clock, nothing));
    if (work?.cell.isPosted === true && work.begin()) work.end(work.perform());
  }

  /** Runs all event loops and the commit thread until `promise` has settled. Throws if it hangs. */
  async runUntil<Result>(promise: Promise<Result>, betweenTurns?: () => void): Promise<Result> {
    const waiting = { isOver: false };
    const end = (): void => void (waiting.isOver = true);
    promise.then(end, end);
    await continuations();
    for (let turns = 0; !waiting.isOver; turns += 1) {
      if (turns === TURNS_MAX) throw new Error('expected the call to end');
      for (const machine of this.machines) await machine.turn();
      betweenTurns?.();
      this.runJob();
      for (const deliver of this.#messages) deliver();
      await continuations();
    }
    return promise;
  }

  #newMachine(onCall?: (kind: FileCallKind) => void): SimulatedMachine {
    const machine = new SimulatedMachine({ disk: this.disk, isManual: true, ...(onCall && { onCall }) });
    this.machines.push(machine);
    return machine;
  }

  #runner(memory: CommitMemory, onDone: () => void): CommitRunner {
    // A copy, since a store drops its memory when it is closed.
    this.#memory ??= { ...memory };
    this.#messages.push(onDone);
    const wait = (): void => this.runJob();
    return { isUp: true, wait, begin: nothing, rest: nothing, poll: nothing, close: nothing };
  }
}

function nothing(): void {}
