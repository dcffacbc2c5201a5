/** Converts the expected content of ranges, as callers pass it, to conditions of a command. */
import {
  ArgumentTypeError,
  checkVersion,
  compareBytes,
  digestVersions,
  type RangeCondition,
} from '@htkv/state';

import { checkKnownOptions, kindOf } from '../base/known-options.ts';
import type { RangeContent } from '../input/commit-options.ts';
import { keyBytes, type BytesLike } from '../input/key-bytes.ts';
import { boundsOf, checkRange } from './range.ts';

const NAMES = ['gt', 'gte', 'lt', 'lte', 'prefix', 'versions'];

type KeyVersion = readonly [key: Uint8Array, version: number];

/** Throws a `TypeError` or `RangeError`. O(keys of the ranges). */
export function rangeConditions(ranges: readonly RangeContent[]): RangeCondition[] {
  requireArray(ranges, 'ranges');
  return ranges.map((range, index) => {
    const name = `ranges[${index}]`;
    checkKnownOptions(range, NAMES, name);
    const { versions, ...bounds } = range;
    requireArray(versions, `${name}.versions`);
    const content = versions.map((item) => keyVersion(item, `each item of ${name}.versions`));
    return { ...boundsOf(checkRange(bounds).keys), digest: digestVersions(inOrder(content)) };
  });
}

function keyVersion(item: readonly [key: BytesLike, version: number], name: string): KeyVersion {
  requireArray(item, name);
  checkVersion(item[1], `the version of ${name}`);
  return [keyBytes(item[0], `the key of ${name}`), item[1]];
}

/** A range that was read in reverse has the same content. */
function inOrder(content: KeyVersion[]): KeyVersion[] {
  const isSorted = content.every(
    ([key], index) => index === 0 || compareBytes(content[index - 1]![0], key) < 0,
  );
  return isSorted ? content : content.sort(([left], [right]) => compareBytes(left, right));
}

function requireArray(given: unknown, name: string): void {
  if (!Array.isArray(given))
    throw new ArgumentTypeError(`expected ${name} to be an array, got ${kindOf(given)}`);
}
