/**
 * One store over many processes: the machine and the engine of the present one, and the ledger of all. A crash is
 * an image of the disk, taken before some call; the process runs on to the end of its step, and the next one starts
 * from the image.
 */
import { noteCoverage } from '@htkv/development/long-run';
import type { KvSnapshot, SingleNodeEngine } from '@htkv/engine';
import { errorCode } from '@htkv/state';
import { MemoryFileSystem, type FileCallKind, type SeededRandom } from '@htkv/storage/testing';

import { continuations, SimulatedMachine } from '../simulated-machine.ts';
import { missingAfterRemovals } from './files-in-use.ts';
import { Ledger, type Acknowledged, type Write } from './ledger.ts';
import type { Profile } from './profile.ts';

/** Keys of the ledger that begin with this are system keys; it sorts after all others. */
export const SYSTEM = '~';

const CHANGING_CALLS: ReadonlySet<FileCallKind> = new Set(['create', 'write', 'truncate', 'remove']);

interface Crash {
  readonly disk: MemoryFileSystem;
  readonly isKill: boolean;
  readonly acknowledged: Acknowledged;
}

/** A snapshot, and the entries that it has to show. */
export interface KeptSnapshot {
  readonly view: KvSnapshot;
  readonly entries: readonly (readonly [string, string | undefined])[];
}

export class Life {
  readonly random: SeededRandom;
  readonly profile: Profile;
  readonly ledger: Ledger = new Ledger(() => this.machine.now);
  /** How often each thing happened that the simulation is for. */
  readonly met: Map<string, number>;
  machine: SimulatedMachine;
  engine!: SingleNodeEngine;
  snapshots: KeptSnapshot[] = [];
  /** Calls that the program has not awaited yet. */
  pending: Promise<unknown>[] = [];
  /** Steps until the first range after opening, before which the ordered index is not loaded. */
  stepsWithoutRange = 0;
  /** Whether a job of this process may have stalled for so long that writing has ended. */
  mayBePoisoned = false;
  /** Whether a snapshot or a limit may have held compaction back since the last rest. */
  wasHeldBack = false;
  /** The most that one call has written and replaced, and what the deletes and expiring entries since the last rest take. */
  largestWriteBytes = 0;
  passingBytes = 0;
  /** The first thing that went wrong where nothing could be thrown. */
  violation: string | undefined;
  /** The writes since the last flush that nothing awaits, so that only a flush can report their loss. */
  unawaited: Write[] = [];
  #callsToCrash = Infinity;
  #crash: Crash | undefined;
  #rollbacksSeen = 0;
  #flushFailures = 0;
  #serial = 0;
  /** Whether the last call that changed the disk removed a file. */
  #hasRemoved = false;

  constructor(random: SeededRandom, profile: Profile, met: Map<string, number>) {
    this.random = random;
    this.met = met;
    this.profile = profile;
    this.machine = this.#newMachine(new MemoryFileSystem(512, profile.system), 1_700_000_000_000);
  }

  get hasCrashed(): boolean {
    return this.#crash !== undefined;
  }

  /** A number that was never returned before. */
  next(): number {
    this.#serial += 1;
    return this.#serial;
  }

  count(what: string, times = 1): void {
    this.met.set(what, (this.met.get(what) ?? 0) + times);
  }

  read(key: string, engine: SingleNodeEngine = this.engine): string | undefined {
    return key.startsWith(SYSTEM) ? engine.system('simulated').getString(key) : engine.getString(key);
  }

  /** Crashes before the `calls`-th call to the disk from now, reads not counted; with 0, now. */
  crashIn(calls: number): void {
    this.#callsToCrash = calls;
    if (calls === 0) this.#takeImage();
  }

  /** Opens the store, after a crash as often as the next one interrupts that, and finds out what has survived. */
  async open(): Promise<void> {
    let floor = this.ledger.lastId;
    for (let crashes = 0; crashes === 0 || this.hasCrashed; crashes += 1) {
      if (this.#crash !== undefined) floor = Math.min(floor, this.#reboot(this.#crash));
      // Soon enough to meet recovery, the first write, or the first commit.
      if (this.random.chance(0.5 ** (1 + crashes / 2))) this.crashIn(this.random.between(1, 14));
      if (crashes > 0) this.count('crashes while opening');
      this.engine = this.#openWriter();
    }
    const lost = this.ledger.rewindTo((key) => this.read(key), floor, this.profile.hasSmallDevice);
    this.count('writes lost in crashes', lost.length);
    // What was recovered is durable once the store is open.
    this.ledger.acknowledge(this.ledger.lastId, 'disk');
    this.stepsWithoutRange = this.random.pick([0, 0, 3, 12]);
    this.#rollbacksSeen = 0;
    this.unawaited = [];
    await continuations();
  }

  /** Closes the store. If that cannot make everything durable, the process ends as by a kill. */
  async close(): Promise<void> {
    this.#countWork();
    const isPoisoned = this.engine.stats().readOnlyReason === 'poisoned';
    const closed = await this.attempt(() => this.machine.runUntil(this.engine.close()));
    this.snapshots = [];
    // Gives a stalled thread the time to wake up, and write what it must not.
    await this.machine.runFor(this.random.pick([0, 200_000]));
    if (this.hasCrashed) return;
    if (closed && !isPoisoned && !this.mayBePoisoned) this.ledger.acknowledge(this.ledger.lastId, 'disk');
    else this.#takeImage(true);
  }

  /** Ends the present process for good, and frees its memory. */
  discard(): void {
    const { machine } = this;
    this.#callsToCrash = Infinity;
    machine.thread?.die();
    machine.faults.plan({ at: 1, isSticky: true });
    try {
      this.engine.closeSync();
    } catch {
      // Its disk is gone.
    }
  }

  /** Runs a call that may be refused at a limit that this life can reach; returns whether it succeeded. */
  async attempt(call: () => unknown): Promise<boolean> {
    try {
      await call();
      return true;
    } catch (error) {
      this.expectRefusal(error);
      return false;
    }
  }

  /** Throws `error` unless it is of a limit that this life can reach. */
  expectRefusal(error: unknown): void {
    const code = errorCode(error) ?? '';
    const isExpected =
      (code === 'STORAGE_NO_SPACE' && this.profile.hasSmallDevice) ||
      (code === 'STORAGE_FULL' &&
        (this.profile.storeLimits?.indexBytesMax !== undefined || this.profile.fillsSegments)) ||
      (['ENGINE_POISONED', 'ENGINE_COMMIT_UNKNOWN'].includes(code) && this.mayBePoisoned) ||
      (code === 'ENGINE_COMMIT_UNKNOWN' && this.profile.hasSmallDevice);
    if (!isExpected) throw error;
    this.wasHeldBack = true;
    this.count(code);
  }

  /** Leaves a call running, which acknowledges `write` at `level` if it resolves. */
  track(call: Promise<unknown>, level: 'os' | 'disk', write?: Write): void {
    const { machine } = this;
    const id = write?.id ?? this.ledger.lastId;
    const acknowledge = (): void => {
      if (machine !== this.machine) return;
      if (write?.isLost === true) this.violation ??= `write ${id} was acknowledged after it was lost`;
      this.ledger.acknowledge(id, level);
    };
    this.leaveRunning(call.then(acknowledge));
  }

  /** Leaves a call running, which has to settle some time, and may only be refused at a limit or by closing. */
  leaveRunning(call: Promise<unknown>): void {
    const { machine } = this;
    const settled = call.catch((error: unknown) => {
      if (machine === this.machine && errorCode(error) !== 'ENGINE_CLOSED') this.expectRefusal(error);
    });
    this.pending.push(settled.catch((error: unknown) => (this.violation ??= String(error))));
  }

  /** Leaves a flush running. It has to reject if a write in {@link unawaited} is lost, unless another flush has reported that. */
  flush(): void {
    // A flush acknowledges no write that was rolled back before it began.
    if (!this.hasCrashed) this.#followKnownRollbacks();
    const { machine } = this;
    const covered = this.unawaited.splice(0);
    const failuresBefore = this.#flushFailures;
    const onResolved = (): void => {
      const lost = covered.find(({ isLost }) => isLost);
      if (lost !== undefined && machine === this.machine && failuresBefore === this.#flushFailures)
        this.violation ??= `a flush resolved after write ${lost.id}, which nothing awaits, was lost`;
    };
    const onRejected = (): void => {
      this.#flushFailures += 1;
      this.unawaited = [];
    };
    const flushed = this.engine.flush();
    this.track(flushed, 'disk');
    flushed.then(onResolved, onRejected);
  }

  /** Follows the store if a full device has rolled writes back. */
  followRollbacks(): void {
    // Takes the writer lock, which applies the result of a job that has ended.
    this.engine.latestVersion();
    this.#followKnownRollbacks();
  }

  #followKnownRollbacks(): void {
    const { rollbacks } = this.engine.stats();
    if (rollbacks === this.#rollbacksSeen) return;
    this.#rollbacksSeen = rollbacks;
    this.count('rollbacks');
    this.rewind();
    // A snapshot shows no writes that were rolled back.
    for (const { view } of this.snapshots.splice(0)) view[Symbol.dispose]();
  }

  /** Counts a case that the model cannot judge. The long run prints these counts. */
  skip(what: string): void {
    this.count(`skipped ${what}`);
    noteCoverage(`skipped ${what}`, 1);
  }

  /** Follows the store after a call that may have lost writes that were not acknowledged. */
  rewind(): void {
    const lost = this.ledger.rewindTo((key) => this.read(key), this.ledger.acknowledged.os, true);
    // The deletion of a key that was absent, and still is, has written nothing that could be lost.
    const isVoid = (write: Write): boolean =>
      write.changes.every(([key, entry]) => entry === undefined && this.ledger.get(key) === undefined) &&
      write.undo.every(([, entry]) => entry === undefined);
    for (const write of lost) {
      if (isVoid(write)) this.skip('losses of deletions of absent keys');
      else write.isLost = true;
    }
  }

  #openWriter(): SingleNodeEngine {
    const { machine, profile } = this;
    try {
      return machine.open(profile.config);
    } catch (error) {
      // Recovery may need more space than the ballast gives; the operator frees some.
      if (errorCode(error) !== 'STORAGE_NO_SPACE' || machine.disk.capacity === Infinity) throw error;
      machine.disk.capacity = Infinity;
      return machine.open(profile.config);
    }
  }

  /** Starts a new process on the image of a crash; returns the id of the last write that has to be there. */
  #reboot({ disk, isKill, acknowledged }: Crash): number {
    this.count(isKill ? 'kills' : 'power failures');
    this.#countWork();
    const { now } = this.machine;
    this.discard();
    this.machine = this.#newMachine(disk, now);
    this.#crash = undefined;
    this.#hasRemoved = false;
    this.snapshots = [];
    this.pending = [];
    this.mayBePoisoned = false;
    this.ledger.acknowledged = isKill ? acknowledged : { os: acknowledged.disk, disk: acknowledged.disk };
    const floor = this.ledger.acknowledged.os;
    if (this.random.chance(0.15)) this.onImage?.(floor);
    return floor;
  }

  /** Sees some of the images before a writer opens them. */
  onImage: ((floor: number) => void) | undefined;

  #countWork(): void {
    const { thread, syncs } = this.machine;
    this.count('jobs of the commit thread', thread?.jobs ?? 0);
    this.count('waits that timed out', thread?.timeOuts ?? 0);
    this.count('syncs out of order', syncs!.overtaken);
    if (thread !== undefined) thread.jobs = thread.timeOuts = 0;
    syncs!.overtaken = 0;
  }

  #newMachine(disk: MemoryFileSystem, now: number): SimulatedMachine {
    const machine: SimulatedMachine = new SimulatedMachine({
      disk,
      now,
      isManual: true,
      concurrency: this.random.fork(this.next()),
      storeLimits: this.profile.storeLimits,
      refusedMemory: this.profile.refusedMemory,
      onDemand: this.profile.onDemand,
      onCall: (kind, path) => {
        if (machine === this.machine && machine.faults.strikes === 0) this.#beforeCall(kind, path);
      },
    });
    // Such a store gets its thread when its syncs have taken some time.
    if (this.profile.onDemand !== undefined) machine.syncMs = 3;
    return machine;
  }

  #beforeCall(kind: FileCallKind, path: string): void {
    const isChange = CHANGING_CALLS.has(kind);
    if (isChange && this.machine.disk.lockCount === 0)
      this.violation ??= `${kind} of ${path} without the lock`;
    if (!isChange && kind !== 'sync' && kind !== 'syncDirectory') return;
    if (this.#hasRemoved && kind !== 'remove')
      this.violation ??= missingAfterRemovals(this.machine, this.random);
    this.#hasRemoved = kind === 'remove';
    this.#callsToCrash -= 1;
    if (this.#callsToCrash === 0) this.#takeImage();
  }

  #takeImage(isKill = this.random.chance(0.45)): void {
    this.#callsToCrash = Infinity;
    if (this.hasCrashed) return;
    const { random, machine } = this;
    const keep = random.pick(['none', 'all', 'prefix', 'random', 'random', 'random'] as const);
    const disk = isKill ? machine.disk.killed() : machine.disk.crashed({ random, keep, damageChance: 0.05 });
    this.#crash = { disk, isKill, acknowledged: this.ledger.acknowledged };
  }
}
