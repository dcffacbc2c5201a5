/** What the workloads ask of a store. Each file beside this one does it the way that its store recommends for speed. */

/** A key or a value. A store is opened for one of the two kinds, and gets and returns only that. */
export type Data = string | Uint8Array;

export type Encoding = 'text' | 'bytes';

/**
 * What a workload does, so that a store can take its fastest way:
 *
 * - `plain`: only writes, or only reads
 * - `mostlyGets`, `getsAndPuts`: gets of popular keys, which have to see the few or the many puts before them
 * - `ranges`: ranges, which have to see the writes before them
 * - `durable`: writes that wait for the disk
 */
export type Access = 'plain' | 'mostlyGets' | 'getsAndPuts' | 'ranges' | 'durable';

export type Entry = readonly [key: Data, value: Data];

export type Visit = (key: Data, value: Data) => void;

/** A call that returns a promise is awaited before the next one. */
export interface Store {
  /** Called before each workload, off the clock. */
  prepare?(access: Access): Promise<void>;
  /** Runs `work`, which calls the store for one commit interval, and commits its writes or starts to. */
  commit(work: () => Promise<void> | undefined): Promise<void>;
  /** Resolves when every write is on disk, and its key is visible to ranges. */
  sync(): Promise<void>;

  /** The value, owned by the caller. */
  get(key: Data): Data | undefined;
  /** A buffer that starts with the value, borrowed until the next call. */
  borrow?(key: Data): Data | undefined;
  put(key: Data, value: Data): void;
  scan(from: Data, limit: number, visit: Visit): Promise<void> | undefined;
  /** Visits and deletes the first entry from `from` up to `end`, where keys are appended in ascending order. */
  takeFirst(from: string, end: string, visit: Visit): Promise<void> | undefined;

  /** Writes the entries atomically, and resolves when they are on disk. */
  writeBatch(entries: readonly Entry[]): Promise<unknown>;
  /** Starts a durable write for each entry. A store without group commit leaves this out, and gets one batch. */
  writeEach?(entries: readonly Entry[]): Promise<unknown>;

  close(): Promise<void>;
}

/** What a table sets. Peers ignore the options of our engine. */
export interface EngineOptions {
  /** The process has a memory limit of a third of the data. Our engine finds that out by itself. */
  readonly isMemoryLimited?: boolean;
  readonly historyMs?: number;
  readonly memoryBudget?: number;
}

export type OpenStore = (directory: string, encoding: Encoding, options?: EngineOptions) => Promise<Store>;

/** Peers that have a cache of their own get as much as the default `memoryBudget` of this store. */
export function cacheBytes({ isMemoryLimited }: EngineOptions): number {
  return (isMemoryLimited === true ? 64 : 256) * 2 ** 20;
}
