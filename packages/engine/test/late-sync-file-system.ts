/**
 * Gives a simulated disk the background syncs of a real one. Each takes effect at some moment between its call and its
 * result, and the machine decides when, and in which order.
 */
import type { AskForRoom, File, FileSystem, Lock } from '@htkv/storage';
import type { SeededRandom } from '@htkv/storage/testing';

interface LateSync {
  /** Makes the call; undefined once it is made. */
  call: (() => void) | undefined;
  failure?: unknown;
  /** Nothing happens to it before this time. */
  readonly notBefore: number;
  readonly result: PromiseWithResolvers<void>;
}

export class LateSyncFileSystem implements FileSystem {
  readonly room?: AskForRoom = (path) => this.#inner.room?.(path);
  readonly #inner: FileSystem;
  readonly #random: SeededRandom;
  readonly #now: () => number;
  readonly #running: LateSync[] = [];
  /** How long the next sync stalls, in milliseconds. */
  nextStallMs = 0;
  /** Syncs that ended before one that had begun earlier. */
  overtaken = 0;
  /** Whether a sync is taking effect. */
  isStepping = false;

  constructor(inner: FileSystem, random: SeededRandom, now: () => number) {
    this.#inner = inner;
    this.#random = random;
    this.#now = now;
  }

  /** When a sync can next make progress; `Infinity` if none is running. */
  get dueAt(): number {
    return Math.min(...this.#running.map(({ notBefore }) => notBefore));
  }

  /** Lets one of the running syncs take effect, or deliver its result. */
  step(): void {
    const ready = this.#running.filter(({ notBefore }) => notBefore <= this.#now());
    if (ready.length === 0) return;
    const sync = this.#random.pick(ready);
    if (sync.call !== undefined) return this.#makeCall(sync);
    if (sync !== this.#running[0]) this.overtaken += 1;
    this.#running.splice(this.#running.indexOf(sync), 1);
    if (sync.failure === undefined) sync.result.resolve();
    else sync.result.reject(sync.failure);
  }

  syncDirectorySoon(path: string): Promise<void> {
    return this.#begin(() => this.#inner.syncDirectory(path));
  }

  create(path: string): File {
    return this.#withLateSync(this.#inner.create(path));
  }

  open(path: string, access: 'read' | 'write'): File {
    return this.#withLateSync(this.#inner.open(path, access));
  }

  makeDirectory(path: string): void {
    this.#inner.makeDirectory(path);
  }

  list(path: string): string[] {
    return this.#inner.list(path);
  }

  remove(path: string): void {
    this.#inner.remove(path);
  }

  removeSoon(path: string): void {
    this.#inner.removeSoon(path);
  }

  syncDescriptor(descriptor: number, path: string): void {
    this.#inner.syncDescriptor!(descriptor, path);
  }

  syncDirectory(path: string): void {
    this.#inner.syncDirectory(path);
  }

  lock(path: string): Lock {
    return this.#inner.lock(path);
  }

  join(directory: string, name: string): string {
    return this.#inner.join(directory, name);
  }

  #begin(call: () => void): Promise<void> {
    const notBefore = this.#now() + this.nextStallMs + this.#random.pick([0, 0, 0, 3, 40]);
    this.nextStallMs = 0;
    const sync: LateSync = { call, notBefore, result: Promise.withResolvers<void>() };
    this.#running.push(sync);
    // A sync that takes effect at once covers none of the writes before its result.
    if (this.#random.chance(0.3)) this.#makeCall(sync);
    return sync.result.promise;
  }

  #makeCall(sync: LateSync): void {
    const { call } = sync;
    sync.call = undefined;
    this.isStepping = true;
    try {
      call?.();
    } catch (error) {
      sync.failure = error;
    }
    this.isStepping = false;
  }

  /** As a real file, it stays open until its last sync is made. */
  #withLateSync(file: File): File {
    const close = file.close.bind(file);
    let users = 1;
    let isClosed = false;
    const release = (): void => {
      users -= 1;
      if (users === 0) close();
    };
    file.close = () => {
      if (!isClosed) release();
      isClosed = true;
    };
    file.syncSoon = () => {
      users += 1;
      return this.#begin(() => {
        try {
          file.sync();
        } finally {
          release();
        }
      });
    };
    return file;
  }
}
