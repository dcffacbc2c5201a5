/**
 * Recovers the complete index from the files of a store. It begins with the newest checkpoint that is valid
 * and matches the log, or with none; the report says why one was not used. An intact log is always
 * sufficient, so a damaged checkpoint never prevents opening. Where the log is damaged, only a checkpoint knows which keys are
 * affected; so then even one that compaction has outdated is used.
 */
import { CodedError } from '@htkv/base';

import { isDamage, isShortage } from '../base/failure.ts';
import { CHECKPOINT_LOG_BYTES_MIN } from '../checkpoint/checkpoint-keeper.ts';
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
  /** Whether compaction has outdated the checkpoint, so that only a part of it was used. */
  readonly isRemainder: boolean;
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
  isRemainder: false,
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
  /** See `short-tail.ts`. */
  readonly mergeable: readonly number[];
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
  const newLoader = (): IndexLoader => {
    const created = new IndexLoader(table.largestLog2, identity.indexLoadFactor);
    created.requireMemory = (bytes) =>
      context.memoryTerms.account.requireForOpening(context.directory, bytes);
    return created;
  };
  const loader = newLoader();
  const index = new IndexBuilder(loader, context);
  const found = fromBestSource(source, index);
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
  // Makes the next checkpoint due.
  if (found.isRemainder) control.stage(Field.checkpointSegmentsEmptied, -1);
  control.stage(Field.checkpointEndSegment, found.checkpointEnd?.segmentId ?? 0);
  control.stage(Field.checkpointEndBytes, found.checkpointEnd?.bytes ?? 0);
  control.publish();
  if (!found.areKeysCounted) context.index.recount();
  found.recovered.tolerated?.countKeys(context);
  return found;
}

/** Tries the checkpoint that the manifest lists, then older ones that still exist, and then the whole log. */
function fromBestSource(source: RecoverySource, index: IndexBuilder): RecoveredIndex {
  const { context, manifest, isTolerant } = source;
  let checkpointRefusal: string | undefined;
  const tryCheckpoint = (checkpointId: number, isRemainder: boolean): RecoveredIndex | undefined => {
    try {
      return { ...fromCheckpoint(source, index, checkpointId, isRemainder), checkpointRefusal };
    } catch (error) {
      const refusal = refusalOf(error);
      checkpointRefusal ??= refusal;
      startOver(context, index);
      return undefined;
    }
  };
  for (const checkpointId of candidates(source)) {
    const found = tryCheckpoint(checkpointId, false);
    if (found !== undefined) return found;
  }
  if (checkpointRefusal === undefined) return fromLog(source, index);
  const tryRemainder = (): RecoveredIndex | undefined => tryCheckpoint(manifest.checkpointId, true);
  if (isTolerant) return tryRemainder() ?? { ...fromLog(source, index), checkpointRefusal };
  try {
    return { ...fromLog(source, index), checkpointRefusal };
  } catch (error) {
    startOver(context, index);
    const found = isDamage(error) ? tryRemainder() : undefined;
    if (found === undefined) throw error;
    return found;
  }
}

function fromCheckpoint(
  source: RecoverySource,
  index: IndexBuilder,
  checkpointId: number,
  isRemainder: boolean,
): RecoveredIndex {
  const { context, manifest } = source;
  const checkpoint = loadCheckpoint(context, manifest, checkpointId, index, isRemainder);
  const { header, path, fileBytes, isCompactedSince } = checkpoint;
  const refuse = (reason: string): Error => new CodedError('STORAGE_CORRUPT', `${path} ${reason}`);
  const isPartial = header.isPartial === 1;
  if (isPartial && context.index.cold === undefined)
    throw refuse(
      'lacks the keys that were evicted from the in-memory index, so it requires indexMemoryBudget',
    );
  // A damaged segment may hide any evicted key, and so fail the lookups of all.
  if (isPartial && context.identity.tolerateDamage === true)
    throw refuse('contains only part of the index, so this checkpoint is skipped when tolerateDamage is set');
  if (isRemainder && context.index.cold !== undefined)
    throw refuse('is an outdated checkpoint, which is skipped when indexMemoryBudget is set');
  const recovered = scanSegments(source, index, checkpoint, isRemainder);
  const areKeysCounted = index.countUnread() && !isRemainder;
  if (!areKeysCounted && context.index.cold !== undefined)
    throw refuse('cannot be used with indexMemoryBudget, because the log is damaged');
  return {
    recovered,
    checkpointId,
    checkpointKeys: header.keys,
    checkpointBytes: fileBytes,
    checkpointEnd: header.end,
    isPartial,
    isRemainder,
    areKeysCounted,
    heldSegmentId: header.heldSegmentId,
    checkpointRefusal: undefined,
    orderRefusal: isCompactedSince ? undefined : restoreOrder(source, checkpointId),
  };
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
function candidates({ manifest, scan, mergeable }: RecoverySource): number[] {
  // Segments to which a checkpoint points cannot be merged, and a short log is read as quickly without one.
  const logBytes = manifest.segments.reduce((sum, { bytes }) => sum + bytes, 0);
  if (mergeable.length > 0 && logBytes < CHECKPOINT_LOG_BYTES_MIN) return [];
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
  if (error instanceof CodedError && REFUSALS.has(error.code) && !isShortage(error)) return error.problem;
  throw error;
}

/** Drops everything that was recovered so far. */
function startOver(context: IndexContext, index: IndexBuilder): void {
  index.clear();
  while (context.segments.last !== undefined) context.segments.removeLast();
  context.ring.evict(context.ring.frames, () => true);
}

function scanSegments(
  { scan, manifest, context, mergeable, isTolerant }: RecoverySource,
  index: IndexBuilder,
  checkpoint: LoadedCheckpoint | undefined,
  isRemainder = false,
): RecoveredSegments {
  const preload = new PagePreload(context.ring, manifest.segments);
  const recovered = recoverSegments({
    context,
    manifest,
    valueIds: scan.values,
    mergeable: isRemainder ? [] : mergeable,
    isRemainder,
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
  const hasExpiryTimes = control.get(Field.keysWithExpiry) > 0;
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
