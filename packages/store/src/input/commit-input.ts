/** What `commit` takes beside its commands, and the checked batch that is made of both. */
import {
  compareBytes,
  digestVersions,
  type Atomicity,
  type BatchCommand,
  type RangeCondition,
} from '@htkv/state';
import { ArgumentTypeError, checkVersion } from '@htkv/state/internal';

import type { Commit } from '../base/commit.ts';
import { checkKnownOptions, kindOf } from '../base/known-options.ts';
import { commandFrom, type ConditionInput, type SingleInput } from './command-input.ts';
import { keyBytes, type BytesLike } from './key-bytes.ts';
import { withoutHoles } from './long-lists.ts';
import { boundsOf, checkRange } from './range.ts';
import { checkCommitOptions, type DurabilityOption } from './write-options.ts';

/** A condition that a range contains exactly these keys and versions. */
export interface RangeContent {
  readonly gt?: BytesLike | undefined;
  readonly gte?: BytesLike | undefined;
  readonly lt?: BytesLike | undefined;
  readonly lte?: BytesLike | undefined;
  readonly prefix?: BytesLike | undefined;
  /** The expected result of `store.versions()` for the range. */
  readonly versions: readonly (readonly [key: BytesLike, version: number])[];
}

/** A system key that records the result of a commit, in the same atomic unit. */
export interface Receipt {
  /** The name that `KvStore.system` takes. */
  readonly system: string;
  readonly key: BytesLike;
  readonly expiresAt?: number | undefined;
  /**
   * Returns the value to store. It is called first with the largest possible result, to reserve space, and
   * then under the writer lock with the actual result. The second string is padded with spaces. It must not
   * use the store.
   */
  readonly describe: (commit: Commit) => string;
}

export interface CommitOptions extends DurabilityOption {
  /**
   * Whether a rejected command cancels the whole batch. By default, a failed condition does, and a command with an outdated
   * `version` is skipped.
   */
  readonly atomic?: Atomicity | undefined;
  /**
   * Expected versions of keys, including keys that the commit does not write. If any differs, nothing is
   * applied.
   */
  readonly conditions?: readonly ConditionInput[] | undefined;
  /** Ranges in which no key may have been added, changed or removed. */
  readonly ranges?: readonly RangeContent[] | undefined;
  /**
   * Marks a small write that is needed to free space. On a full device, it may use the space reserved for
   * deletions.
   */
  readonly freesRoom?: boolean | undefined;
  /**
   * Makes the commit idempotent. The receipt is written atomically with the commit, and nothing is applied if
   * its key already exists. Requires `supports.receipts`.
   */
  readonly receipt?: Receipt | undefined;
}

/** A batch with options that concern only the store that applies it. */
export interface CommitBatch extends BatchCommand {
  /** Whether it may use the reserve that is kept for deletions. */
  readonly freesRoom?: boolean | undefined;
  readonly receipt?: Receipt | undefined;
}

/**
 * Validates a commit and returns its batch. Throws a `TypeError` or `RangeError` for invalid arguments,
 * including `receipt`, which the store must handle itself.
 */
export function commitCommand(commands: readonly SingleInput[], options: CommitOptions): CommitBatch {
  checkCommitOptions(options);
  const { atomic, conditions, freesRoom } = options;
  const ranges = options.ranges === undefined ? undefined : rangeConditions(options.ranges);
  const batch = commandFrom({ type: 'batch', commands, atomic, conditions, ranges }) as BatchCommand;
  return freesRoom === true ? { ...batch, freesRoom } : batch;
}

/** The checked batch of a commit with its receipt, for a store that takes receipts. */
export function commitWithReceipt(commands: readonly SingleInput[], options: CommitOptions): CommitBatch {
  if (options?.receipt === undefined) return commitCommand(commands, options);
  const { receipt, ...others } = options;
  return { ...commitCommand(commands, others), receipt };
}

const NAMES = ['gt', 'gte', 'lt', 'lte', 'prefix', 'versions'];

type KeyVersion = readonly [key: Uint8Array, version: number];

/**
 * The conditions for `ranges`, with a digest of each. Throws a `TypeError` or `RangeError`. O(keys of the
 * ranges).
 */
export function rangeConditions(ranges: readonly RangeContent[]): RangeCondition[] {
  requireArray(ranges, 'ranges');
  return withoutHoles(ranges, 'ranges').map((range, index) => {
    const name = `ranges[${index}]`;
    checkKnownOptions(range, NAMES, name);
    const { versions, ...bounds } = range;
    requireArray(versions, `${name}.versions`);
    withoutHoles(versions, 'versions');
    const content = versions.map((item) => keyVersion(item, `each item of ${name}.versions`));
    return { ...boundsOf(checkRange(bounds).keys), digest: digestVersions(inOrder(content)) };
  });
}

function keyVersion(item: readonly [key: BytesLike, version: number], name: string): KeyVersion {
  requireArray(item, name);
  checkVersion(item[1], `the version of ${name}`);
  return [keyBytes(item[0], `the key of ${name}`), item[1]];
}

/** Sorts the content by key, so that a range that was read in reverse has the same digest. */
function inOrder(content: KeyVersion[]): KeyVersion[] {
  const isSorted = content.every(
    ([key], index) => index === 0 || compareBytes(content[index - 1]![0], key) < 0,
  );
  return isSorted ? content : content.sort(([left], [right]) => compareBytes(left, right));
}

function requireArray(given: unknown, name: string): void {
  if (!Array.isArray(given))
    throw new ArgumentTypeError(`${name} must be an array, received ${kindOf(given)}`);
}
