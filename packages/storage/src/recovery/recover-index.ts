/**
 * Recovers the complete index from the files of a store. It begins with the newest checkpoint that is valid
 * and matches the log, or with none; the report says why one was not used. The log alone is always
 * sufficient, so a damaged checkpoint never prevents opening.
 */
import { CodedError } from '@htkv/base';

import { isShortage } from '../base/failure.ts';
import type { AddressSpace } from '../format/address.ts';
import type { LogPosition } from '../format/checkpoint.ts';
import type { Manifest } from '../format/manifest.ts';
import { orderFileId } from '../format/order.ts';
import type { ColdKeys } from '../index/cold/cold-keys.ts';
import { IndexLoader, Mark } from '../index/hash/index-loader.ts';
import type { IndexContext } from '../index/index-context.ts';
import { OrderReader } from '../index/ordered/order-reader.ts';
import { PagePreload } from '../log/log-preload.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import type { ControlMemory } from '../threads/shared-memory.ts';
import { Field } from '../threads/store-fields.ts';
import { loadCheckpoint, type LoadedCheckpoint } from './checkpoint-reader.ts';
import { IndexBuilder } from './index-builder.ts';
import { NOTHING_RECOVERED, recoverSegments, type RecoveredSegments } from './recover-segments.ts';
import { ToleratedDamage } from './tolerated-damage.ts';

export interface RecoveredIndex {
  readonly recovered: RecoveredSegments;
  /** The checkpoint with which it began; 0 for none. */
  readonly checkpointId: number;
  readonly checkpointKeys: number;
  readonly checkpointBytes: number;
  /** The end of the log that the checkpoint covers. */
  readonly checkpointEnd: LogPosition | undefined;
  /** Whether some keys have no cell in the checkpoint. */
  readonly isPartial: boolean;
  /** False if damage has left the key counts in doubt. */
  readonly areKeysCounted: boolean;
  /** The segment from which compaction had dropped keys by the end of the checkpoint; 0 for none. */
  readonly heldSegmentId: number;
  /** Why the checkpoint that the manifest lists was not used. */
  readonly checkpointRefusal: string | undefined;
  /** Why the ordered index beside the checkpoint is not used. */
  readonly orderRefusal: string | undefined;
}

/** The start of a newly created store. */
export const NOTHING_FOUND: RecoveredIndex = {
  recovered: NOTHING_RECOVERED,
  checkpointId: 0,
  checkpointKeys: 0,
  checkpointBytes: 0,
  checkpointEnd: undefined,
  isPartial: false,
  areKeysCounted: true,
  heldSegmentId: 0,
  checkpointRefusal: undefined,
  orderRefusal: undefined,
};

export interface RecoverySource {
  /** Whether the store has an ordered index. */
  readonly isOrdered: boolean;
  /** Whether damage in the log is collected instead of thrown. */
  readonly isTolerant: boolean;
  readonly scan: DirectoryScan;
  readonly manifest: Manifest;
  readonly context: IndexContext;
}

/**
 * Recovers the index. Throws what {@link recoverSegments} throws for the whole log. O(log), or with a
 * checkpoint O(keys and later records).
 */
export function recoverIndex(source: RecoverySource): RecoveredIndex {
  const { context } = source;
  const { identity } = context;
  const { cold } = context.index;
  const { table } = context.index;
  const newLoader = (): IndexLoader => new IndexLoader(table.largestLog2, identity.indexLoadFactor);
  const loader = newLoader();
  const index = new IndexBuilder(loader, context);
  const found = fromCheckpoint(source, index) ?? fromLog(source, index);
  context.index.restore(index.counts, index.expiryTimes);
  const { control } = context;
  const held = context.segments.inLog.find(({ segmentId }) => segmentId === found.heldSegmentId);
  if (held !== undefined) cold?.hold(held);
  for (const damaged of found.recovered.tolerated?.segments ?? []) cold?.hold(damaged);
  if (cold !== undefined && found.isPartial) cold.expectMissing(found.checkpointEnd!.segmentId);
  const kept = cold === undefined ? loader : newLoader();
  if (cold !== undefined) keepHotCells(loader, kept, identity.indexLoadFactor, cold, context.shared);
  table.take(kept);
  const { lastSequence, highestVersion } = found.recovered;
  control.stage(Field.lastSequence, lastSequence);
  control.stage(Field.writtenSequence, lastSequence);
  control.stage(Field.durableSequence, lastSequence);
  control.stage(Field.highestVersion, highestVersion);
  control.stage(Field.writtenVersion, highestVersion);
  control.stage(
    Field.bytesOpened,
    context.segments.inOrder.reduce((sum, segment) => sum + segment.bytes, 0),
  );
  control.stage(Field.heldSegmentId, found.heldSegmentId);
  control.stage(Field.checkpointId, found.checkpointId);
  control.stage(Field.checkpointEndSegment, found.checkpointEnd?.segmentId ?? 0);
  control.stage(Field.checkpointEndBytes, found.checkpointEnd?.bytes ?? 0);
  control.publish();
  if (!found.areKeysCounted) context.index.recount();
  found.recovered.tolerated?.countKeys(context);
  return found;
}

/** Tries the checkpoint that the manifest lists, and then older ones that still exist. */
function fromCheckpoint(source: RecoverySource, index: IndexBuilder): RecoveredIndex | undefined {
  const { context, scan, manifest } = source;

  let refusal: string | undefined;
  for (const checkpointId of candidates(manifest, scan)) {
    try {
      const checkpoint = loadCheckpoint(context, manifest, checkpointId, index);
      const isPartial = checkpoint.header.isPartial === 1;
      if (isPartial && source.context.index.cold === undefined) {
        const reason = 'lacks the keys that were evicted, and the store is opened without indexMemoryBudget';
        throw new CodedError('STORAGE_CORRUPT', `${checkpoint.path} ${reason}`);
      }
      // A damaged segment may hide any evicted key, and so fail the lookups of all.
      if (isPartial && context.identity.tolerateDamage === true)
        throw new CodedError(
          'STORAGE_CORRUPT',
          `${checkpoint.path} lacks evicted keys, which tolerateDamage needs`,
        );
      const recovered = scanSegments(source, index, checkpoint);
      const areKeysCounted = index.countUnread();
      if (!areKeysCounted && context.index.cold !== undefined)
        throw new CodedError(
          'STORAGE_CORRUPT',
          `${checkpoint.path} cannot account for evicted keys in a damaged log`,
        );
      const { keys } = checkpoint.header;
      const orderRefusal = checkpoint.isCompactedSince ? undefined : restoreOrder(source, checkpointId);
      return {
        recovered,
        checkpointId,
        checkpointKeys: keys,
        checkpointBytes: checkpoint.fileBytes,
        checkpointEnd: checkpoint.header.end,
        isPartial,
        areKeysCounted,
        heldSegmentId: checkpoint.header.heldSegmentId,
        checkpointRefusal: refusal,
        orderRefusal,
      };
    } catch (error) {
      refusal ??= refusalOf(error);
      startOver(source.context, index);
    }
  }
  if (refusal === undefined) return undefined;
  return { ...fromLog(source, index), checkpointRefusal: refusal };
}

/** Lets the ordered index begin with the file beside a checkpoint, if there is one; or returns why it must not. */
function restoreOrder(
  { isOrdered, scan, context }: RecoverySource,
  checkpointId: number,
): string | undefined {
  if (!isOrdered || !scan.checkpoints.has(orderFileId(checkpointId))) return undefined;
  const { refusal } = new OrderReader(context, checkpointId);
  if (refusal === undefined) context.index.ordered.restore(checkpointId);
  return refusal;
}

function fromLog(source: RecoverySource, index: IndexBuilder): RecoveredIndex {
  return { ...NOTHING_FOUND, recovered: scanSegments(source, index, undefined) };
}

/** Ids of the checkpoints to try, newest first. One that no manifest has listed was not completed. */
function candidates(manifest: Manifest, scan: DirectoryScan): number[] {
  if (manifest.checkpointId === 0) return [];
  const ids = new Set([manifest.checkpointId, ...scan.checkpoints]);
  return [...ids].filter((id) => id <= manifest.checkpointId).sort((one, other) => other - one);
}

const REFUSALS: ReadonlySet<string> = new Set([
  'STORAGE_CORRUPT',
  'STORAGE_IO',
  'STORAGE_FORMAT_UNSUPPORTED',
]);

/** Why a checkpoint was not used. If the log itself is damaged, reading it will report that again. */
function refusalOf(error: unknown): string {
  if (error instanceof CodedError && REFUSALS.has(error.code) && !isShortage(error)) return error.message;
  throw error;
}

/** Drops everything that was recovered so far. */
function startOver(context: IndexContext, index: IndexBuilder): void {
  index.clear();
  while (context.segments.last !== undefined) context.segments.removeLast();
  context.ring.evict(context.ring.frames, () => true);
}

function scanSegments(
  { scan, manifest, context, isTolerant }: RecoverySource,
  index: IndexBuilder,
  checkpoint: LoadedCheckpoint | undefined,
): RecoveredSegments {
  const preload = new PagePreload(context.ring, manifest.segments);
  const recovered = recoverSegments({
    context,
    manifest,

    valueIds: scan.values,

    checkpoint: checkpoint?.header,
    index,
    tolerated: isTolerant ? new ToleratedDamage() : undefined,
    onSegment: (segment, entry, bytes, from) => preload.take(segment, entry, bytes, from),
  });
  return { ...recovered, bytes: recovered.bytes + preload.bytesRead };
}

const NONE: ReadonlySet<number> = new Set();

/**
 * Ends a recovery into an index with a memory budget. Recovery temporarily needs every key, in memory of its
 * own. Then the index takes the keys of the newest segments, as far as it has space; the other keys are found
 * through the footers of their segments. O(keys). Throws `STORAGE_FULL`.
 */
function keepHotCells(
  recovered: IndexLoader,
  kept: IndexLoader,
  loadFactor: number,
  cold: ColdKeys,
  { block: control, addresses }: ControlMemory,
): void {
  const most = 2 ** cold.capacityLog2Goal * loadFactor;
  const leaving =
    recovered.used < most
      ? NONE
      : cold.leavingSlots(recovered.used, most / 2, keysBySlot(recovered, addresses));
  const hasExpiryTimes = control.get(Field.keysWithDeadline) > 0;
  kept.expect(Math.min(recovered.used, Math.floor(most / 2)));
  for (const { hash, address, mark } of cellsOf(recovered)) {
    const isStaying =
      !leaving.has(addresses.slotOf(address)) || (hasExpiryTimes && mayHaveExpiry(cold, address, mark));
    if (isStaying) kept.insert(hash, address | 0, 0, 0);
  }
}

function mayHaveExpiry(cold: ColdKeys, address: number, mark: number): boolean {
  return (mark & Mark.isUnknown) === 0 ? (mark & Mark.hasExpiry) !== 0 : !cold.isLeaving(address);
}

function keysBySlot(loader: IndexLoader, addresses: AddressSpace): Int32Array {
  const counts = new Int32Array(addresses.slotCount);
  for (const { address } of cellsOf(loader)) counts[addresses.slotOf(address)]! += 1;
  return counts;
}

function* cellsOf(loader: IndexLoader): Generator<{ hash: number; address: number; mark: number }> {
  const { cells, mask } = loader;
  for (let word = loader.start(0), count = 0; count <= mask; word = loader.after(word), count += 1) {
    const hash = cells[word]!;
    if (hash !== 0) yield { hash, address: cells[word + 1]! >>> 0, mark: loader.markAt(word) };
  }
}
