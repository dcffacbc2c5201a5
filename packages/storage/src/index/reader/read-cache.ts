/**
 * Copies of records that were read from files, shared by all threads.
 *
 * Eviction follows S3-FIFO (Yang et al., SOSP 2023). A record enters a small probation queue, and moves to the main
 * queue when it is read again, so a scan only displaces records that were read once. Each queue is a circular buffer
 * whose head overwrites its oldest records. The cell of an overwritten record stays in the table as a ghost, which
 * shows that a miss is a repeated read.
 *
 * Nothing is ever invalidated. A record is identified by the id of its segment, which unlike a slot is never
 * reused, and by its offset; only committed records are added, and those never change.
 *
 * Nothing is locked either, because the cache is trusted no more than a file: a hit is copied out, and then verified by
 * the record's checksum, which is seeded with its segment and offset. So whatever a thread leaves when it races with
 * another, stalls or dies, is a miss.
 *
 * ```
 * | hits, misses | head and lap of each queue | table: buckets of eight cells | probation queue | main queue |
 * ```
 */
import { copyWords } from '../../base/copy-words.ts';
import { UNIT_LOG2 } from '../../format/geometry.ts';
import { newImage, type LogImage } from '../../format/page-walk.ts';
import { checkRecord, UNITS_MASK } from '../../format/record.ts';
import type { Segment } from '../../segment/segment.ts';

/** Figures of the read cache, of all threads, since the store was opened. */
export interface ReadCacheStats {
  /** The cache's share of `memoryBudget`, and the bytes of the records in it. */
  readonly budget: number;
  readonly bytes: number;
  /** Lookups of records whose pages were not in memory: those that the cache served, and the others. */
  readonly hits: number;
  readonly misses: number;
  /** From 0 to 1; 0 before the first lookup. */
  readonly hitRate: number;
}

type CachedSegment = Pick<Segment, 'segmentId' | 'seed'>;

/** A circular buffer of records. All positions and sizes are in words of the cache. */
interface Queue {
  readonly start: number;
  readonly size: number;
  /** The words that hold the position of the next record, counted from `start`, and how often that has wrapped. */
  readonly head: number;
  readonly lap: number;
}

/**
 * The words of a cell: which record it refers to, and at which word and in which lap of its queue that was
 * added.
 */
const Cell = { segmentId: 0, offset: 1, at: 2, lap: 3 } as const;
const CELL_WORDS = 4;
const BUCKET_WORDS = 8 * CELL_WORDS;
const Counter = { hits: 0, misses: 1 } as const;
const HEADS = 16;
const TABLE = 32;

/** Shares of the memory: a cell for every 128 bytes, and a quarter of the rest for probation. */
const TABLE_SHARE = 1 / 8;
const PROBATION_SHARE = 1 / 4;
/** A ghost counts for this many laps of its queue: for probation, about as many records as the cache holds. */
const GHOST_LAPS = 4;
/** A record that is read this far into its lap of the main queue is added again, before the head overwrites it. */
const RENEWAL_LAPS = 3 / 4;

export class ReadCache {
  /** Holds the record of the last hit, from its start. Borrowed until the next one. */
  image: LogImage = newImage(0);
  #words: Int32Array;
  #counters: BigInt64Array;
  readonly #buckets: number;
  readonly #probation: Queue;
  readonly #main: Queue;
  /** The cell of the record that this thread read last, or -1. */
  #lastCell = -1;

  constructor(memory: ArrayBuffer | SharedArrayBuffer) {
    this.#words = new Int32Array(memory);
    this.#counters = new BigInt64Array(memory);
    const { length } = this.#words;
    this.#buckets = Math.floor((length * TABLE_SHARE) / BUCKET_WORDS);
    const start = TABLE + this.#buckets * BUCKET_WORDS;
    const size = Math.floor((length - start) * PROBATION_SHARE);
    this.#probation = { start, size, head: HEADS, lap: HEADS + 1 };
    this.#main = { start: start + size, size: length - start - size, head: HEADS + 2, lap: HEADS + 3 };
  }

  get stats(): ReadCacheStats {
    const words = this.#words;
    const used = ({ size, head, lap }: Queue): number => (words[lap] === 0 ? words[head]! : size);
    const hits = Number(Atomics.load(this.#counters, Counter.hits));
    const misses = Number(Atomics.load(this.#counters, Counter.misses));
    const bytes = 4 * (used(this.#probation) + used(this.#main));
    return { budget: words.byteLength, bytes, hits, misses, hitRate: hits / Math.max(1, hits + misses) };
  }

  /** Whether the record at `offset` of a segment is cached; copies it to {@link image}. O(record). */
  read(segment: CachedSegment, offset: number): boolean {
    const cell = this.#find(segment.segmentId, offset);
    const isHit = cell >= 0 && this.#age(cell) <= 1 && this.#copyOut(cell, segment.seed, offset);
    Atomics.add(this.#counters, isHit ? Counter.hits : Counter.misses, 1n);
    if (isHit && this.#isDueForMain(cell)) this.#append(this.#main, cell, this.image.words, 0);
    this.#lastCell = cell;
    return isHit;
  }

  /** Adds the verified and committed record at word `from` of `source`, after a miss. O(record). */
  add({ segmentId }: CachedSegment, offset: number, source: Int32Array, from: number): void {
    if (recordWords(source[from]!) > this.#probation.size) return;
    const ghost = this.#find(segmentId, offset);
    const isRepeated = ghost >= 0 && this.#age(ghost) <= GHOST_LAPS;
    const cell = ghost >= 0 ? ghost : this.#victim(segmentId, offset);
    this.#words[cell + Cell.segmentId] = segmentId;
    this.#words[cell + Cell.offset] = offset;
    this.#append(isRepeated ? this.#main : this.#probation, cell, source, from);
    this.#lastCell = cell;
  }

  /** Drops its memory after the store was closed; no record is read any more. */
  release(): void {
    this.#words = this.#words.slice(0, TABLE);
    this.#counters = this.#counters.slice(0, 2);
    this.image = newImage(0);
  }

  #bucket(segmentId: number, offset: number): number {
    const mixed = Math.imul(offset ^ Math.imul(segmentId, 0x9e3779b1), 0x85ebca6b);
    const hash = Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35) >>> 2;
    return TABLE + (hash % this.#buckets) * BUCKET_WORDS;
  }

  /** The cell that refers to a record, or -1. */
  #find(segmentId: number, offset: number): number {
    const words = this.#words;
    const bucket = this.#bucket(segmentId, offset);
    for (let cell = bucket; cell < bucket + BUCKET_WORDS; cell += CELL_WORDS) {
      if (words[cell + Cell.offset] === offset && words[cell + Cell.segmentId] === segmentId) return cell;
    }
    return -1;
  }

  /** The cell that a new record takes: the oldest of its bucket, and that of a record in the main queue last. */
  #victim(segmentId: number, offset: number): number {
    const bucket = this.#bucket(segmentId, offset);
    let victim = bucket;
    let highest = Number.NEGATIVE_INFINITY;
    for (let cell = bucket; cell < bucket + BUCKET_WORDS; cell += CELL_WORDS) {
      if (this.#words[cell + Cell.offset] === 0) return cell;
      const rank = this.#age(cell) + (this.#queueOf(cell) === this.#main ? 0 : 1);
      if (rank <= highest) continue;
      victim = cell;
      highest = rank;
    }
    return victim;
  }

  #queueOf(cell: number): Queue {
    return this.#words[cell + Cell.at]! < this.#main.start ? this.#probation : this.#main;
  }

  /**
   * Laps that the head of its queue has made since a cell's record was added. Above 1, the record is
   * overwritten.
   */
  #age(cell: number): number {
    const words = this.#words;
    const { start, size, head, lap } = this.#queueOf(cell);
    const laps = (words[lap]! - words[cell + Cell.lap]!) | 0;
    return laps + (start + words[head]! - words[cell + Cell.at]!) / size;
  }

  /** Whether a hit moves its record to the head of the main queue. */
  #isDueForMain(cell: number): boolean {
    if (this.#queueOf(cell) === this.#main) return this.#age(cell) > RENEWAL_LAPS;
    // One call may read its record several times in a row, which does not show that the record is hot.
    return cell !== this.#lastCell;
  }

  /** Copies a cell's record to {@link image}; false if it is not the record at `offset` of the segment with that seed. */
  #copyOut(cell: number, seed: number, offset: number): boolean {
    const words = this.#words;
    const at = words[cell + Cell.at]!;
    const count = recordWords(words[at]!);
    if (count > this.#probation.size || at + count > words.length) return false;
    if (count > this.image.words.length) this.image = newImage(4 * count);
    const { image } = this;
    copyWords(words, at, image.words, 0, count);
    return checkRecord(image.bytes, image.view, 4 * count, seed, offset);
  }

  #append({ start, size, head, lap }: Queue, cell: number, source: Int32Array, from: number): void {
    const words = this.#words;
    const count = recordWords(source[from]!);
    let position = words[head]!;
    if (position < 0 || position + count > size) {
      position = 0;
      words[lap]! += 1;
    }
    words[head] = position + count;
    copyWords(source, from, words, start + position, count);
    words[cell + Cell.at] = start + position;
    words[cell + Cell.lap] = words[lap]!;
  }
}

/** Length in words of the record that begins with the word `first`. */
function recordWords(first: number): number {
  return (first & UNITS_MASK) << (UNIT_LOG2 - 2);
}
