/**
 * A store at one moment, as often as it is wanted: its memory and its files are copied, and any number of threads
 * join the copy, each an object of its own over the same memory.
 */
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';

import type { StoreIdentity } from '../../src/base/store-identity.ts';
import { CommitJobCell } from '../../src/commit/commit-job.ts';
import type { CommitMemory, CommitRunner } from '../../src/commit/commit-runner.ts';
import type { FileSystem } from '../../src/fs/file-system.ts';
import { type StoreMemory } from '../../src/index/store-memory.ts';
import { scanDirectory } from '../../src/segment/directory-scan.ts';
import { scanManifests } from '../../src/segment/manifest-files.ts';
import { LogStore, type OpenedStore } from '../../src/store/log-store.ts';
import { storeContext, type StoreContext } from '../../src/store/store-context.ts';
import type { ThreadSurroundings } from '../../src/store/store-options.ts';
import { arrayOver } from '../../src/threads/allocate.ts';
import { controlMemoryOf, THREAD_SLOTS } from '../../src/threads/shared-memory.ts';
import { ThreadSlots } from '../../src/threads/thread-slots.ts';
import { SteppedCommitRunner } from '../commit/stepped-commit-runner.ts';
import { DIRECTORY, openTrialStore, TRIAL_COMPACTION, type TrialOptions } from '../trial-store.ts';

/** For each of the two indexes. */
const INDEX_BYTES = 2 ** 20;

/** A thread that has joined. */
export interface Joined {
  readonly store: LogStore;
  readonly slot: number;
  readonly runner: () => SteppedCommitRunner | undefined;
}

/** Options that a thread overrides. */
export interface JoinOptions {
  readonly fileSystem?: FileSystem;
  readonly build?: <Result>(make: () => Result) => Result;
}

/** One store in the middle of its life, and the threads that have it open. */
export class SharedStore {
  readonly disk: MemoryFileSystem;
  readonly memory: StoreMemory;
  readonly cell: CommitJobCell;
  readonly #identity: StoreIdentity;
  readonly #slots: ThreadSlots;
  #joined = 0;

  constructor(disk: MemoryFileSystem, memory: StoreMemory, identity: StoreIdentity) {
    this.disk = disk;
    this.memory = memory;
    this.#identity = identity;
    const shared = controlMemoryOf(memory, identity.pageLog2);
    this.#slots = new ThreadSlots(shared.threadSlots);
    this.cell = new CommitJobCell(shared);
  }

  /** The memory, piece by piece. */
  get buffers(): readonly ArrayBufferLike[] {
    return buffersOf(this.memory);
  }

  join(options: JoinOptions = {}): Joined {
    const { fileSystem = this.disk, build = (make) => make() } = options;
    this.#joined += 1;
    const random = new SeededRandom(`thread ${this.#joined}`);
    const surroundings = { fileSystem, now: () => 0, randomBytes: (count: number) => random.bytes(count) };
    const slot = this.#slots.claim();
    let runner: SteppedCommitRunner | undefined;
    const startCommitRunner = (onDone: () => void): CommitRunner => {
      const shared: CommitMemory = {
        ...this.memory,
        pageLog2: this.#identity.pageLog2,
        directory: DIRECTORY,
        store: this.#identity.name,
      };
      return (runner = new SteppedCommitRunner(fileSystem, shared, onDone));
    };
    const store = build(
      () =>
        new LogStore({
          context: this.#contextOf(slot, surroundings),
          leave: () => this.#slots.free(slot),
          report: {
            clean: true,
            segments: 0,
            bytes: 0,
            groups: 0,
            records: 0,
            tornBytes: 0,
            rewrittenGroups: 0,
            orphans: 0,
            milliseconds: 0,
            checkpointId: 0,
            checkpointKeys: 0,
            checkpointBytes: 0,
            checkpointRefusal: undefined,
          },
          startRunner: startCommitRunner,
        } satisfies OpenedStore),
    );
    return { store, slot, runner: () => runner };
  }

  /** The context of one more thread, without a store around it. It uses the last slot, without a claim. */
  context(): StoreContext {
    const random = new SeededRandom('parts');
    const randomBytes = (count: number): Uint8Array => random.bytes(count);
    return this.#contextOf(THREAD_SLOTS - 1, { fileSystem: this.disk, now: () => 0, randomBytes });
  }

  #contextOf(slot: number, surroundings: ThreadSurroundings): StoreContext {
    const role = { isAttached: true, isReadOnly: false, canCommitInBackground: true };
    return storeContext({ ...role, ...surroundings, identity: this.#identity, memory: this.memory, slot });
  }

  /** The thread of a slot has died. */
  bury(slot: number): void {
    this.#slots.bury(slot, this.#slots.claimOf(slot));
  }
}

/** Copies of one store for as long as `use` runs; each call of what it is given makes the one before useless. */
export class SharedStoreTemplate {
  readonly #disk: MemoryFileSystem;
  readonly #buffers: readonly ArrayBufferLike[];
  readonly #copies: readonly ArrayBuffer[];
  readonly #identity: StoreIdentity;

  /** `prepare` brings the store to its moment, and may hand back another one, opened from the same options. */
  constructor(
    options: Omit<TrialOptions, 'fileSystem' | 'allocate'>,
    prepare: (store: LogStore, reopen: () => LogStore) => void,
  ) {
    const disk = new MemoryFileSystem();
    const allocate = (bytes: number): ArrayBuffer => new ArrayBuffer(bytes);
    let buffers: readonly ArrayBufferLike[] = [];
    const open = (): LogStore => {
      const store = openTrialStore({ ...options, fileSystem: disk, allocate });
      const { indexBytesMax, orderedBytesMax } = store.context.growth!;
      // The memory gets its final size, as when a store is shared.
      const { memory, ring, index } = store.context;
      ring.source!.finish();
      memory.indexTables = index.table.share(allocate, Math.min(indexBytesMax, INDEX_BYTES));
      memory.ordered = arrayOver(index.ordered.share(allocate, Math.min(orderedBytesMax, INDEX_BYTES)));
      buffers = buffersOf(memory);
      return store;
    };
    prepare(open(), open);
    const { manifest } = scanManifests(disk, DIRECTORY, scanDirectory(disk, DIRECTORY)!.manifests);
    this.#identity = {
      name: 'trial',
      directory: DIRECTORY,
      storeId: manifest!.identity.storeId,
      keyHashSeed: manifest!.keyHashSeed,
      pageLog2: manifest!.pageLog2,
      maxSegmentSize: options.maxSegmentSize ?? 4096,
      indexLoadFactor: options.indexLoadFactor ?? 0.7,
      compaction: options.compaction ?? TRIAL_COMPACTION,
      sparseIndexEvery: 8,
      bloomFalsePositiveRate: 0.01,
      recordsSealedAtOnce: options.recordsSealedAtOnce ?? Infinity,
      indexMemoryBudget: options.indexMemoryBudget,
      ballastBytes: options.ballastBytes ?? 0,
    };
    this.#disk = disk.killed();
    this.#buffers = buffers;
    this.#copies = buffers.map((buffer) => new ArrayBuffer(buffer.byteLength));
  }

  /** The store at its moment. Uses the memory of the copy before. */
  copy(): SharedStore {
    for (const [index, buffer] of this.#buffers.entries()) {
      new Uint8Array(this.#copies[index]!).set(new Uint8Array(buffer));
    }
    const [ring, cacheCells, pageTable, words, first, second, ordered, control] = this.#copies;
    const memory = {
      ring: ring!,
      cacheCells: cacheCells!,
      pageTable: arrayOver(pageTable!),
      index: arrayOver(words!),
      indexTables: { first: first!, second: second! },
      ordered: arrayOver(ordered!),
      control: control!,
    };
    return new SharedStore(this.#disk.killed(), memory, this.#identity);
  }
}

function buffersOf(memory: StoreMemory): ArrayBufferLike[] {
  const { ring, cacheCells, pageTable, index, ordered, control } = memory;
  const { first, second } = memory.indexTables;
  return [ring, cacheCells, pageTable.buffer, index.buffer, first, second, ordered.buffer, control];
}
