/**
 * Handles a full device: keeps a reserve file (the ballast), and when writes are refused for lack of space,
 * compacts and retries until they succeed. Every thread whose write has hit a full device does so. A store
 * that is short of space, of segments or of cells of the index is compacted too.
 */
import { recheckSpace, shortageOf, type LogStore } from '@htkv/storage/internal';

import type { Environment } from '../base/environment.ts';
import type { BackgroundTask, BackgroundTasks, Rest } from './background-tasks.ts';
import type { CompactionSchedule } from './compaction-schedule.ts';

/**
 * How often the thread that opened the store checks the ballast, and whether another thread has hit a full
 * device.
 */
const CHECK_MS = 5_000;
/** How often free space is checked for while there is none and compaction can free nothing. */
const RECOVER_MS = 1_000;
/** Time between two slices of a growing ballast: commits wait for its sync, too. */
const GROW_MS = 100;
/** How long after a write the free space is compared with the garbage. */
const SHORTAGE_MS = 250;
/** On a device that is short of space, a pass runs once the new garbage is this share of the free space. */
const GAIN_SHARE = 1 / 8;

export class SpaceWatch {
  readonly #store: LogStore;
  readonly #compaction: CompactionSchedule;
  readonly #tasks: BackgroundTasks;
  readonly #checking: BackgroundTask;
  readonly #recovering: BackgroundTask;
  readonly #growing: BackgroundTask;
  readonly #relieving: BackgroundTask;
  readonly #environment: Environment;
  /** A shortage counts for a while after it was seen, so that a series of deletes is freed whole. */
  #shortUntil = Number.NEGATIVE_INFINITY;
  /** The garbage that the last pass for a shortage could not free. That of values is unknown before the first. */
  #garbageLeft = Number.NEGATIVE_INFINITY;

  constructor(
    store: LogStore,
    environment: Environment,
    tasks: BackgroundTasks,
    compaction: CompactionSchedule,
  ) {
    this.#store = store;
    this.#compaction = compaction;
    this.#tasks = tasks;
    this.#checking = tasks.add('look for space', () => this.#check());
    this.#recovering = tasks.add('freeing space', () => this.#recover());
    this.#growing = tasks.add('ballast', () => this.#grow());
    this.#relieving = tasks.add('compaction', () => this.#relieve());
    this.#environment = environment;
  }

  /** Must be called by the thread that opened the store. */
  start(): void {
    this.grow();
    this.afterWrites();
    this.#checking.start(CHECK_MS);
  }

  afterWrites(): void {
    if (this.#compaction.isTimely) this.#relieving.start(SHORTAGE_MS);
  }

  /** Grows the ballast to the size that the log calls for. */
  grow(): void {
    this.#growing.start(GROW_MS);
  }

  /** Must be called after a failed write or commit. */
  afterFailure(): void {
    if (this.#store.space.isOut) this.#recovering.start(0);
  }

  #check(): Rest {
    this.afterFailure();
    // Other programs fill the device too.
    this.afterWrites();
    this.grow();
    const store = this.#store;
    if (this.#tasks.canWrite) store.withLock(() => recheckSpace(store));
    store.withLock(() => store.compactor.reclaim?.startAtRest());
    if (store.withLock(() => store.compactor.isAtLimit)) this.#compaction.freeSpace();
    return CHECK_MS;
  }

  /** Frees space before a write is refused. */
  #relieve(): Rest | Promise<Rest> {
    const store = this.#store;
    if (!this.#tasks.canWrite || store.space.isOut) return undefined;
    const { isShort, spareBytes, garbageBytes } = store.withLock(() => shortageOf(store.space));
    const now = this.#environment.monotonicTime();
    if (isShort) this.#shortUntil = now + CHECK_MS;
    this.#garbageLeft = Math.min(this.#garbageLeft, garbageBytes);
    if (now > this.#shortUntil || garbageBytes - this.#garbageLeft <= GAIN_SHARE * spareBytes)
      return undefined;
    if (!store.withLock(() => store.compactor.canFree)) return undefined;
    return this.#compaction.runNow().then(({ bytesReclaimed }) => {
      this.#garbageLeft = Math.max(0, garbageBytes - bytesReclaimed);
      return SHORTAGE_MS;
    });
  }

  /** Frees space until writes are accepted again. */
  async #recover(): Promise<Rest> {
    const { space, compactor } = this.#store;
    if (!this.#tasks.canWrite || !space.isOut) return undefined;
    // Compact first: the write that hit the full device may need more space than the ballast leaves free.
    if (this.#store.withLock(() => compactor.canFree))
      await space.whileCompacting(() => this.#compaction.runNow());
    const found = this.#store.withLock(() => space.regain());
    if (found === 'whole') return undefined;
    return found === 'more' ? 0 : RECOVER_MS;
  }

  #grow(): Rest | Promise<Rest> {
    const store = this.#store;
    if (!this.#tasks.canWrite || store.space.isOut) return undefined;
    // The ballast's sync would delay the syncs of the pass that a caller waits for.
    if (this.#compaction.isAwaited) return GROW_MS;
    const restOf = (hasMore: boolean): Rest => (hasMore ? GROW_MS : undefined);
    const growth = store.withLock(() =>
      store.space.growSoon((step) => !store.hasEnded && store.withLock(step)),
    );
    return typeof growth === 'boolean' ? restOf(growth) : growth.then(restOf);
  }
}
