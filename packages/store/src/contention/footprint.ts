/** The keys and ranges that an attempt has read, and the keys that it has tried to write, as spans. */
import type { KeyBounds } from '@htkv/state';
import { keyText } from '@htkv/state/internal';

import { checkRange, type CheckedRange } from '../input/range.ts';
import { Span } from './span-tree.ts';

export interface UsedKey {
  readonly key: Uint8Array;
  readonly system?: unknown;
}

/** A commit, whose conditions are what its caller has read. */
export interface UsedKeys {
  readonly commands: readonly (UsedKey & { readonly ifVersion?: unknown; readonly ifAbsent?: unknown })[];
  readonly conditions?: readonly (UsedKey & { readonly version?: number | undefined })[] | undefined;
  readonly ranges?: readonly (KeyBounds & { readonly system?: unknown })[] | undefined;
}

const FIRST_KEY = new Uint8Array();
/** After the text of any key, and of the mark that system keys begin with. */
const END = '\u0101';
const SYSTEM_START = keyText(FIRST_KEY, true);

export function spanOf({ key, system }: UsedKey): Span {
  return new Span(textOf(key, system));
}

/** Takes the `keyText` of a key. It is a range to a `SpanTree`, for one that mostly has ranges. */
export function spanOfText(text: string): Span {
  return new Span(text, `${text}\0`);
}

export function spansRead({ commands, conditions = [], ranges = [] }: UsedKeys): Span[] {
  const compared = commands.filter(({ ifVersion, ifAbsent }) => ifVersion !== undefined || ifAbsent === true);
  const wide = ranges.map(spanOfRange).filter(({ from, to }) => from < to);
  return [...[...conditions, ...compared].map(spanOf), ...wide];
}

/** It may be empty. */
export function spanOfKeys(keys: CheckedRange['keys'], system?: unknown): Span {
  const { lower, lowerInclusive, upper, upperInclusive } = keys;
  const from = textOf(lower ?? FIRST_KEY, system) + (lower === undefined || lowerInclusive ? '' : '\0');
  if (upper === undefined) return new Span(from, system === undefined ? SYSTEM_START : END);
  return new Span(from, textOf(upper, system) + (upperInclusive ? '\0' : ''));
}

function spanOfRange({ gt, gte, lt, lte, system }: KeyBounds & { readonly system?: unknown }): Span {
  return spanOfKeys(checkRange({ gt, gte, lt, lte }).keys, system);
}

function textOf(key: Uint8Array, system: unknown): string {
  return keyText(key, system === undefined ? undefined : true);
}
