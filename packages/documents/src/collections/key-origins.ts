/**
 * Finds out whether a document's new key comes from the document, and not from a clock or a variable. A value that equals the
 * key proves nothing, so the key function is run on altered copies: what follows from the contents changes with them.
 */
import { Buffer } from 'node:buffer';
import { isDeepStrictEqual, types } from 'node:util';
import { equalBytes } from '@htkv/state/internal';
import { encodings, type KeyPart } from '@htkv/store';

import { membersOf } from '../schemas/comparison.ts';

interface Keyed {
  readonly key: Uint8Array;
  readonly document: unknown;
}

/** `undefined` if the function throws or returns no valid key. */
type KeyOf = (document: unknown) => Uint8Array | undefined;

/** A key such as `${season}:${player}` has several origins, so parts are compared by their words. */
const WORD = /[\p{L}\p{M}\p{N}]+/gu;
/** Both directions, because a function may sort values, and a word may have no successor. */
const STEPS = [1, -1];

/** `stored` is the document as it was written, and `current` the result of its migration, with the key that `keyOf` returns. */
export function followsFromContents(stored: Keyed, current: Keyed, keyOf: KeyOf): boolean {
  const unmigrated = keyOf(stored.document);
  // The function still returns the old key for the old contents, so only the migration has changed it.
  if (unmigrated !== undefined && equalBytes(unmigrated, stored.key)) return true;
  const [oldParts, parts] = [encodings.tuple.decode(stored.key), encodings.tuple.decode(current.key)];
  const isMigrated = unmigrated === undefined || !equalBytes(unmigrated, current.key);
  const isOldKeyKept = consistsOf(oldParts, stored.document);
  if (!isMigrated && !(isOldKeyKept && consistsOf(parts, current.document))) return false;
  // The migration comes with another kind of key, and the old one has no part that a variable could have replaced.
  if (isMigrated && isOldKeyKept && (oldParts.length === 1 || oldParts.length !== parts.length)) return true;
  return parts.every((part, at) => {
    const olds = counterparts(oldParts, at, parts.length);
    if (olds.some((old) => isDeepStrictEqual(old, part))) return true;
    const words = wordsOf(part);
    const follows = words.map((word, wordAt) =>
      changesWith(word, current.document, (altered) => {
        const key = keyOf(altered);
        const other = key && encodings.tuple.decode(key)[at];
        return other === undefined ? undefined : wordsOf(other)[wordAt];
      }),
    );
    const isKept = (word: string, wordAt: number): boolean =>
      olds.some((old) => counterparts(wordsOf(old), wordAt, words.length).includes(word));
    // With all its words kept, a part differs in its type or case, unless the key was split.
    if (!follows.includes(true) && oldParts.length === parts.length) return false;
    return words.every((word, wordAt) => follows[wordAt]! || isKept(word, wordAt));
  });
}

/**
 * Weaker evidence of another key function, for keys that are computed: the new one has only words that change with the document, or
 * the old one had only the document's words, and fewer. A variable would have given each of them a word.
 */
export function seemsRecomputed(stored: Keyed, current: Keyed, keyOf: KeyOf): boolean {
  const wordsIn = (key: Uint8Array): string[] => encodings.tuple.decode(key).flatMap(wordsOf);
  const [oldWords, words, own] = [wordsIn(stored.key), wordsIn(current.key), new Set<string>()];
  withLeaves(stored.document, (leaf) => wordsOf(leaf).map((word) => own.add(word)));
  if (oldWords.length < words.length && oldWords.every((word) => own.has(word))) return true;
  return words.every((word, at) =>
    changesWith(word, current.document, (altered) => {
      const key = keyOf(altered);
      return key && wordsIn(key)[at];
    }),
  );
}

/** Whether `wordFor` returns the replacement when `word` is replaced throughout the document. */
function changesWith(
  word: string,
  document: unknown,
  wordFor: (altered: unknown) => string | undefined,
): boolean {
  return STEPS.some((step) => {
    const replacements = new Set<string>();
    const altered = withLeaves(document, (leaf) => {
      const at = wordsOf(leaf).indexOf(word);
      if (at < 0) return leaf;
      const other = alteredLeaf(leaf, word, step);
      replacements.add(wordsOf(other)[at] ?? word);
      return other;
    });
    replacements.delete(word);
    return replacements.size > 0 && replacements.has(wordFor(altered) ?? word);
  });
}

/** A value of the same type, if there is one, with another word in place of `word`. */
function alteredLeaf(leaf: unknown, word: string, step: number): unknown {
  if (typeof leaf === 'boolean') return !leaf;
  const last = word.charCodeAt(word.length - 1);
  const other =
    word.slice(0, -1) +
    (/\d$/.test(word) ? (Number(word.at(-1)) + 10 + step) % 10 : String.fromCharCode(last + step));
  const text = textOf(leaf).replaceAll(WORD, (each) => (each === word ? other : each));
  if (typeof leaf === 'number') return Number(text);
  if (typeof leaf === 'bigint') return BigInt(text);
  if (types.isDate(leaf)) return new Date(Number(text));
  if (types.isUint8Array(leaf)) return new Uint8Array(Buffer.from(text, 'hex'));
  // A string without words, such as an empty one, counts as one word.
  return text === word ? 'a' : text;
}

/** A copy of `value`, with the results of `convert` for everything that could be a part of a key. */
function withLeaves(value: unknown, convert: (leaf: unknown) => unknown): unknown {
  const members = membersOf(value);
  if (members === undefined) return convert(value);
  const entries = Array.from(members, ([name, member]) => [name, withLeaves(member, convert)] as const);
  if (types.isMap(value)) return new Map(entries);
  const items = entries.map(([, member]) => member);
  if (types.isSet(value)) return new Set(items);
  return Array.isArray(value) ? items : Object.fromEntries(entries as (readonly [string, unknown])[]);
}

/** Whether each part of a key is a value in the document, apart from its type and case. */
function consistsOf(parts: readonly KeyPart[], document: unknown): boolean {
  const texts = new Set<string>();
  withLeaves(document, (leaf) => texts.add(textOf(leaf)));
  return parts.every((part) => texts.has(textOf(part)));
}

/** The items at the same distance from the start and from the end as item `at` of a list of `length`. */
function counterparts<Item>(items: readonly Item[], at: number, length: number): Item[] {
  return [items[at], items.at(at - length)].filter((item) => item !== undefined);
}

function wordsOf(value: unknown): string[] {
  const text = textOf(value);
  return text.match(WORD) ?? [text];
}

function textOf(value: unknown): string {
  if (types.isDate(value)) return String(value.getTime());
  if (types.isUint8Array(value)) return Buffer.from(value).toString('hex');
  return typeof value === 'object' || value === undefined
    ? 'null'
    : (value as string | number).toString().toLowerCase();
}
