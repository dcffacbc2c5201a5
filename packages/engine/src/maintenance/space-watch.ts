/**
 * Handles a full device: keeps a reserve file (the ballast), and when writes are refused for lack of space,
 * compacts and retries until they succeed. Every thread whose write has hit a full device does so. A store
 * that is short of segments or of cells of the index is compacted too.
 */
import type { LogStore } from '@htkv/storage';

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

export class SpaceWatch {
  readonly #store: LogStore;
  readonly #compaction: CompactionSchedule;
  readonly #tasks: BackgroundTasks;
  readonly #checking: BackgroundTask;
  readonly #recovering: BackgroundTask;
  readonly #growing: BackgroundTask;

  constructor(store: LogStore, tasks: BackgroundTasks, compaction: CompactionSchedule) {
    this.#store = store;
    this.#compaction = compaction;
    this.#tasks = tasks;
    this.#checking = tasks.add('look for space', () => this.#check());
    this.#recovering = tasks.add('making room', () => this.#recover());
    this.#growing = tasks.add('ballast', () => this.#grow());
  }

  /** Must be called by the thread that opened the store. */
  start(): void {
    this.grow();
    this.#checking.start(CHECK_MS);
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
    this.grow();
    const store = this.#store;
    if (store.withLock(() => store.compactor.isAtLimit)) this.#compaction.freeSpace();
    return CHECK_MS;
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
