/**
 * Terms are sorted by type first, so a bound of another type selects everything or nothing. That is worth a warning. A `Date`
 * is compared as text where the index has dates as text, as JSON makes them.
 */
import { types } from 'node:util';
import { joinBytes } from '@htkv/state';
import { encodings, type KeyPart, type KvStore } from '@htkv/store';
import { encodeTuple } from '@htkv/store/internal';

import type { Terms } from './definitions.ts';
import { termBytesOf, type Index } from './layout.ts';
import { TextPrefixes } from './text-prefixes.ts';

/** Bounds by name, and other options of a range. */
export type TermRange = Readonly<Record<string, unknown>>;

const ISO_DATE = /^(?:\d{4}|[+-]\d{6})-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/;

export class BoundTypes {
  readonly #root: KvStore;
  /** Lists of types that the index is known to have. */
  readonly #confirmed = new Set<string>(['']);
  readonly #prefixes = new TextPrefixes();
  #hasWarned = false;

  constructor(root: KvStore) {
    this.#root = root;
  }

  /** Whether the index has had terms with the types of all bounds. */
  areConfirmed(range: TermRange): boolean {
    for (const name in range) {
      const bound = range[name];
      if (Array.isArray(bound) && !this.#confirmed.has(typesOf(bound as Terms))) return false;
    }
    return true;
  }

  /** Warns, in the background, of a string as the prefix of compound terms. */
  checkPrefix(index: Index, range: object): void {
    void this.#prefixes.check(range, `the values in the index ${JSON.stringify(index.name)}`, (prefix) =>
      this.#lastTerms(index, encodeTuple([prefix]).subarray(0, -1)),
    );
  }

  /** The range that the program has meant. Reads an entry or two for each part of a bound. */
  async adapted(index: Index, range: TermRange): Promise<TermRange> {
    const adapted = { ...range };
    for (const [name, bound] of Object.entries(range))
      if (Array.isArray(bound)) adapted[name] = await this.#adaptedBound(index, bound as Terms);
    return adapted;
  }

  async #adaptedBound(index: Index, bound: Terms): Promise<Terms> {
    if (this.#confirmed.has(typesOf(bound))) return bound;
    const parts = [...bound];
    let isConfirmed = true;
    for (const [at, part] of bound.entries()) {
      if (typeOf(part) === 'other') continue;
      const before = encodeTuple(parts.slice(0, at));
      const sample = (await this.#lastTerms(index, before))?.[at];
      if (sample !== undefined && typeOf(sample) === typeOf(part)) continue;
      isConfirmed = false;
      if (sample === undefined || typeOf(sample) === 'other') continue;
      if (await this.#lastTerms(index, joinBytes(before, encodeTuple([part]).subarray(0, 1)))) continue;
      const isDateText = types.isDate(part) && typeof sample === 'string' && ISO_DATE.test(sample);
      if (isDateText) parts[at] = part.toISOString();
      this.#warn(index, part, sample, isDateText);
    }
    if (isConfirmed) this.#confirmed.add(typesOf(bound));
    return parts;
  }

  /** The terms of the last entry that begins with these bytes. */
  async #lastTerms(index: Index, start: Uint8Array): Promise<Terms | undefined> {
    try {
      const range = { prefix: joinBytes(index.prefix, start), reverse: true, limit: 1 };
      const [entry] = await this.#root.entries(range).toArray();
      return entry && encodings.tuple.decode(termBytesOf(index, ...entry));
    } catch {
      // The query reports what is wrong with the entries in its own range.
      return undefined;
    }
  }

  #warn({ name }: Index, part: KeyPart, sample: KeyPart, isDateText: boolean): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    const effect = isDateText
      ? 'the bound was converted to an ISO date string; pass date.toISOString() to avoid this warning'
      : 'the bound matches everything or nothing; convert it to the indexed type';
    process.emitWarning(
      `a query bound is a ${typeOf(part)}, ` +
        `but the index ${JSON.stringify(name)} contains a ${typeOf(sample)}, so ${effect}`,
      { code: 'HTKV_BOUND_TYPE' },
    );
  }
}

/** `null`, booleans and bytes are `other`: programs use them as bounds below or above all terms. */
function typeOf(part: KeyPart): string {
  if (typeof part === 'object') return types.isDate(part) ? 'Date' : 'other';
  return typeof part === 'boolean' ? 'other' : typeof part;
}

function typesOf(bound: Terms): string {
  return bound.length === 1 ? typeOf(bound[0]!) : bound.map(typeOf).join();
}
