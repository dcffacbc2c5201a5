/**
 * The reads of one step of long work. Each takes the first of some keys, until their values have {@link STEP_BYTES}. No store tells
 * a size beforehand, so a local one is read key by key, and any other by ranges, whose pages are cut by bytes where they are served.
 */
import { compareBytes } from '@htkv/state';
import { equalBytes } from '@htkv/state/internal';
import type { Awaitable, RangeOptions, StoreTransaction, TransactionEntry } from '@htkv/store';
import { checkRange, hashOfKey, isUnreadableKey, optionsOf, unheld } from '@htkv/store/internal';

import { readOnePastDamage, readPastDamage, type VersionedReader } from '../base/reads.ts';
import type { IndexLayout } from '../catalog/layout.ts';

export const STEP_BYTES: number = 4 * 2 ** 20;
const SIZE_CELLS = 2 ** 16;
/** A survey goes on for about a page, so that many steps share its request. */
const SURVEYED_AT_ONCE = 1000;

export class DamagedDocument {
  readonly error: Error;

  constructor(error: Error) {
    this.error = error;
  }
}

export type StepEntry = TransactionEntry | DamagedDocument | undefined;

export function bytesOf(entry: StepEntry): number {
  return entry === undefined || entry instanceof DamagedDocument ? 0 : entry.value.length;
}

/** `keys` are those of the store below the view, as a range has listed them. No promise if the store is local. */
export function readListed(layout: IndexLayout, keys: readonly Uint8Array[]): Awaitable<StepEntry[]> {
  const { root, backend, isSynchronous } = layout;
  const local = backend.local();
  return local !== undefined || isSynchronous || keys.length <= 1
    ? readSingly(local ?? root, keys)
    : readAsRange(layout, keys);
}

/**
 * Reads documents in the transactions of one piece of work, in any order. Those have to ask for all keys of a step at once, so it
 * first surveys the sizes by a range. It does not notice that a document has grown since.
 */
export class StepReader {
  readonly #layout: IndexLayout;
  /** The size of the largest document with each hash. */
  #sizes: Uint32Array | undefined;
  /** The first and the last of the keys that have been surveyed. */
  #first: Uint8Array | undefined;
  #last: Uint8Array | undefined;

  constructor(layout: IndexLayout) {
    this.#layout = layout;
  }

  /** `keys` are those of the view. */
  async read(transaction: StoreTransaction, keys: readonly Uint8Array[]): Promise<StepEntry[]> {
    const layout = this.#layout;
    const whole = keys.map((key) => layout.documentKey(key));
    if (layout.isSynchronous || layout.backend.local() !== undefined || keys.length <= 1)
      return readSingly(transaction, whole);
    const sorted = whole.toSorted(compareBytes);
    await this.#survey(sorted[0]!, sorted.at(-1)!);
    let count = 0;
    for (let bytes = 0; count < whole.length && bytes < STEP_BYTES; count += 1)
      bytes += this.#sizes?.[cellOf(whole[count]!)] ?? 0;
    return readPastDamage(transaction, whole.slice(0, count), asDamaged);
  }

  async #survey(first: Uint8Array, last: Uint8Array): Promise<void> {
    if (this.#first !== undefined && compareBytes(first, this.#first) < 0) {
      await this.#measure({ lt: this.#first }, undefined);
      this.#first = this.#layout.keys.bytes;
    }
    if (this.#last !== undefined && compareBytes(last, this.#last) <= 0) return;
    this.#last = await this.#measure(this.#last === undefined ? { gte: first } : { gt: this.#last }, last);
    this.#first ??= first;
  }

  /** Passes the range at least up to `needed`, and returns how far it has got. */
  async #measure(range: RangeOptions, needed: Uint8Array | undefined): Promise<Uint8Array | undefined> {
    const layout = this.#layout;
    const sizes = (this.#sizes ??= new Uint32Array(SIZE_CELLS));
    let [count, bytes, reached] = [0, 0, needed];
    for await (const [key, entry] of entriesPastDamage(layout, { ...range, prefix: layout.keys.bytes })) {
      const cell = cellOf(key);
      sizes[cell] = Math.max(sizes[cell]!, bytesOf(entry));
      count += 1;
      bytes += bytesOf(entry);
      if (needed === undefined || compareBytes(key, needed) < 0) continue;
      reached = key;
      if (count % SURVEYED_AT_ONCE === 0 || isFull(bytes, entry)) break;
    }
    return reached;
  }
}

/** A server's page ends before the entry that would exceed a step, and the next page would be fetched only for that one. */
function isFull(bytes: number, last: StepEntry): boolean {
  return bytes + bytesOf(last) > STEP_BYTES;
}

function cellOf(key: Uint8Array): number {
  return hashOfKey(key) & (SIZE_CELLS - 1);
}

export function asDamaged(error: Error): DamagedDocument {
  return new DamagedDocument(error);
}

function readSingly(
  reader: VersionedReader,
  keys: readonly Uint8Array[],
  entries: StepEntry[] = [],
  bytesBefore = 0,
): Awaitable<StepEntry[]> {
  for (let bytes = bytesBefore; entries.length < keys.length && bytes < STEP_BYTES;) {
    const entry = readOnePastDamage(reader, keys[entries.length]!, asDamaged);
    if (entry instanceof Promise)
      return entry.then((read) => readSingly(reader, keys, [...entries, read], bytes + bytesOf(read)));
    entries.push(entry);
    bytes += bytesOf(entry);
  }
  return entries;
}

async function readAsRange(layout: IndexLayout, keys: readonly Uint8Array[]): Promise<StepEntry[]> {
  const [first, last] = [keys[0]!, keys.at(-1)!];
  const reverse = compareBytes(first, last) > 0;
  const range = reverse ? { gte: last, lte: first, reverse } : { gte: first, lte: last };
  const entries: StepEntry[] = [];
  let bytes = 0;
  for await (const [key, entry] of entriesPastDamage(layout, range)) {
    // Keys may have been deleted and added since they were listed.
    while (compareBytes(keys[entries.length]!, key) * (reverse ? -1 : 1) < 0) entries.push(undefined);
    if (!equalBytes(keys[entries.length]!, key)) continue;
    entries.push(entry);
    bytes += bytesOf(entry);
    if (isFull(bytes, entry) || entries.length === keys.length) return entries;
  }
  return keys.map((_, at) => entries[at]);
}

async function* entriesPastDamage(
  { root }: IndexLayout,
  range: RangeOptions,
): AsyncGenerator<[key: Uint8Array, entry: StepEntry]> {
  let passed: Uint8Array | undefined;
  const rest = (): RangeOptions => optionsOf(checkRange(range), Infinity, passed);
  for (;;) {
    try {
      for await (const item of unheld(root.fullEntries(rest()))) {
        passed = item[0];
        yield item;
      }
      return;
    } catch (error) {
      if (!isUnreadableKey(error)) throw error;
    }
    [passed] = await root.keys({ ...rest(), limit: 1 }).toArray();
    if (passed === undefined) return;
    yield [passed, await readOnePastDamage(root, passed, asDamaged)];
  }
}
