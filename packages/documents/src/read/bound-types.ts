/**
 * Refuses queries whose bounds do not have the shape of an index's terms. A `Date` is compared as text where the index has dates as
 * text, as JSON makes them.
 */
import { types } from 'node:util';
import { joinBytes } from '@htkv/state/internal';
import { encodings, type KvStore } from '@htkv/store';
import { run } from '@htkv/store/internal';

import type { Terms } from '../catalog/definitions.ts';
import { termBytesOf, type Index } from '../catalog/layout.ts';
import { sampleAtOnce } from './direct-reads.ts';
import { compareShape, ISO_DATE, shapeError, typesOf } from './tuple-shapes.ts';

/** Bounds by name, and other options of a range. */
export type TermRange = Readonly<Record<string, unknown>>;

export class BoundTypes {
  readonly #root: KvStore;
  /** By the name of a bound: the lists of types that need no further check. */
  readonly #confirmed = new Map<string, Set<string>>();
  readonly #subject: string;

  constructor(root: KvStore, name: string) {
    this.#root = root;
    this.#subject = `the values in the index ${JSON.stringify(name)}`;
  }

  /** Whether the types of all bounds have been compared with the index. */
  areConfirmed(range: TermRange): boolean {
    for (const name in range) {
      const bound = range[name];
      if (!Array.isArray(bound) || bound.length === 0) continue;
      if (this.#confirmed.get(name)?.has(typesOf(bound as Terms)) !== true) return false;
    }
    return true;
  }

  /** The range that the program has meant, or a `TypeError`. Reads one entry for a bound that fits, and a few for each part of another. */
  async adapted(index: Index, range: TermRange): Promise<TermRange> {
    const adapted = { ...range };
    for (const [name, bound] of Object.entries(range))
      if (!this.areConfirmed({ [name]: bound }))
        adapted[name] = await this.#adaptedBound(index, name, bound as Terms);
    return adapted;
  }

  async #adaptedBound(index: Index, name: string, bound: Terms): Promise<Terms> {
    const shape = await run(
      compareShape(name, bound, (start, limit) => this.#lastTerms(index, start, limit)),
    );
    if (shape === 'unknown') return bound;
    if (shape !== 'fits') {
      const [part, stored] = [bound[shape.at], shape.stored[shape.at]];
      if (types.isDate(part) && typeof stored === 'string' && ISO_DATE.test(stored))
        return this.#adaptedBound(index, name, bound.with(shape.at, part.toISOString()));
      throw shapeError(this.#subject, name, bound, shape);
    }
    this.#confirmed.set(name, (this.#confirmed.get(name) ?? new Set<string>()).add(typesOf(bound)));
    return bound;
  }

  /** The terms of the last entries that begin with these bytes. */
  async #lastTerms(index: Index, start: Uint8Array, limit: number): Promise<Terms[]> {
    try {
      const range = { prefix: joinBytes(index.prefix, start), reverse: true, limit };
      const taken = sampleAtOnce(this.#root, range, true);
      const entries =
        taken?.keys.map((key, at): [Uint8Array, Uint8Array] => [key, taken.values[at]!]) ??
        (await this.#root.entries(range).toArray());
      return entries.map((entry) => encodings.tuple.decode(termBytesOf(index, ...entry)));
    } catch {
      // The query reports what is wrong with the entries in its own range.
      return [];
    }
  }
}
