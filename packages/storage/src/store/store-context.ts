/** Builds the contexts of all layers for one thread, from the memory of the store. Reads nothing of the log. */
import type { StoreIdentity } from '../base/store-identity.ts';
import { OrderFiles } from '../checkpoint/order-save.ts';
import { processMemory } from '../fs/memory/memory-account.ts';
import { fencedFiles } from '../fs/writer-fence.ts';
import { indexContext } from '../index/index-context.ts';
import type { MemoryGrowth, StoreMemory } from '../index/store-memory.ts';
import { logContext, type LogContext } from '../log/log-context.ts';
import { Catalog } from '../segment/catalog.ts';
import { LentFiles } from '../segment/lent-files.ts';
import { PageRing } from '../segment/page-ring.ts';
import { SegmentTable } from '../segment/segment-table.ts';
import { ValueFiles } from '../segment/value-files.ts';
import { wholeArray } from '../threads/allocate.ts';
import { controlMemoryOf, generationsOf } from '../threads/shared-memory.ts';
import { threadContext, type ThreadRole } from '../threads/thread-context.ts';
import type { ThreadSurroundings } from './store-options.ts';

/** What a thread needs to build its contexts for a store. */
export interface StoreAccess extends ThreadRole, ThreadSurroundings {
  readonly identity: StoreIdentity;
  readonly memory: StoreMemory;
  /** How the indexes may grow until the store is shared; only in the thread that opens it. */
  readonly growth?: MemoryGrowth;
  /** Generations of the manifest files that opening has found. */
  readonly generations?: readonly number[];
  /** The slot that an attached thread has registered for. */
  readonly slot?: number;
}

export interface StoreContext extends LogContext {
  readonly memory: StoreMemory;
  readonly growth: MemoryGrowth | undefined;
}

export function storeContext(access: StoreAccess): StoreContext {
  const {
    identity,
    memory,
    growth,
    generations = [],
    slot,
    fileSystem: given,
    now,
    randomBytes,
    memoryTerms = { account: processMemory, isBudgetSet: true },
    ...role
  } = access;
  const { directory, storeId, pageLog2, claim } = identity;
  const shared = controlMemoryOf(memory, pageLog2);
  const fileSystem = fencedFiles(given, directory, claim, generationsOf(shared));
  const segments = new SegmentTable(fileSystem, directory, shared);
  if (fileSystem.readDescriptor !== undefined)
    segments.lent = new LentFiles(shared.lentFiles, fileSystem, role.isAttached);
  const ring = new PageRing(memory.ring, wholeArray(memory.pageTable), pageLog2, shared);
  ring.isShared = role.isAttached;
  const memoryUse = memoryTerms.account.join(ring);
  const setup = { identity, fileSystem, directory, storeId, now, randomBytes, memoryTerms, memoryUse };
  const base = { ...threadContext(shared, role, slot), ...setup, segments, ring };
  const values = new ValueFiles(fileSystem, directory, { storeId, salt: randomBytes(16) });
  const files = { ...base, values, catalog: new Catalog(base, generations) };
  return { ...logContext(indexContext(files, memory, growth, new OrderFiles(files))), memory, growth };
}
