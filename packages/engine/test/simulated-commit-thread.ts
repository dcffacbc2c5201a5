/**
 * The commit thread of a simulated machine: the real work and the real mailbox, one call to the disk at a time, at
 * moments that a seed chooses. It can stall before any call, die, and lose its message.
 *
 * A job runs to its end at once, but its writes and syncs are queued. A queued write keeps its view of the log's
 * memory, so it writes what the frame holds when it is made, as a stalled `pwrite` does.
 */
import { errorCode } from '@htkv/state';
import {
  CommitWork,
  type CommitMemory,
  type CommitRunner,
  type PerformedCommit,
} from '@htkv/storage/internal';
import type { File, FileSystem } from '@htkv/storage';
import type { SeededRandom } from '@htkv/storage/testing';

/** The time of the machine. */
export interface MachineTime {
  now(): number;
  /** Lets time pass while the event loop does not run. */
  block(milliseconds: number): void;
}

type Files = ConstructorParameters<typeof CommitWork>[1];

/** The queued calls that close a file. */
const closings = new WeakSet<() => void>();

export class SimulatedCommitThread implements CommitRunner {
  readonly #work: CommitWork;
  readonly #random: SeededRandom;
  readonly #time: MachineTime;
  readonly #onDone: () => void;
  /** The calls that the claimed job still has to make. */
  #calls: (() => void)[] = [];
  readonly #openFiles = new Set<File>();
  #performed: PerformedCommit | undefined;
  #stalledUntil = 0;
  #hasMessage = false;
  #isStepping = false;
  #isAwaited = false;
  #isClosed = false;
  /** How long it stalls in its next job, and whether the message of that job is lost. */
  nextStallMs = 0;
  losesMessage = false;
  /** Whether it stalls right after it has claimed a job; otherwise the seed chooses the moment. */
  stallsOnlyInJobs = false;
  jobs = 0;
  /** The number of waits for a job that have timed out. */
  timeOuts = 0;

  constructor(
    memory: CommitMemory,
    onDone: () => void,
    machine: { readonly fileSystem: FileSystem; readonly random: SeededRandom; readonly time: MachineTime },
  ) {
    const { fileSystem, random, time } = machine;
    const clock = { now: (): number => time.now(), pause: (): void => undefined };
    const files = queuedFiles(fileSystem, (call) => this.#calls.push(call), this.#openFiles);
    this.#work = new CommitWork(memory, files, clock, () => undefined);
    this.#work.cell.wait = (timeoutMs) => this.#runWhileBlocked(timeoutMs);
    // Like the calls to the disk, it happens when the job has come that far.
    const beginSync = this.#work.cell.beginSync.bind(this.#work.cell);
    this.#work.cell.beginSync = (chain) => void this.#calls.push(() => beginSync(chain));
    this.#random = random;
    this.#time = time;
    this.#onDone = onDone;
  }

  get isUp(): boolean {
    return this.#work.cell.hasRunner;
  }

  /** Whether it is in a step for which the engine's thread does not wait. */
  get isRunningBeside(): boolean {
    return this.#isStepping && !this.#isAwaited;
  }

  /** When it can next make progress; `Infinity` if it has nothing to do. */
  get dueAt(): number {
    if (this.#hasMessage) return 0;
    const hasWork = this.#performed !== undefined || this.#work.cell.isPosted || !this.isUp;
    return hasWork && !this.#isClosed ? this.#stalledUntil : Infinity;
  }

  begin(): void {
    // A simulation has no event loop to keep alive.
  }

  rest(): void {
    // A simulation has no event loop to keep alive.
  }

  wait(): void {
    this.#work.cell.waitOrLose();
  }

  waitForWriting(): void {
    this.#runWhileBlocked(1000, () => this.#work.cell.syncingChain !== undefined);
  }

  poll(): void {
    // As with the real thread, results are applied whenever the writer lock is taken.
  }

  /** A call that is under way is made all the same: ending a thread does not interrupt it. */
  close(): void {
    this.#isClosed = true;
    this.#calls.length = Math.min(this.#calls.length, 1);
    this.#work.cell.hasRunner = false;
    // The files of a thread end with it.
    const closeFiles = (): void => this.#openFiles.forEach((file) => file.close());
    if (this.#calls.length === 0) closeFiles();
    else this.#calls.push(closeFiles);
  }

  /** Ends at whatever call it has reached; the next step is that of a new thread. */
  die(): void {
    this.#dropCalls();
    this.#performed = undefined;
    this.#stalledUntil = 0;
    this.#work.cell.hasRunner = false;
    this.#work.cell.lose();
    this.#hasMessage = true;
  }

  /** Begins a job, makes one of its calls, or ends it. */
  step(): void {
    if (this.#isStepping || this.#time.now() < this.#stalledUntil) return;
    this.#isStepping = true;
    try {
      if (this.#isClosed) this.#calls.shift()?.();
      else if (this.#stalls()) this.#stalledUntil = this.#time.now() + this.#takeStall();
      else if (this.#performed === undefined) this.#beginJob();
      else if (this.#calls.length > 0) this.#makeCall();
      else this.#endJob(this.#performed);
    } finally {
      this.#isStepping = false;
    }
  }

  /** For the event loop: delivers the message that a job has ended. */
  deliver(): void {
    if (!this.#hasMessage) return;
    this.#hasMessage = false;
    this.#onDone();
  }

  #stalls(): boolean {
    if (this.nextStallMs === 0 || !this.#work.cell.isPosted) return false;
    return this.stallsOnlyInJobs ? this.#performed !== undefined : this.#random.chance(0.4);
  }

  #takeStall(): number {
    const stallMs = this.nextStallMs;
    this.nextStallMs = 0;
    return stallMs;
  }

  #beginJob(): void {
    if (!this.#work.begin()) return this.#dropCalls();
    this.jobs += 1;
    this.#performed = this.#work.perform();
  }

  #makeCall(): void {
    try {
      this.#calls.shift()!();
    } catch (error) {
      const errno = errorCode(error) ?? 'UNKNOWN';
      this.#performed = { outcome: errno === 'ENOSPC' ? 'noSpace' : 'writeFailed', chain: 0, errno };
      this.#dropCalls();
    }
  }

  /** The files are closed all the same, as by a `finally` or the end of a thread. */
  #dropCalls(): void {
    for (const call of this.#calls.splice(0)) if (closings.has(call)) call();
  }

  #endJob(performed: PerformedCommit): void {
    this.#performed = undefined;
    this.#work.end(performed);
    this.#hasMessage = !this.losesMessage;
    this.losesMessage = false;
  }

  /** In place of `Atomics.wait`: this thread runs while the caller's is blocked. */
  #runWhileBlocked(timeoutMs: number, isEnough = (): boolean => false): boolean {
    const deadline = this.#time.now() + timeoutMs;
    while (this.#work.cell.isPosted && !isEnough()) {
      const resumesAt = this.#isClosed ? Infinity : this.#stalledUntil;
      this.#time.block(Math.max(0, Math.min(resumesAt, deadline) - this.#time.now()));
      if (resumesAt > deadline) {
        this.timeOuts += 1;
        return false;
      }
      this.#isAwaited = true;
      this.step();
      this.#isAwaited = false;
    }
    return true;
  }
}

/** Files whose reads are made at once, and whose other calls are passed to `queue`. */
function queuedFiles(inner: FileSystem, queue: (call: () => void) => void, openFiles: Set<File>): Files {
  const unused = (): never => {
    throw new Error('expected the commit thread only to write to files that exist');
  };
  const queued = (file: File): File => ({
    path: file.path,
    size: () => file.size(),
    read: (target, offset) => file.read(target, offset),
    write: (source, offset) => {
      const bytes = source.buffer instanceof SharedArrayBuffer ? source : source.slice();
      queue(() => file.write(bytes, offset));
    },
    sync: () => queue(() => file.sync()),
    truncate: unused,
    close: () => {
      const close = (): void => void (openFiles.delete(file) && file.close());
      closings.add(close);
      queue(close);
    },
  });
  return {
    open: (path, access) => {
      const file = inner.open(path, access);
      openFiles.add(file);
      return queued(file);
    },
    syncDescriptor: (descriptor, path) => queue(() => inner.syncDescriptor!(descriptor, path)),
    syncDirectory: (path) => queue(() => inner.syncDirectory(path)),
    join: (directory, name) => inner.join(directory, name),
    list: unused,
    create: unused,
    remove: unused,
    removeSoon: unused,
  };
}
