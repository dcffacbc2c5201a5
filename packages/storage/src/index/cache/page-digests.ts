/**
 * Lets a write replace a record on disk without reading it. An unconditional write only needs to know the length of
 * that record, that it is a plain set, and that it has the same key. The digest of a page holds this in 8 bytes a record:
 *
 * ```
 * words: | -1 | segment id | page | entries |  | unit, 16 bits of the fingerprint | its other 32 bits | ...
 * ```
 *
 * An entry ends where the next one begins. One without a fingerprint covers other items, or marks the end. A digest
 * is made with one read of its page, once writes have read several of its records. It verifies no checksums: a damaged
 * length contradicts the other lengths, and a damaged key does not match.
 *
 * Digests are appended to frames of the ring, and shared by all threads. Nothing is invalidated: a digest is
 * recognised by its header, which no entry can look like, and written pages never change. The header is written last,
 * so a thread that dies leaves nothing to repair. The caller holds the writer lock.
 */
import { CodedError } from '@htkv/base';

import { UNIT_LOG2 } from '../../format/geometry.ts';
import { PageWalk, type LogImage } from '../../format/page-walk.ts';
import {
  isPlainAt,
  isRecordHeader,
  keyLengthAt,
  keyWordAt,
  systemAt,
  valueLengthAt,
} from '../../format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../../format/segment-header.ts';
import { PageReader } from '../../segment/page-reader.ts';
import type { PageRing } from '../../segment/page-ring.ts';
import type { SegmentContext } from '../../segment/segment-context.ts';
import type { Segment } from '../../segment/segment.ts';
import type { ControlBlock } from '../../threads/control-block.ts';
import { Word } from '../../threads/shared-memory.ts';
import { Field } from '../../threads/store-fields.ts';
import { FINGERPRINT_KEY_BYTES_MAX, KeyFingerprint } from './key-fingerprint.ts';

/** Reading a record from a disk takes about as long as reading and digesting 32 KiB, so a page gets a digest after so many reads. */
const BYTES_PER_READ_LOG2 = 15;
const READS_BEFORE_MIN = 8;
/**
 * No digest is made while digests and the busy pages of the read cache fill this share of the ring: replacing what is in use would
 * cost more than it saves.
 */
const RING_SHARE_MAX = 3 / 4;
const Header = { mark: 0, segmentId: 1, page: 2, entries: 3 } as const;
const HEADER_WORDS = 4;
const MARK = -1;
/** Among records of similar lengths, an entry is at most this far from its interpolated index. */
const NEAR = 4;

/**
 * Called by work that has stopped at a damaged record, and continues when that is replaced. From now on writes read
 * what they replace, so that they can report it. Returns true the first time: the record may be replaced already.
 */
export function endBlindWrites(control: ControlBlock): boolean {
  if (control.get(Field.damageReplaced) > 0) return false;
  control.set(Field.damageReplaced, 1);
  return true;
}

/** A key of `bytes` bytes, zero-filled to a whole word. */
interface KeyWords {
  readonly words: Int32Array;
  readonly bytes: number;
  readonly system: true | undefined;
}

export class PageDigests {
  readonly #context: SegmentContext;
  readonly #ring: PageRing;
  readonly #fingerprint: KeyFingerprint;
  readonly #page: PageReader;
  /** The entries of the digest that is being made. */
  #entries: Int32Array | undefined;

  constructor(context: SegmentContext) {
    this.#context = context;
    this.#ring = context.ring;
    this.#fingerprint = new KeyFingerprint(context.shared.fingerprintFactors);
    this.#page = new PageReader(context.ring);
  }

  /** Length in units of the record at `address`, if it is known to be a plain set of `key`; otherwise 0. May evict a page. */
  unitsOf(address: number, key: KeyWords): number {
    const { ring, identity, control } = this.#context;
    if (key.system === true || key.bytes > FINGERPRINT_KEY_BYTES_MAX) return 0;
    if (identity.tolerateDamage === true || control.get(Field.damageReplaced) > 0) return 0;
    const digest = this.#digestFor(address);
    if (digest < 0) return 0;
    const { words } = ring;
    const unit = (ring.addresses.offsetOf(address) & (ring.pageBytes - 1)) >>> UNIT_LOG2;
    const at = this.#entryAt(digest, unit);
    const fingerprint = this.#fingerprint;
    fingerprint.compute(key.words, 0, key.bytes);
    const { high, low } = fingerprint;
    if (high === 0 || words[at + 1] !== high || words[at] !== ((unit << 16) | low)) return 0;
    ring.renew(digest);
    // The end of a page of the largest size is stored as unit 0.
    return ((words[at + 2]! >>> 16) - unit) & 0xffff;
  }

  /** Word of the ring at which the digest of the page of `address` begins, or -1. */
  #digestFor(address: number): number {
    const { ring, segments } = this.#context;
    const { words, digests } = ring;
    const segment = segments.at(ring.addresses.slotOf(address));
    const page = ring.pageOf(address);
    const at = digests[page]! - 1;
    const isDigest = at >= 0 && ring.holdsDigests(at) && words[at + Header.mark] === MARK;
    if (
      isDigest &&
      words[at + Header.segmentId] === (segment.segmentId | 0) &&
      words[at + Header.page] === page
    )
      return at;
    const reads = Math.max(0, -digests[page]!);
    const isDue = reads >= Math.max(READS_BEFORE_MIN, ring.pageBytes >>> BYTES_PER_READ_LOG2);
    const made = isDue ? this.#make(segment, address) : -1;
    digests[page] = isDue ? made + 1 : -(reads + 1);
    return made;
  }

  /** Word of the first entry that does not begin before `unit`, or of the last one. */
  #entryAt(digest: number, unit: number): number {
    const { words, pageBytes } = this.#ring;
    const first = digest + HEADER_WORDS;
    let low = 0;
    let high = words[digest + Header.entries]! - 1;
    const guess = (((unit << UNIT_LOG2) / pageBytes) * high) | 0;
    if (guess > NEAR && words[first + 2 * (guess - NEAR)]! >>> 16 < unit) low = guess - NEAR;
    if (guess + NEAR < high && words[first + 2 * (guess + NEAR)]! >>> 16 >= unit) high = guess + NEAR;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (words[first + 2 * middle]! >>> 16 < unit) low = middle + 1;
      else high = middle;
    }
    return first + 2 * low;
  }

  /** Makes a digest and returns its word; -1 if there is no space for it, or its page cannot be read. */
  #make(segment: Segment, address: number): number {
    const { ring, shared, randomBytes } = this.#context;
    const offset = ring.addresses.offsetOf(address);
    if (this.#freeWords === 0 && !this.#freeFrame()) return -1;
    try {
      this.#page.loadWhole(segment, offset, false);
    } catch (error) {
      // Reading the record reports the error, if it concerns that record.
      if (error instanceof CodedError) return -1;
      throw error;
    }
    if (shared.words[Word.hasFactors] === 0) {
      const { fingerprintFactors: factors } = shared;
      factors.set(new Int32Array(Uint8Array.from(randomBytes(factors.byteLength)).buffer));
      shared.words[Word.hasFactors] = 1;
    }
    const entries = this.#entriesOf(this.#page.image, offset < ring.pageBytes ? SEGMENT_HEADER_BYTES : 0);
    const at = this.#reserve(HEADER_WORDS + entries.length);
    if (at < 0) return -1;
    const { words } = ring;
    words.set(entries, at + HEADER_WORDS);
    words[at + Header.segmentId] = segment.segmentId;
    words[at + Header.page] = ring.pageOf(address);
    words[at + Header.entries] = entries.length / 2;
    words[at + Header.mark] = MARK;
    return at;
  }

  /** The entries for a page, from byte `start` up to the first item with an impossible length; borrowed. */
  #entriesOf(image: LogImage, start: number): Int32Array {
    const { pageBytes } = this.#ring;
    // Two entries cover at least a record and another item, of 64 and 16 bytes.
    const entries = (this.#entries ??= new Int32Array(pageBytes / 16));
    const fingerprint = this.#fingerprint;
    const { words } = image;
    const walk = new PageWalk(image.view, start, pageBytes);
    let used = 0;
    let end = start;
    const add = (from: number, high: number, low: number): void => {
      entries[used] = ((from >>> UNIT_LOG2) << 16) | low;
      entries[used + 1] = high;
      used += 2;
    };
    while (walk.next()) {
      const { at: from } = walk;
      if (!isReplaceable(image, from)) continue;
      if (from > end) add(end, 0, 0);
      fingerprint.compute(words, keyWordAt(words, from >>> 2), keyLengthAt(words, from >>> 2));
      add(from, fingerprint.high, fingerprint.low);
      end = from + walk.bytes;
    }
    add(end, 0, 0);
    return entries.subarray(0, used);
  }

  #freeFrame(): boolean {
    const { ring, segments } = this.#context;
    const left = ring.frames * RING_SHARE_MAX - ring.digestFrames;
    return left >= 1 && left - ring.busyCopyFrames >= 1 && ring.freeFrame(segments.last);
  }

  /** The space that is left in the newest frame of digests. */
  get #freeWords(): number {
    const head = this.#context.shared.words[Word.nextDigest]!;
    return this.#ring.holdsDigests(head) ? -head & (this.#ring.pageBytes / 4 - 1) : 0;
  }

  #reserve(count: number): number {
    const { ring, shared } = this.#context;
    let at = shared.words[Word.nextDigest]!;
    if (count > this.#freeWords) {
      shared.words[Word.nextDigest] = 0;
      if (!this.#freeFrame()) return -1;
      at = ring.enterDigests();
    }
    shared.words[Word.nextDigest] = at + count;
    return at;
  }
}

/** Whether the item at byte `from` is a plain set of a user's key that has a fingerprint. */
function isReplaceable({ words, view, bytes }: LogImage, from: number): boolean {
  const at = from >>> 2;
  if (!isPlainAt(words, at) || systemAt(words, at) === true || !isRecordHeader(view, from, bytes.length))
    return false;
  // A record with an empty value may be a delete whose type is damaged.
  return keyLengthAt(words, at) <= FINGERPRINT_KEY_BYTES_MAX && valueLengthAt(words, at) > 0;
}
