/** Refuses bounds, and keys that a collection has not found, if they do not have the shape of the stored keys. */
import { types } from 'node:util';
import { encodings, type Awaitable, type KeyPart } from '@htkv/store';
import { encodeTuple, run, runAtOnce, type Steps } from '@htkv/store/internal';

import { readBeforeClose } from '../base/reads.ts';
import type { Terms } from '../catalog/definitions.ts';
import type { IndexLayout } from '../catalog/layout.ts';
import { sampleAtOnce } from '../read/direct-reads.ts';
import { compareShape, ISO_DATE, shapeError, typeOf, typesOf, type Mismatch } from '../read/tuple-shapes.ts';
import { BOUNDS, partsOf } from './keys.ts';

const SHAPES_MAX = 1_000;
const NUMERIC = /^-?\d+(?:\.\d+)?$/;

/**
 * Its checks throw or reject with a `TypeError`. They read the store, also for a transaction, which they must not make conflict. They
 * return no promise once a shape is known to fit.
 */
export class KeyTypes {
  readonly #layout: IndexLayout;
  /** Each call or bound, with a list of types that fits. */
  readonly #fitting = new Set<string>();

  constructor(layout: IndexLayout) {
    this.#layout = layout;
  }

  /** For a valid key, or its bytes, that `call` has not found. Plain values have keys of all types. */
  checkMiss(call: string, key: unknown): Promise<undefined> | undefined {
    if (!this.#layout.hasCatalog) return undefined;
    this.#layout.requireKeysInPlace();
    return this.#check(call, key instanceof Uint8Array ? encodings.tuple.decode(key) : partsOf(key));
  }

  checkMisses(call: string, keys: readonly Uint8Array[]): Promise<undefined> | undefined {
    if (!this.#layout.hasCatalog) return undefined;
    this.#layout.requireKeysInPlace();
    const shapes = new Map<string, Terms>();
    for (const key of keys) {
      const parts = encodings.tuple.decode(key);
      shapes.set(typesOf(parts), parts);
    }
    return allOf(Array.from(shapes.values(), (parts) => this.#check(call, parts)));
  }

  /** For a valid range. */
  checkBounds(range: object): Promise<undefined> | undefined {
    let checked: Promise<undefined> | undefined;
    for (const name in range) {
      const bound = (range as Record<string, unknown>)[name];
      if (bound === undefined || !BOUNDS.includes(name)) continue;
      const check = this.#check(name, partsOf(bound));
      if (check !== undefined) checked = allOf([checked, check]);
    }
    return checked;
  }

  #check(use: string, parts: Terms): Promise<undefined> | undefined {
    const { root, hasCatalog, isSynchronous } = this.#layout;
    // Plain values are of many kinds, which the first part often names. So another shape alone is no mistake.
    if (!hasCatalog && parts.every(isWord)) return undefined;
    const kind = !hasCatalog && parts.length > 1 && isWord(parts[0]!) ? (parts[0] as string) : undefined;
    const shape = `${use} ${typesOf(parts)}`;
    const shapeOfKind = kind === undefined ? shape : `${shape} ${kind}`;
    if (this.#fitting.has(shapeOfKind)) return undefined;
    // Ever new kinds, such as tenants, share their shapes.
    const name = this.#fitting.size < SHAPES_MAX ? shapeOfKind : shape;
    if (this.#fitting.has(name)) return undefined;
    const steps = this.#compare(use, encodings.tuple.decode(encodeTuple(parts)), kind, name);
    if (isSynchronous) return runAtOnce(steps);
    const checked = readBeforeClose(root, run(steps)) as Promise<undefined>;
    // A range may never be read.
    checked.catch(() => undefined);
    return checked;
  }

  *#compare(use: string, given: Terms, kind: string | undefined, name: string): Steps<undefined> {
    const { hasCatalog } = this.#layout;
    const ofKind = encodeTuple(kind === undefined ? [] : [kind]);
    const found = yield* compareShape(use, given, (start, limit) =>
      this.#sample(start.length > 0 ? start : ofKind, limit),
    );
    if (found === 'fits') this.#fitting.add(name);
    else if (found !== 'unknown' && (hasCatalog || isConvertible(given, found)))
      throw shapeError('the stored keys', use, given, found);
  }

  /** The call itself reports the failures that concern it. */
  #sample(prefix: Uint8Array, limit: number): Awaitable<Terms[]> {
    const decode = (keys: Uint8Array[]): Terms[] => keys.map((key) => encodings.tuple.decode(key));
    try {
      const layout = this.#layout;
      const taken = sampleAtOnce(
        layout.root,
        { prefix: layout.documentKey(prefix), reverse: true, limit },
        false,
      );
      const keys =
        taken?.keys.map((key) => key.subarray(layout.keys.bytes.length)) ??
        layout.documents.keys({ prefix, reverse: true, limit }).toArray();
      return Array.isArray(keys) ? decode(keys) : keys.then(decode).catch(() => []);
    } catch {
      return [];
    }
  }
}

function allOf(checks: readonly (Promise<undefined> | undefined)[]): Promise<undefined> | undefined {
  const pending = checks.filter((check) => check !== undefined);
  if (pending.length < 2) return pending[0];
  const checked = Promise.all(pending).then(() => undefined);
  checked.catch(() => undefined);
  return checked;
}

/** Whether it is a string that stands for no other type. */
function isWord(part: KeyPart): boolean {
  return typeof part === 'string' && typesInText(part).length === 0;
}

/** Whether a bound is `null`, or could be converted to the type of the stored part, or that to its type. */
function isConvertible(given: Terms, { at, stored }: Mismatch): boolean {
  const [part, other] = [given[at]!, stored[at]!];
  return (
    part === null || otherTypes(part).includes(typeOf(other)) || otherTypes(other).includes(typeOf(part))
  );
}

function otherTypes(part: KeyPart): readonly string[] {
  if (types.isDate(part)) return ['number'];
  return typeof part === 'object' ? [] : typesInText(String(part));
}

function typesInText(text: string): readonly string[] {
  if (text === 'true' || text === 'false') return ['boolean'];
  if (NUMERIC.test(text)) return ['number', 'bigint'];
  return ISO_DATE.test(text) ? ['Date'] : [];
}
