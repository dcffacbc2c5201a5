/**
 * Keeps a store whose files are in memory in proportion to its data, and within the limits of the process. The writes do this
 * themselves, since a program can write for ever without running a timer. Callers hold the writer lock.
 */
import { memoryFull } from '../base/failure.ts';
import type { VolatileOptions } from '../base/store-identity.ts';
import type { WriteDraft } from '../format/stored-record.ts';
import type { LogContext } from '../log/log-context.ts';
import { leftMemory } from '../fs/memory/left-memory.ts';
import { Field } from '../threads/store-fields.ts';
import type { CompactionPass } from './compaction-pass.ts';
import { ExpirySweep } from './expiry-sweep.ts';
import type { LogLedger } from './log-ledger.ts';

/** A segment is at most this share of the store, since the bound of the log allows for a few. */
const SEGMENT_SHARE = 1 / 32;
/** The writes between two records of the time, and between two calls of `noteGrowth`. */
const MARK_BYTES = 1024 * 1024;
/** The indexes and checkpoints grow in large steps, which need this much for each key. */
const KEY_SPARE_BYTES = 16;
/** The writes between two garbage collections that precede a refusal. */
const COLLECTION_BYTES = 8 * 1024 * 1024;
/** A store that has room for so much is not full, even if it has refused a larger write. */
const USUAL_WRITE_BYTES_MAX = 16 * 1024 * 1024;

/** The readers of the log that compaction does not overtake. */
export interface OpenReaders {
  /** The first write after `compacted` that one of them needs; infinite for none. */
  firstUnread(compacted: number): number;
  /** Called within a write, about once for each mebibyte, with the bytes of all writes so far. */
  noteGrowth(written: number): void;
}

interface Passes {
  readonly canFree: boolean;
  begin(isForced: boolean): CompactionPass;
}

export class VolatileUpkeep {
  /** Frees what it can before a write is refused. */
  onShortage: (() => void) | undefined;
  readers: OpenReaders | undefined;
  readonly #context: LogContext;
  readonly #ledger: LogLedger;
  readonly #passes: Passes;
  readonly #options: VolatileOptions;
  /** The bytes of all separate values so far. */
  #valueBytes = 0;
  /** The size of the store after the last writes for which the process had room. */
  #ceiling = 0;
  /** How much was written by what time, within the last `graceBytes`. */
  readonly #marks: { readonly written: number; readonly time: number }[] = [];
  /** How much was written at the last mark, sweep and garbage collection. */
  #markedAt = 0;
  #sweptAt = 0;
  #collectedAt = -Infinity;
  /** The last refusal, unless a write was admitted since: what it needed of the store and of the process, and the garbage that stayed. */
  #refused: { readonly bytes: number; readonly roomBytes: number; readonly garbageBytes: number } | undefined;

  constructor(context: LogContext, ledger: LogLedger, passes: Passes, options: VolatileOptions) {
    this.#context = context;
    this.#ledger = ledger;
    this.#passes = passes;
    this.#options = options;
  }

  /** Whether the write that was refused last would be refused again. O(segments). */
  get isFull(): boolean {
    const { space } = this.#context;
    const refused = this.#refused;
    if (refused === undefined || space.hasRoomFor(refused.roomBytes)) return false;
    const freeable = Math.max(0, space.shortage.garbageBytes - refused.garbageBytes);
    return this.#bytes - freeable + refused.bytes > this.#ceiling;
  }

  /** Makes room for writes, or throws `STORAGE_NO_SPACE` unless they are freeing. O(segments), unless memory is short. */
  admit(writes: readonly WriteDraft[], isFreeing: boolean): void {
    const { control, identity, log, ring, space, writer } = this.#context;
    let recordBytes = 0;
    let valueBytes = 0;
    for (const write of writes) {
      const inLog = writer.bytesOf(write);
      recordBytes += inLog;
      if (write.type === 'set' && write.value.length > inLog) valueBytes += write.value.length;
    }
    const written = this.#written;
    if (written - this.#markedAt >= MARK_BYTES) this.#mark(written);
    if (written - this.#sweptAt >= identity.maxSegmentSize) this.#sweep(written);
    const bytes = recordBytes + valueBytes;
    const newFrames = Math.min(recordBytes, ring.framesMax * ring.pageBytes - ring.touchedBytes);
    const spared = newFrames + KEY_SPARE_BYTES * control.get(Field.keys);
    const hasRoom = (): boolean => space.hasRoomFor(log.openBytes + bytes + spared);
    if (hasRoom()) this.#ceiling = this.#bytes + bytes;
    else {
      // The rest of the process may have taken the room, which no compaction brings back. The store then keeps its size.
      this.#ceiling = Math.min(this.#ceiling, this.#bytes + 2 * identity.maxSegmentSize);
      const ceiling = this.#ceiling + (isFreeing ? identity.maxSegmentSize : 0);
      const fits = (): boolean => this.#bytes + bytes <= ceiling || hasRoom();
      if (!fits() && !this.#makeRoom(fits, isFreeing, written) && !isFreeing) {
        const usual = Math.min(bytes, USUAL_WRITE_BYTES_MAX);
        const roomBytes = log.openBytes + usual + spared;
        this.#refused = { bytes: usual, roomBytes, garbageBytes: space.shortage.garbageBytes };
        throw memoryFull();
      }
    }
    if (!isFreeing) this.#refused = undefined;
    this.#valueBytes += valueBytes;
  }

  /** Adapts the length of segments to the size of the store. O(segments). */
  fitSegments(): void {
    const { identity } = this.#context;
    const { segmentBytesMin, segmentBytesMax } = this.#options;
    const total = this.#bytes;
    let bytes = segmentBytesMin;
    while (2 * bytes <= Math.min(segmentBytesMax, total * SEGMENT_SHARE)) bytes *= 2;
    // No other thread has a copy.
    (identity as { maxSegmentSize: number }).maxSegmentSize = bytes;
  }

  /** The bytes that callers have written so far. */
  get #written(): number {
    const { control } = this.#context;
    return (
      this.#logBytes + control.get(Field.bytesRemoved) - control.get(Field.bytesRelocated) + this.#valueBytes
    );
  }

  /** The size of the log and the separate values. */
  get #bytes(): number {
    return this.#logBytes + this.#context.control.get(Field.valueBytes);
  }

  get #logBytes(): number {
    const { log, segments } = this.#context;
    return segments.inOrder.reduce((sum, { bytes }) => sum + bytes, log.openBytes);
  }

  #mark(written: number): void {
    const { graceBytes } = this.#options;
    this.#markedAt = written;
    this.fitSegments();
    this.readers?.noteGrowth(written);
    const { account, warn } = this.#context.memoryTerms;
    if (account.limitBytes === Infinity) account.warnIfShort(warn, 0);
    if (graceBytes === Infinity) return;
    this.#marks.push({ written, time: this.#ledger.time });
    while (written - this.#marks[0]!.written > graceBytes)
      this.#ledger.graceEndedBy = this.#marks.shift()!.time;
  }

  /** Turns expired entries into garbage. O(keys with an expiry time). */
  #sweep(written: number): void {
    this.#sweptAt = written;
    const horizon = this.#ledger.horizonAt();
    for (;;) {
      const sweep = new ExpirySweep(this.#context, () => horizon);
      if (!sweep.isDone) sweep.step(Infinity);
      if (sweep.keysSwept === 0) return;
    }
  }

  /** Gives up more with each step, until the writes fit; false if they do not. */
  #makeRoom(fits: () => boolean, isFreeing: boolean, written: number): boolean {
    const ledger = this.#ledger;
    if (this.#options.graceBytes !== Infinity) ledger.graceEndedBy = ledger.time;
    if (!isFreeing) this.#sweep(written);
    ledger.isMakingRoom = true;
    try {
      if (this.#compactUntil(fits, false) || isFreeing) return true;
      if (this.#passes.canFree && this.#compactUntil(fits, true)) return true;
    } finally {
      ledger.isMakingRoom = false;
    }
    this.onShortage?.();
    if (fits()) return true;
    if (written - this.#collectedAt < COLLECTION_BYTES) return false;
    this.#collectedAt = written;
    leftMemory.collect();
    return fits();
  }

  #compactUntil(fits: () => boolean, isForced: boolean): boolean {
    const pass = this.#passes.begin(isForced);
    while (!fits()) if (!pass.step()) return fits();
    return true;
  }
}
