/**
 * Decides when the ring of a store in a directory gets more frames. It starts with what its log needs, grows for writes to a part
 * of the budget, and grows beyond that only for reads. The caller holds the writer lock; see `docs/internals/memory.md`.
 */
import { errorCode } from '@htkv/base';

import { CommitJobCell } from '../commit/commit-job.ts';
import { UNIT_BYTES } from '../format/geometry.ts';
import type { Manifest } from '../format/manifest.ts';
import type { MemoryTerms, MemoryUse } from '../fs/memory/memory-account.ts';
import { cacheTableBytesFor, FRAMES_FIRST } from '../index/store-memory.ts';
import type { FrameSource, PageRing } from '../segment/page-ring.ts';
import type { StoreContext } from './store-context.ts';

const MEBIBYTE = 1024 * 1024;
/** A record may begin one page, and its trailer another. */
const FRAMES_FOR_RECORD = 3;
/** Writes grow the default budget to this share unless the store is also read, and to no more than a few times the live data. */
const WRITTEN_SHARE = 1 / 4;
const WRITTEN_BYTES_MIN = 8 * MEBIBYTE;
const LIVE_FACTOR = 3;
/** The ring grows by half at a time, up to so much. */
const STEP_BYTES_MAX = 8 * MEBIBYTE;
/** A page that was not used for so long gives up its frame, instead of the ring growing. */
const IDLE_MS = 60_000;

export class RingGrowth implements FrameSource {
  readonly #context: StoreContext;
  readonly #ring: PageRing;
  readonly #terms: MemoryTerms;
  readonly #use: MemoryUse;
  readonly #budget: number;
  /** The count of loaded pages at two times that are at least {@link IDLE_MS} apart. */
  #idleBefore = 0;
  #mark = { loaded: 0, time: -Infinity };

  /** Gives the empty ring frames for the newest pages of the log, and a few for writes. */
  constructor(context: StoreContext, manifest: Manifest | undefined) {
    const { memory, ring } = context;
    this.#context = context;
    this.#ring = ring;
    this.#terms = context.memoryTerms;
    this.#use = context.memoryUse;
    this.#budget = memory.fullBytes!.ring;
    ring.framesBudgeted = (this.#budget - memory.fullBytes!.cacheCells) / ring.pageBytes;
    const pages =
      manifest?.segments.reduce((sum, { bytes }) => sum + Math.ceil(bytes / ring.pageBytes), 0) ?? 0;
    const wanted = Math.min(Math.ceil((8 / 7) * pages), this.#framesForWrites(Infinity, 0));
    ring.lend((ring.framesMax - FRAMES_FIRST) * ring.pageBytes);
    this.#grow(wanted - FRAMES_FIRST);
  }

  growToWrite(): boolean {
    const { segments, shared } = this.#context;
    let [logBytes, garbageBytes] = [0, 0];
    for (const { bytes, slot } of segments.inOrder) {
      logBytes += bytes;
      garbageBytes += shared.garbage[slot]! * UNIT_BYTES;
    }
    const hasGrown = this.#growToward(
      this.#framesForWrites(logBytes - garbageBytes, garbageBytes, this.#ring.isMostlyLookedUp),
    );
    // The commit thread touches the new frames, which saves the writer their page faults.
    if (hasGrown) new CommitJobCell(shared).wake();
    return hasGrown;
  }

  growForBatch(): boolean {
    const { frames, framesBudgeted, pageBytes } = this.#ring;
    const isAllowed = frames < framesBudgeted && this.#terms.account.hasRoomFor('budget', pageBytes);
    return (frames < FRAMES_FOR_RECORD || isAllowed) && this.#add(1);
  }

  provideForReads(count: number): boolean {
    const ring = this.#ring;
    const time = this.#context.now();
    if (Math.abs(time - this.#mark.time) >= IDLE_MS) {
      this.#idleBefore = this.#mark.loaded;
      this.#mark = { loaded: ring.pagesLoaded, time };
    }
    const tableFrames = this.#context.memory.fullBytes!.cacheCells / ring.pageBytes;
    return (
      ring.hasUnusedFrame(this.#idleBefore) ||
      this.#growToward(Math.min(ring.frames + count, ring.framesMax - tableFrames))
    );
  }

  finish(): void {
    const { memory, reader } = this.#context;
    const ring = this.#ring;
    ring.extend(this.#budget);
    ring.addFrames(Math.max(0, ring.framesBudgeted - ring.frames));
    reader.cache.extendTable(memory.fullBytes!.cacheCells);
    if (!this.#terms.isBudgetSet) this.#use.pooledBytes = ring.bytes.length;
    ring.source = undefined;
  }

  /**
   * Garbage does not count against the share: it would push out the records that the next overwrites have to look at. It adds whole
   * steps, because the commit thread can touch only free frames ahead, and the writer would pay the page faults of a single one.
   */
  #framesForWrites(liveBytes: number, garbageBytes: number, isRead = false): number {
    const { framesBudgeted, pageBytes } = this.#ring;
    if (this.#terms.isBudgetSet) return framesBudgeted;
    const bytes = Math.min(
      isRead ? this.#budget : this.#budget * WRITTEN_SHARE + garbageBytes - (garbageBytes % STEP_BYTES_MAX),
      WRITTEN_BYTES_MIN + LIVE_FACTOR * liveBytes,
    );
    return Math.min(framesBudgeted, Math.floor(bytes / pageBytes));
  }

  #growToward(most: number): boolean {
    const { frames, pageBytes } = this.#ring;
    return this.#grow(Math.min(most - frames, Math.ceil(frames / 2), STEP_BYTES_MAX / pageBytes));
  }

  /** Adds as many of `count` frames as the account allows; false if none. */
  #grow(count: number): boolean {
    if (count < 1) return false;
    const { account, isBudgetSet, warn } = this.#terms;
    const { framesMax, pageBytes } = this.#ring;
    const bytes = count * pageBytes;
    if (!isBudgetSet && !account.isInShare(this.#use, bytes, framesMax * pageBytes))
      return this.#grow(count >>> 1);
    const isWithinBudget = isBudgetSet || this.#use.pooledBytes + bytes <= this.#budget;
    const hasRoom =
      account.machine.hasRoomForCache(bytes, isWithinBudget) &&
      account.hasRoomFor(isBudgetSet ? 'budget' : 'cache', bytes);
    if (hasRoom) return this.#add(count);
    if (count > 1) return this.#grow(count >>> 1);
    account.warnIfShort(warn, bytes);
    return false;
  }

  #add(count: number): boolean {
    const { memory, reader } = this.#context;
    const ring = this.#ring;
    const bytes = (ring.frames + count) * ring.pageBytes;
    try {
      reader.cache.extendTable(cacheTableBytesFor(bytes, memory.fullBytes!.cacheCells));
      ring.addFrames(count);
    } catch (error) {
      if (errorCode(error) !== 'STORAGE_NO_MEMORY') throw error;
      // The system has refused the memory, and the ring works without it.
      return false;
    }
    this.#terms.account.take(count * ring.pageBytes);
    if (!this.#terms.isBudgetSet) this.#use.pooledBytes = bytes;
    return true;
  }
}
