/**
 * Manages the space of a store on its device, and the reserve for a full device.
 *
 * One rule: **there is always space to empty a segment.** A file that only reserves space, the ballast, is as
 * large as that can require, plus a share of the log for deletes. Normal writes cannot use it, so it is
 * available when the device is full:
 *
 * ```
 *  writes are accepted -- a write finds no space --> only what frees space is done, using the ballast
 *        ^                                            |
 *        +-- the ballast is complete, and there is space beyond it
 * ```
 *
 * Compaction frees space, and so do deletes, since they create garbage. Both state how much they need, and
 * the ballast is reduced by what the device lacks; how much was really used is then read from the device. All
 * threads of a store share the state. Except for {@link isOut} and `stats`, callers hold the writer lock.
 */
import { errorCode } from '@htkv/base';

import { isNoSpace, isNoSpaceFailure, stillFull } from '../base/failure.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import { bytesOfWrites, type WriteDraft } from '../format/stored-record.ts';
import type { SegmentContext } from '../segment/segment-context.ts';
import type { SegmentFigures } from '../segment/segment.ts';
import type { ControlBlock } from '../threads/control-block.ts';
import { Field } from '../threads/store-fields.ts';
import { Ballast, BALLAST_SLICE_BYTES } from './ballast.ts';
import { ballastFor, roomForFiles, SHORT_SEGMENTS, spaceForManifests, spaceToEmpty } from './space-policy.ts';

type SizedSegment = Pick<SegmentFigures, 'bytes'>;

interface Neighbour {
  readonly space: StoreSpace;
  readonly writing: { checkNextWrite(): void };
}

type Attempt = 'done' | 'noRoom' | 'failed';

/** Result of {@link StoreSpace.regain}. */
export type RegainedRoom = 'whole' | 'more' | 'none';

/** Block size if the device does not report one. */
const BLOCK_BYTES = 4096;
/** Free space required beyond the ballast before writes are accepted again, as a share of the ballast. */
const HEADROOM_SHARE = 1 / 4;
/** The ballast is truncated once it exceeds this multiple of its intended size. */
const FAR_TOO_LARGE = 2;
/** The ballast is completed at once if less than this multiple of its missing part is free. */
const GROWTH_AHEAD = 4;
/**
 * After a failed search for space, a thread waits for this multiple of the time that it took, up to a second.
 */
const RESTS_PER_PROBE = 20;
const REST_MS_MAX = 1000;
/** Bounds of the free space that a file system reports and does not give: ext4 keeps 2 % from root, up to 16 MiB. */
const KEPT_SHARE_MAX = 1 / 16;
const KEPT_BYTES_MAX = 17 * 1024 * 1024;

export class StoreSpace {
  readonly #context: SegmentContext;
  readonly #control: ControlBlock;
  readonly #ballast: Ballast;
  /** Maximum size of the ballast; 0 for none, in which case every write has to find space by itself. */
  readonly #limit: number;
  #failure: string | undefined;
  #spaceForFiles: number | undefined;
  /** When this thread last found no space, and how long it waits before it tries again. */
  #searchedAt = -Infinity;
  #restMs = 0;
  /** Whether this thread compacts concurrently with writes; see {@link whileCompacting}. */
  #isCompacting = false;
  /** The number of commits when this thread last found no space. Only without a ballast, when {@link isOut} stays false. */
  #commitsWhenFull: number | undefined;
  /** Whether this thread's writes may use all of the ballast, because they must not be refused any more. */
  isOwed = false;
  /** The stores of this thread that may be on the same device, and how often each was named. Writes leave their loans alone. */
  readonly neighbours: Map<Neighbour, number> = new Map();
  /** Whether a neighbour has reduced its ballast since the last {@link lookAhead}. */
  #isLookDue = false;

  constructor(context: SegmentContext) {
    this.#context = context;
    this.#control = context.control;
    this.#ballast = new Ballast(context.fileSystem, context.directory);
    this.#limit = context.identity.ballastBytes;
  }

  /** Whether writes are refused because the device is full. Any thread may read it at any time. */
  get isOut(): boolean {
    return this.#control.peek(Field.noSpaceSince) !== 0;
  }

  /**
   * Whether writes find no space: {@link isOut}, and also before the first write has noticed, and without a ballast. Any
   * thread may read it at any time.
   */
  get isFull(): boolean {
    const { fileSystem, directory, identity } = this.#context;
    if (this.isOut || this.#commitsWhenFull === this.#control.peek(Field.commits)) return true;
    const room = identity.volatile === undefined ? fileSystem.room?.(directory) : undefined;
    const needed = this.#control.peek(Field.ballastBytes) > 0 ? this.#filesBytes : 1;
    if (room === undefined) return false;
    return room.freeBytes - this.#control.peek(Field.unusableBytes) < needed || room.freeFiles === 0;
  }

  /** Log position at which {@link lookAhead} next checks the device's free space. */
  get lookAt(): number {
    return this.#limit === 0 ? Infinity : this.#control.get(Field.lookAt);
  }

  /** Whether the ballast is smaller than intended for the current size of the log. O(segments). */
  get isGrowing(): boolean {
    return this.#held < this.#wanted;
  }

  /** The current statistics. O(segments). */
  get stats(): SpaceStats {
    return this.statsFrom(this.#control.copy(), this.#context.segments.inOrder);
  }

  /** The statistics as of `fields`, a copy of the control block. Any thread may call it at any time. */
  statsFrom(fields: Float64Array, segments: readonly SizedSegment[]): SpaceStats {
    const since = fields[Field.noSpaceSince]!;
    return {
      noSpaceSince: since === 0 ? undefined : since,
      timesFull: fields[Field.timesFull]!,
      ballastBytes: fields[Field.ballastBytes]!,
      ballastBytesWanted: this.#wantedFor(segments),
      ballastFailure: this.#failure,
    };
  }

  /** The space needed for the short-lived files that a few writes create. */
  get roomForFiles(): number {
    return this.#filesBytes + spaceForManifests(this.#context.segments.inOrder.length);
  }

  /** Space needed to empty a segment with `liveBytes` of live records. */
  toEmpty(liveBytes: number): number {
    return spaceToEmpty(liveBytes, this.roomForFiles);
  }

  /** Bytes that the store can use on the device: free space and ballast. */
  get available(): number {
    return this.#held + (this.#free ?? 0);
  }

  /**
   * The free bytes that would remain with the ballast at its target size; `Infinity` if the device does not
   * report free space. O(segments).
   */
  get spareBytes(): number {
    return this.isOut ? 0 : (this.#free ?? Infinity) - Math.max(0, this.#wanted - this.#held);
  }

  /** Whether the device's reported free space can hold `bytes` in addition to the ballast. */
  hasRoomFor(bytes: number): boolean {
    return !this.isOut && (this.#free ?? Infinity) >= bytes;
  }

  /**
   * Adopts the ballast of an earlier process, and creates the initial part if there is none; {@link grow}
   * adds the rest. `hasFile` is whether the file exists. Never throws.
   */
  adopt(hasFile: boolean): void {
    const found = hasFile ? this.#ballast.size() : 0;
    const held = Math.min(found, this.#wanted);
    if (hasFile && (held < found || held === 0)) this.#ballast.cut(held);
    this.#hold(held);
    // The lock may have borrowed more than it took.
    if (hasFile) this.repay();
    // With less than an empty log needs, a device that fills up now would refuse every delete.
    const first = this.#wantedFor([]);
    if (this.#held < first) this.#extendTo(first);
    if (hasFile) this.recheck();
  }

  /** Truncates a ballast that is far too large because the log got shorter. Never throws. */
  shrink(): void {
    const wanted = this.#wanted;
    if (this.#held <= FAR_TOO_LARGE * wanted) return;
    this.#ballast.cut(wanted);
    this.#hold(wanted);
  }

  /**
   * Extends the ballast by up to a slice if it is too small, and syncs it; returns whether it did. Never
   * throws.
   */
  grow(): boolean {
    return this.growSoon(undefined) === true;
  }

  /**
   * Extends the ballast by up to a slice, if it is too small; returns whether it did. A ballast that is far
   * too large is truncated. Never throws. The sync runs in the background if the file system supports it;
   * then `withLock` runs the rest under the writer lock.
   */
  growSoon(withLock: ((step: () => boolean) => boolean) | undefined): boolean | Promise<boolean> {
    this.shrink();
    if (!this.isGrowing) return false;
    const held = this.#held;
    const bytes = Math.min(BALLAST_SLICE_BYTES, this.#wanted - held);
    if (this.#takesFromOthers(bytes)) return false;
    let sync: Promise<void> | undefined;
    const result = this.#attempt(() => (sync = this.#ballast.extend(held, bytes, withLock !== undefined)));
    if (result !== 'done') return false;
    const keep = (): boolean => {
      // The ballast may have been used for a probe, or reduced, in the meantime.
      if (this.#held === held && this.#ballast.size() >= held + bytes) this.#hold(held + bytes);
      return true;
    };
    if (sync === undefined || withLock === undefined) return keep();
    return sync.then(
      () => withLock(keep),
      (error: unknown) =>
        withLock(() => {
          this.#attempt(() => {
            throw error;
          });
          if (this.#held === held) this.#ballast.cut(held);
          return false;
        }),
    );
  }

  /**
   * Checks free space before writes, to preserve enough for compacting a segment. If space is low, grows the
   * ballast to full size immediately, and rejects writes before the device fills. `position` is the monotonic
   * byte position of the log's end, and `openBytes` is the amount not yet written. Never throws.
   */
  lookAhead(position: number, openBytes: number): void {
    if ((position < this.lookAt && !this.#isLookDue) || this.isOut) return;
    this.#isLookDue = false;
    const quarter = this.#context.identity.maxSegmentSize / 4;
    this.#control.set(Field.lookAt, position + quarter);
    if (this.#free === undefined) return;
    const missing = this.#wanted - this.#held;
    if (missing > 0 && this.#free < GROWTH_AHEAD * (missing + quarter) && !this.#takesFromOthers(missing))
      this.#makeWhole();
    const left = this.#free - this.#lentByOthers - openBytes - this.roomForFiles;
    if (left < 0 && this.#held > 0) this.note();
    if (left < 4 * quarter) this.#control.set(Field.lookAt, position + Math.max(0, left) / 4);
  }

  /** Records that a write failed for lack of space. Subsequent writes are rejected. */
  note(): void {
    this.#control.set(Field.timesFull, this.#control.get(Field.timesFull) + 1);
    if (this.#limit === 0) {
      this.#commitsWhenFull = this.#control.get(Field.commits);
      return;
    }
    if (!this.isOut) this.#control.set(Field.noSpaceSince, Math.max(1, this.#context.now()));
    this.#tryFree(this.roomForFiles);
  }

  /** Finds out without a write what only a write would show: that space is back, or that the last of it is unusable. Never throws. */
  recheck(): void {
    if (this.#held > 0 && !this.isOut && this.#isInDoubt) this.#tryFree(this.roomForFiles);
    if (this.#commitsWhenFull !== this.#control.get(Field.commits)) return;
    if (this.#attempt(() => this.#ballast.probe(0, this.#filesBytes)) === 'done')
      this.#commitsWhenFull = undefined;
    else this.#ballast.cut(0);
  }

  /** Some devices refuse writes although they report free space: tries to use up to `bytes` of it. */
  #tryFree(bytes: number): void {
    const free = this.#reportedFree ?? 0;
    if (free === 0) return;
    const tried = Math.min(bytes, free);
    const hasFailed = this.#attempt(() => this.#ballast.probe(this.#held, tried)) === 'noRoom';
    const known = this.#control.get(Field.unusableBytes);
    // Less may still fit, such as the rest of a loan, and must not be written off.
    if (hasFailed && this.#held > 0) this.retake();
    this.#control.set(
      Field.unusableBytes,
      hasFailed ? (this.#reportedFree ?? 0) : Math.min(known, free - tried),
    );
  }

  /**
   * Throws `STORAGE_NO_SPACE` if the device is still full, unless `canSpare` accepts the size of the writes.
   * By default, it accepts only deletes that fit in the available space.
   */
  require(
    writes: readonly WriteDraft[],
    canSpare: (bytes: number) => boolean = (bytes) =>
      bytes <= this.available && writes.every(({ type }) => type === 'delete'),
  ): void {
    if (!this.isOut || this.regain() === 'whole') return;
    const bytes = this.roomForFiles + bytesOfWrites(writes, this.#context.segments.addresses);
    if (!this.isOwed && !canSpare(bytes)) throw stillFull(this.#context.directory);
    this.lend(bytes);
  }

  /**
   * Throws `STORAGE_NO_SPACE` unless `bytes` will fit once other stores have taken `takenBytes` of the free space. With
   * `canSpare`, they may use the ballast. A device that does not report its free space passes.
   */
  requireAhead(bytes: number, takenBytes: number, canSpare: ((bytes: number) => boolean) | undefined): void {
    const free = this.#free;
    if (free === undefined || this.#context.identity.volatile !== undefined) return;
    const needed = bytes + this.roomForFiles;
    if (this.regain() === 'whole' && this.spareBytes - this.#lentByOthers >= takenBytes + needed) return;
    if (!this.isOut) this.note();
    if (canSpare?.(needed + Math.min(takenBytes, free)) !== true) throw stillFull(this.#context.directory);
  }

  /** Shrinks the ballast to make space for `bytes`, or for as much of it as possible. */
  lend(bytes: number): void {
    const held = this.#held;
    const missing = bytes - (this.#free ?? 0);
    if (missing <= 0 || held === 0) return;
    const left = Math.max(0, held - missing);
    this.#ballast.cut(left);
    this.#hold(left);
    for (const { space, writing } of this.neighbours.keys()) {
      space.#isLookDue = true;
      writing.checkNextWrite();
    }
  }

  /**
   * Tries to recover from a full device by growing the ballast one step. Returns `whole` and accepts writes
   * again once the ballast is complete with space to spare, `more` if further steps are needed, or `none` if
   * there is no space. Never throws.
   */
  regain(): RegainedRoom {
    if (this.#control.get(Field.noSpaceSince) === 0) return 'whole';
    const now = this.#context.now();
    if (now >= this.#searchedAt && now < this.#searchedAt + this.#restMs) return 'none';
    const found = this.#search();
    if (found === 'whole') {
      this.#control.stage(Field.noSpaceSince, 0);
      this.#control.stage(Field.lookAt, 0);
      this.#control.publish();
    }
    if (found !== 'none') return found;
    this.#searchedAt = this.#context.now();
    this.#restMs = Math.min(REST_MS_MAX, RESTS_PER_PROBE * Math.max(0, this.#searchedAt - now));
    return found;
  }

  /**
   * Runs a compaction to free space. Meanwhile, {@link regain} also requires space for copying a segment, so
   * that the copy does not fill the device again as soon as writes resume.
   */
  async whileCompacting(compact: () => Promise<unknown>): Promise<void> {
    this.#isCompacting = true;
    try {
      await compact();
    } finally {
      this.#isCompacting = false;
    }
  }

  /** Returns unused space from {@link lend} to the ballast before another program takes it. Never throws. */
  retake(): void {
    let held = this.#held;
    for (let most = BALLAST_SLICE_BYTES; most >= BLOCK_BYTES && held < this.#wanted;) {
      const bytes = Math.min(most, this.#wanted - held, this.#reportedFree ?? 0);
      if (bytes === 0) break;
      if (this.#attempt(() => this.#ballast.extend(held, bytes)) === 'done') held += bytes;
      // A file system may need some of the free blocks for itself.
      else most = bytes >>> 1;
    }
    this.#hold(held);
  }

  /** {@link retake}, unless the device has plenty of space, so that the ballast can grow in the background. */
  repay(): void {
    if (this.#isBorrowed) this.retake();
  }

  get shortage(): Shortage {
    const { identity, segments, shared } = this.#context;
    const spareBytes = Math.max(0, this.spareBytes);
    const units = segments.inOrder.reduce((sum, { slot }) => sum + shared.garbage[slot]!, 0);
    const garbageBytes = units * UNIT_BYTES + this.#control.get(Field.valueGarbageBytes);
    return { isShort: spareBytes < SHORT_SEGMENTS * identity.maxSegmentSize, spareBytes, garbageBytes };
  }

  /**
   * Retries a `publish` that had no space for a manifest, releasing part of the ballast and then, if
   * necessary, all of it. Unused space returns to the ballast for the next open. Propagates errors from
   * `publish`.
   */
  retryWithBallast(publish: () => void): void {
    this.lend(this.roomForFiles);
    try {
      publish();
    } catch (error) {
      if (!isNoSpaceFailure(error) || !this.release()) throw error;
      publish();
    } finally {
      this.retake();
    }
  }

  /** Removes the ballast; false if there was none. */
  release(): boolean {
    if (this.#held === 0) return false;
    this.#ballast.cut(0);
    this.#hold(0);
    return true;
  }

  /** Whether the ballast lacks something, and the device has hardly more than that. */
  get #isBorrowed(): boolean {
    return this.isGrowing && (this.#lacks(this.#wanted - this.#held + this.roomForFiles) || this.#isInDoubt);
  }

  /** Whether all the reported space may be what the file system keeps for itself. */
  get #isInDoubt(): boolean {
    const { fileSystem, directory } = this.#context;
    const room = fileSystem.room?.(directory);
    return room !== undefined && room.freeBytes <= Math.min(KEPT_BYTES_MAX, KEPT_SHARE_MAX * room.totalBytes);
  }

  #lacks(bytes: number): boolean {
    const free = this.#free;
    return free !== undefined && free < bytes;
  }

  #makeWhole(): void {
    while (this.isGrowing) {
      const result = this.#extendTo(this.#wanted);
      // Without any ballast, each write has to find space by itself.
      if (result === 'noRoom' && this.#held > 0) this.note();
      if (result !== 'done') return;
    }
  }

  /**
   * One step of {@link regain}. If the ballast cannot be extended for a reason other than lack of space, it
   * is not required.
   */
  #search(): RegainedRoom {
    const wanted = this.#wanted;
    const headroom = this.roomForFiles + Math.min(BALLAST_SLICE_BYTES, Math.ceil(wanted * HEADROOM_SHARE));
    const copies = this.#isCompacting ? this.#context.identity.maxSegmentSize : 0;
    const needed = wanted - this.#held + headroom + copies;
    if (this.#takesFromOthers(needed)) return 'none';
    if (this.#lacks(needed)) {
      if ((this.#reportedFree ?? 0) < needed) return 'none';
      this.#tryFree(headroom);
      // Only that much was tried. Whether the ballast fits too shows when it is extended.
      if (this.#lacks(headroom + copies)) return 'none';
    }
    if (this.isGrowing) {
      const result = this.#extendTo(wanted);
      if (result === 'noRoom') return 'none';
      if (result === 'done' && this.isGrowing) return 'more';
    }
    return this.#attempt(() => this.#ballast.probe(this.#held, headroom)) === 'noRoom' ? 'none' : 'whole';
  }

  /** The free space that belongs to the ballasts of neighbours. O(their segments) while they are full. */
  get #lentByOthers(): number {
    let bytes = 0;
    for (const { space } of this.neighbours.keys()) {
      if (!space.isOut) continue;
      const wanted = space.#wantedFor(space.#context.segments.list());
      bytes += Math.max(0, wanted - space.#control.peek(Field.ballastBytes));
    }
    return bytes;
  }

  #takesFromOthers(bytes: number): boolean {
    const lent = this.#lentByOthers;
    return lent > 0 && this.#lacks(lent + bytes);
  }

  /** Extends the ballast by up to a slice. */
  #extendTo(wanted: number): Attempt {
    const held = this.#held;
    const bytes = Math.min(BALLAST_SLICE_BYTES, wanted - held);
    const result = this.#attempt(() => this.#ballast.extend(held, bytes));
    if (result === 'done') this.#hold(held + bytes);
    return result;
  }

  #attempt(step: () => unknown): Attempt {
    try {
      step();
      this.#failure = undefined;
      return 'done';
    } catch (error) {
      this.#failure = errorCode(error) ?? String(error);
      // A limit on the size of files does not mean that the device is full.
      return isNoSpace(error) && this.#failure !== 'EFBIG' ? 'noRoom' : 'failed';
    }
  }

  /** Bytes that writes can use; undefined if the device does not report it. */
  get #free(): number | undefined {
    const free = this.#reportedFree;
    return free === undefined ? undefined : Math.max(0, free - this.#control.get(Field.unusableBytes));
  }

  get #reportedFree(): number | undefined {
    const { fileSystem, directory } = this.#context;
    return fileSystem.room?.(directory)?.freeBytes;
  }

  /** {@link roomForFiles} while the manifests are short. */
  get #filesBytes(): number {
    const { fileSystem, directory, identity } = this.#context;
    return (this.#spaceForFiles ??= roomForFiles(
      identity.maxSegmentSize,
      fileSystem.room?.(directory)?.blockBytes ?? BLOCK_BYTES,
    ));
  }

  get #held(): number {
    return this.#control.get(Field.ballastBytes);
  }

  #hold(bytes: number): void {
    if (bytes !== this.#held) this.#control.set(Field.ballastBytes, bytes);
  }

  get #wanted(): number {
    return this.#wantedFor(this.#context.segments.inOrder);
  }

  #wantedFor(segments: readonly SizedSegment[]): number {
    return Math.min(
      this.#limit,
      ballastFor(segments, this.#context.identity.maxSegmentSize, this.#filesBytes),
    );
  }
}

/** How close the device is to full, and how much compaction could free. */
export interface Shortage {
  readonly isShort: boolean;
  readonly spareBytes: number;
  readonly garbageBytes: number;
}

/** For the engine: the member is not part of the public types. The caller holds the writer lock. O(segments). */
export function shortageOf(space: StoreSpace): Shortage {
  return space.shortage;
}

/** Statistics on disk-full conditions and the reserve file (ballast). Sizes are in bytes. */
export interface SpaceStats {
  /**
   * When writes began to be refused because the device is full, in milliseconds since the epoch; undefined if
   * they are accepted.
   */
  readonly noSpaceSince: number | undefined;
  /** How often the device was found full since the store was opened. Smaller writes may have succeeded since. */
  readonly timesFull: number;
  readonly ballastBytes: number;
  /** Intended size of the ballast for the current size of the log. */
  readonly ballastBytesWanted: number;
  /** Why this thread's last attempt to complete the ballast failed. */
  readonly ballastFailure: string | undefined;
}
