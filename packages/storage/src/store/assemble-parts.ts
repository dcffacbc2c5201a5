/**
 * Creates the parts of a store for one thread from the shared memory, and connects them. Reads nothing of the
 * log.
 */
import { ControlMemory } from '../threads/shared-memory.ts';
import { Field } from '../threads/store-fields.ts';
import { LogSignal } from '../threads/log-signal.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { coldKeysOf } from '../index/cold/cold-keys.ts';
import { ExpiryChanges } from '../index/expiry/expiry-changes.ts';
import { ExpirySearch } from '../index/expiry/expiry-search.ts';
import { DirectLookup } from '../index/hash/direct-lookup.ts';
import { HashIndex } from '../index/hash/hash-index.ts';
import { KeyCounts } from '../index/expiry/key-counts.ts';
import { KeyIndex } from '../index/key-index.ts';
import { OrderedIndex } from '../index/ordered/ordered-index.ts';
import { OrderFiles } from '../recovery/order-files.ts';
import { LookupKey } from '../index/hash/lookup-key.ts';
import { CommitJobCell } from '../commit/commit-job.ts';
import { LogReader } from '../index/reader/log-reader.ts';
import { ReadCache } from '../index/reader/read-cache.ts';
import { LogWalk } from '../index/walk/log-walk.ts';
import { PageRing } from '../segment/page-ring.ts';
import { Catalog } from '../segment/catalog.ts';
import { capacityLog2Max, indexMemory } from '../index/hash/index-memory.ts';
import { readCacheOf, tablesOf, type MemoryGrowth, type StoreMemory } from '../index/store-memory.ts';
import { wholeArray } from '../threads/shared-arrays.ts';
import { EntryCollector } from '../read/entry-collector.ts';
import { SegmentTable } from '../segment/segment-table.ts';
import { Poison } from '../threads/poison.ts';
import { BatchSeqlock } from '../threads/batch-seqlock.ts';
import { SharedClock } from '../threads/shared-clock.ts';
import { SnapshotPins } from '../threads/snapshot-pins.ts';
import { ThreadSlots } from '../threads/thread-slots.ts';
import { StoreSpace } from '../space/store-space.ts';
import type { StoreIdentity } from '../store-options.ts';
import type { AssembledParts } from '../store-parts.ts';
import { ValueFiles } from '../segment/value-files.ts';

/** What the thread provides. */
export interface ThreadSurroundings {
  readonly fileSystem: FileSystem;
  /**
   * Milliseconds since the epoch; for creation dates, and to limit how often a full device is asked for
   * space.
   */
  readonly now: () => number;
  readonly randomBytes: (count: number) => Uint8Array;
}

/**
 * `generations` are those of the manifest files that this thread has found in the directory. `growth` is only
 * given in the thread that opens the store, before it is shared.
 */
export function assembleParts(
  identity: StoreIdentity,
  memory: StoreMemory,
  surroundings: ThreadSurroundings,
  generations: readonly number[],
  growth: (MemoryGrowth & { readonly readOnly?: boolean }) | undefined,
): AssembledParts {
  const { fileSystem, randomBytes, now } = surroundings;
  const { directory, storeId, keyHashSeed, pageLog2 } = identity;
  const control = new ControlMemory(memory.control, memory.ring.byteLength / 2 ** pageLog2);
  const segments = new SegmentTable(fileSystem, directory, control);
  const ring = new PageRing(memory.ring, wholeArray(memory.pageTable), pageLog2, control);
  ring.isShared = growth === undefined;
  const lookup = new LookupKey(keyHashSeed);
  const cache = new ReadCache(readCacheOf(memory));
  const reader = new LogReader(segments, ring, lookup, cache);
  const cold = coldKeysOf(identity, {
    segments,
    ring,
    control,
    reader: new LogReader(segments, ring, lookup, cache),
  });
  const countKeys = cold === undefined ? (): number => control.block.get(Field.keys) : undefined;
  const cells = indexMemory(wholeArray(memory.index), tablesOf(memory));
  const growsToLog2 = growth && capacityLog2Max(growth.indexBytesMax / Int32Array.BYTES_PER_ELEMENT);
  const table = new HashIndex(cells, identity.indexLoadFactor, countKeys, cold, growsToLog2);
  const { block } = control;
  const nodes = wholeArray(memory.ordered);
  const poison = new Poison(control);
  const canWrite = (): boolean => growth?.readOnly !== true && poison.failure === undefined;
  const files = new OrderFiles({ fileSystem, directory, storeId, control: block, randomBytes, canWrite });
  const walk = new LogWalk({ ring, segments, control: block, table });
  const ordered = new OrderedIndex(
    nodes,
    { files, walk, ring, table, control: block },
    growth?.orderedBytesMax,
  );
  const direct = new DirectLookup(cells, ring, lookup);
  const changes = new ExpiryChanges(control.deadlineChanges);
  const searched = { ring, segments, control: control.block, table };
  const counts = new KeyCounts(control.block, changes, () => new ExpirySearch(searched));
  const index = new KeyIndex(reader, lookup, table, ordered, control, direct, counts, cold);
  const clock = new SharedClock(control);
  return {
    identity,
    fileSystem,
    memory,
    growth,
    control,
    slots: new ThreadSlots(control.threadSlots),
    pins: new SnapshotPins(control),
    seqlock: new BatchSeqlock(control),
    poison,
    clock,
    cell: new CommitJobCell(control),
    signal: new LogSignal(control.words),
    catalog: new Catalog({
      fileSystem,
      directory,
      storeId,
      keyHashSeed,
      pageLog2,
      segments,
      control: control.block,
      generations,
      clockHighWater: () => clock.highWater,
      now,
      randomBytes,
    }),
    segments,
    ring,
    reader,
    index,
    entries: new EntryCollector({ ring, reader, index, control, walk }),
    values: new ValueFiles(fileSystem, directory, { storeId, salt: randomBytes(16) }),
    space: new StoreSpace({
      fileSystem,
      directory,
      control: control.block,
      segments,
      maxSegmentSize: identity.maxSegmentSize,
      ballastBytes: identity.ballastBytes,
      now,
    }),
  };
}
