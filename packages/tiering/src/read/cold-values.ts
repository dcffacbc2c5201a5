/**
 * Reads values from objects. Values that are close to each other in one object are read together, so that a
 * range over values that were packed in the order of their keys costs few requests. A short value that is
 * read by itself comes with its neighbours, which stay in memory for a while.
 */
import { crc32 } from 'node:zlib';

import { tieringFailure, type Requests } from '@htkv/object-store/internal';
import { behindZeros } from '@htkv/state/internal';
import { ReadSlices } from '@htkv/store/internal';

import { fewAtATime } from '../base/few-at-a-time.ts';
import type { SpareMemory } from '../base/spare-memory.ts';
import type { Place } from '../format/pointer.ts';
import { BLOCK_BYTES, BlockCache } from './block-cache.ts';

/** Maximum gap between two values that are read with one request: reading the gap takes less time than another request. */
const GAP_BYTES_MAX = 64 * 1024;
const REQUEST_BYTES_MAX = 16 * 1024 * 1024;
/** Memory for longer reads is reused. */
const SPARE_BYTES_MIN = 1024 * 1024;
/** Values are checked together up to this size, which {@link behindZeros} can take. */
const BYTES_CHECKED = 512 * 1024;

/** Values that are read with one request: `order[first..end)`, which are in `start..stop` of an object. */
interface Run {
  readonly objectId: string;
  readonly start: number;
  readonly first: number;
  stop: number;
  end: number;
}

export class ColdValues {
  readonly #objects: Requests;
  readonly #cache: BlockCache;
  readonly #spare: SpareMemory;
  /** One time slice for all reads, since several may end at once. */
  readonly #slices = new ReadSlices();
  /** Requests so far. */
  requests = 0;

  constructor(objects: Requests, cacheBytes: number, spare: SpareMemory) {
    this.#objects = objects;
    this.#cache = new BlockCache(cacheBytes);
    this.#spare = spare;
  }

  /**
   * The values at `pointers`, in their order, owned by the caller. Rejects with a code of `TIERING_*`, in
   * time.
   */
  async readAll(pointers: readonly Place[]): Promise<Uint8Array[]> {
    const [only] = pointers;
    if (only !== undefined && pointers.length === 1 && this.#cache.takes(only.valueBytes)) {
      return [await this.#readCached(only)];
    }
    const values: Uint8Array[] = [];
    const order = orderOf(pointers);
    await fewAtATime(runsOf(pointers, order), (run) => this.#readRun(run, pointers, order, values));
    return values;
  }

  async #readCached(pointer: Place): Promise<Uint8Array> {
    const { objectId, offset, valueBytes } = pointer;
    const first = Math.floor(offset / BLOCK_BYTES);
    const last = Math.max(first, Math.floor((offset + valueBytes - 1) / BLOCK_BYTES));
    if (this.#cache.get(objectId, first) === undefined || this.#cache.get(objectId, last) === undefined) {
      this.#load(objectId, first, last);
    }
    const blocks = [first, last].map((block) => this.#cache.get(objectId, block)!);
    const [firstBlock, lastBlock] = await Promise.all(blocks);
    const from = offset - first * BLOCK_BYTES;
    const value = new Uint8Array(valueBytes);
    const begun = firstBlock!.subarray(from, from + valueBytes);
    value.set(begun);
    if (last > first) value.set(lastBlock!.subarray(0, valueBytes - begun.length), begun.length);
    if (crc32(value) === pointer.checksum) return value;
    for (const block of [first, last]) this.#cache.remove(objectId, block);
    throw damaged(pointer);
  }

  /** Reads one block, or two neighbours, with one request. */
  #load(objectId: string, first: number, last: number): void {
    this.requests += 1;
    const start = first * BLOCK_BYTES;
    const length = (last + 1) * BLOCK_BYTES - start;
    const reading = this.#objects.read(objectId, start, length);
    for (let block = first; block <= last; block += 1) {
      const from = block * BLOCK_BYTES - start;
      const part = reading.then((bytes) => (last === first ? bytes : bytes.slice(from, from + BLOCK_BYTES)));
      this.#cache.set(objectId, block, part);
    }
  }

  async #readRun(
    { objectId, start, stop, first, end }: Run,
    pointers: readonly Place[],
    order: Uint32Array,
    values: Uint8Array[],
  ): Promise<void> {
    this.requests += 1;
    const length = stop - start;
    // A run of several values is read into spare memory, and they are copied out. After a failure that memory
    // is not reused, because the read may still write to it.
    const shared = end > first + 1 && length >= SPARE_BYTES_MIN ? this.#spare.take(length) : undefined;
    const bytes = length === 0 ? new Uint8Array() : await this.#objects.read(objectId, start, length, shared);
    for (let next = first; next < end;) {
      const group = neighbours(pointers, order, next, end);
      requireIntact(bytes, start, group);
      for (const { offset, valueBytes } of group) {
        const from = offset - start;
        // A single value is the whole response, and needs no copy.
        values[order[next]!] = end === first + 1 ? bytes : bytes.slice(from, from + valueBytes);
        next += 1;
      }
      if (this.#slices.isOver) await this.#slices.pause();
    }
    if (shared !== undefined) this.#spare.give(shared);
  }
}

/** The pointers from `order[first]` on whose values follow each other without a gap. */
function neighbours(pointers: readonly Place[], order: Uint32Array, first: number, end: number): Place[] {
  const group = [pointers[order[first]!]!];
  const { offset: start, valueBytes } = group[0]!;
  let stop = start + valueBytes;
  for (let at = first + 1; at < end; at += 1) {
    const pointer = pointers[order[at]!]!;
    if (pointer.offset !== stop || stop + pointer.valueBytes - start > BYTES_CHECKED) break;
    stop += pointer.valueBytes;
    group.push(pointer);
  }
  return group;
}

/**
 * Throws `TIERING_CORRUPT` unless the values at `pointers`, which follow each other, are as written. `bytes`
 * begins at byte `start` of the object. One checksum of them all is compared with the combination of theirs:
 * a call for each takes longer than its bytes.
 */
function requireIntact(bytes: Uint8Array, start: number, pointers: readonly Place[]): void {
  const [first] = pointers;
  const from = first!.offset - start;
  let end = from + first!.valueBytes;
  let expected = first!.checksum;
  for (let index = 1; index < pointers.length; index += 1) {
    const { valueBytes, checksum } = pointers[index]!;
    end += valueBytes;
    expected = behindZeros(expected, valueBytes) ^ checksum;
  }
  if (end <= bytes.length && crc32(bytes.subarray(from, end)) === expected >>> 0) return;
  const isDamaged = ({ offset, valueBytes, checksum }: Place): boolean => {
    const value = bytes.subarray(offset - start, offset - start + valueBytes);
    return value.length !== valueBytes || crc32(value) !== checksum;
  };
  throw damaged(pointers.find(isDamaged) ?? pointers[0]!);
}

function damaged({ objectId, offset }: Place): Error {
  return tieringFailure(
    'TIERING_CORRUPT',
    `bucket object ${objectId}: the value at byte ${offset} is damaged; ` +
      'if this recurs, restore the object from a copy of the bucket',
  );
}

/** The indexes of the pointers, sorted by object and offset. Those of a range are mostly sorted already. */
function orderOf(pointers: readonly Place[]): Uint32Array {
  const order = new Uint32Array(pointers.length);
  let isSorted = true;
  for (let index = 1; index < order.length; index += 1) {
    order[index] = index;
    isSorted &&= compare(pointers[index - 1]!, pointers[index]!) <= 0;
  }
  return isSorted ? order : order.sort((one, other) => compare(pointers[one]!, pointers[other]!));
}

function compare(one: Place, other: Place): number {
  if (one.objectId !== other.objectId) return one.objectId < other.objectId ? -1 : 1;
  return one.offset - other.offset;
}

function runsOf(pointers: readonly Place[], order: Uint32Array): Run[] {
  const runs: Run[] = [];
  let last: Run | undefined;
  for (let at = 0; at < order.length; at += 1) {
    const { objectId, offset, valueBytes } = pointers[order[at]!]!;
    const stop = offset + valueBytes;
    const joins =
      last?.objectId === objectId &&
      offset - last.stop <= GAP_BYTES_MAX &&
      stop - last.start <= REQUEST_BYTES_MAX;
    if (last === undefined || !joins) {
      last = { objectId, start: offset, first: at, stop, end: at + 1 };
      runs.push(last);
    } else {
      last.stop = Math.max(last.stop, stop);
      last.end = at + 1;
    }
  }
  return runs;
}
