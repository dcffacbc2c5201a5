/**
 * The blocks of changes: whole commits, each its writes and then its time. Numbers are little-endian.
 *
 * ```
 * write    flags u8 | key length u16 | value length u32 | version f64 | timestamp f64 | expiry time f64, if flagged | key | value
 * commit   writes, the last one flagged | time f64
 * ```
 */
import type { BorrowedWrite } from '@htkv/engine/internal';
import type { Mutation } from '@htkv/state';

const DELETE = 1;
const EXPIRES = 2;
const SYSTEM = 4;
const LAST = 8;
const WRITE_BYTES = 23;
const TIME_BYTES = 8;
/** Up to this length, a loop copies as fast as `set` with a new view, and leaves no garbage. */
const LOOP_BYTES_MAX = 512;

export interface Commit {
  readonly time: number;
  /** They borrow the bytes of the block. */
  readonly writes: readonly Mutation[];
}

export class CommitWriter {
  #bytes = new Uint8Array();
  #view = new DataView(this.#bytes.buffer);
  /** The memory that was last copied from. */
  #source: Uint8Array = this.#bytes;
  #sourceView: DataView = this.#view;
  readonly #allocate: (bytes: number) => Uint8Array<ArrayBuffer>;
  length = 0;

  constructor(allocate: (bytes: number) => Uint8Array<ArrayBuffer>) {
    this.#allocate = allocate;
  }

  add(write: BorrowedWrite): void {
    const { keyBytes, valueBytes } = write;
    const endMax = this.length + WRITE_BYTES + 2 * TIME_BYTES + keyBytes + valueBytes;
    if (endMax > this.#bytes.length) this.#grow(endMax);
    const view = this.#view;
    let at = this.length;
    const kind =
      (write.isDelete ? DELETE : 0) | (write.expires ? EXPIRES : 0) | (write.isSystem ? SYSTEM : 0);
    view.setUint8(at, kind | (write.endsBatch ? LAST : 0));
    view.setUint16(at + 1, keyBytes, true);
    view.setUint32(at + 3, valueBytes, true);
    view.setFloat64(at + 7, write.version, true);
    view.setFloat64(at + 15, write.timestamp, true);
    at += WRITE_BYTES;
    if (write.expires) {
      view.setFloat64(at, write.expiresAt, true);
      at += TIME_BYTES;
    }
    this.#copy(write.page, write.keyStart, keyBytes, at);
    this.#copy(write.values, write.valueStart, valueBytes, at + keyBytes);
    this.length = at + keyBytes + valueBytes;
  }

  /** Follows the last write of a commit. Returns the offset of the time, for {@link lowerTime}. */
  endCommit(time: number): number {
    const at = this.length;
    this.#view.setFloat64(at, time, true);
    this.length += TIME_BYTES;
    return at;
  }

  lowerTime(offset: number, time: number): void {
    this.#view.setFloat64(offset, Math.min(time, this.#view.getFloat64(offset, true)), true);
  }

  /** The block so far, owned by the caller. */
  take(): Uint8Array {
    const block = this.#bytes.subarray(0, this.length);
    this.#bytes = new Uint8Array();
    this.length = 0;
    return block;
  }

  #copy(source: Uint8Array, start: number, length: number, at: number): void {
    if (length > LOOP_BYTES_MAX) return this.#bytes.set(source.subarray(start, start + length), at);
    if (source !== this.#source) {
      this.#source = source;
      this.#sourceView = new DataView(source.buffer, source.byteOffset, source.length);
    }
    const from = this.#sourceView;
    const to = this.#view;
    let done = 0;
    for (; done + 4 <= length; done += 4) to.setInt32(at + done, from.getInt32(start + done, true), true);
    for (; done < length; done += 1) to.setUint8(at + done, from.getUint8(start + done));
  }

  #grow(bytes: number): void {
    const grown = this.#allocate(Math.max(bytes, 2 * this.length));
    grown.set(this.#bytes.subarray(0, this.length));
    this.#bytes = grown;
    this.#view = new DataView(grown.buffer);
  }
}

/** The commits of blocks whose checksums are verified. */
export function* commitsOf(blocks: readonly Uint8Array[]): Generator<Commit, void, undefined> {
  for (const block of blocks) yield* commitsOfBlock(block);
}

function* commitsOfBlock(block: Uint8Array): Generator<Commit, void, undefined> {
  const view = new DataView(block.buffer, block.byteOffset, block.length);
  let writes: Mutation[] = [];
  for (let at = 0; at < block.length;) {
    const flags = view.getUint8(at);
    const keyBytes = view.getUint16(at + 1, true);
    const valueBytes = view.getUint32(at + 3, true);
    const version = view.getFloat64(at + 7, true);
    const timestamp = view.getFloat64(at + 15, true);
    at += WRITE_BYTES;
    const expiresAt = (flags & EXPIRES) === 0 ? undefined : view.getFloat64(at, true);
    if (expiresAt !== undefined) at += TIME_BYTES;
    const key = block.subarray(at, (at += keyBytes));
    const value = block.subarray(at, (at += valueBytes));
    const system = (flags & SYSTEM) === 0 ? undefined : true;
    if ((flags & DELETE) === 0)
      writes.push({ type: 'set', key, value, version, timestamp, expiresAt, system });
    else writes.push({ type: 'delete', key, version, timestamp, system });
    if ((flags & LAST) === 0) continue;
    yield { time: view.getFloat64(at, true), writes };
    at += TIME_BYTES;
    writes = [];
  }
}
