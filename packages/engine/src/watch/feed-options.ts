/** Checks the options of watches and of the commit log, and translates them for the log. */
import { ArgumentRangeError, ArgumentTypeError, checkTimestamp, copyBytes } from '@htkv/state';
import type { ChangeQuery, FeedBounds, KeyRange } from '@htkv/storage';

import { checkKnownOptions, shown } from '../base/known-options.ts';
import { keyBytes } from '../input/key-bytes.ts';
import { checkRange } from '../range/range.ts';
import type { ChangeFilter, CommitLogOptions, SourceOptions, WatchOptions } from './change.ts';

/** Checked options. */
export interface FeedOptions {
  /** Undefined to begin with the next write. */
  readonly since: number | undefined;
  readonly keys: KeyRange | undefined;
  readonly limit: number;
  readonly signal: AbortSignal | undefined;
  /** Whether to wait for more changes at the end of the log. */
  readonly follows: boolean;
  readonly persistent: boolean;
  readonly marksBatches: boolean;
  readonly space?: 'all' | 'system' | undefined;
}

const BOUND_NAMES = ['prefix', 'gt', 'gte', 'lt', 'lte'] as const;
const WATCH_NAMES = ['key', ...BOUND_NAMES, 'since', 'signal', 'persistent'];
const READ_NAMES = ['key', ...BOUND_NAMES, 'from', 'limit', 'signal', 'system'];

/**
 * Throws a `TypeError` or `RangeError`. `bounds` returns the range of the log; it is only called if that
 * matters.
 */
export function checkWatch(options: WatchOptions, bounds: () => FeedBounds): FeedOptions {
  const keys = checkFollow(options);
  const { since, signal, persistent } = options;
  if (since !== undefined) checkSequence(since, 'since', () => bounds().last);
  return {
    since,
    keys,
    limit: Number.POSITIVE_INFINITY,
    signal,
    follows: true,
    persistent: persistent ?? true,
    marksBatches: false,
  };
}

/**
 * Checks everything but the position, which only the store can judge, and returns the keys; undefined for all. Throws a
 * `TypeError` or `RangeError`.
 */
export function checkFollow(options: WatchOptions<number | string>): KeyRange | undefined {
  checkKnownOptions(options, WATCH_NAMES, 'the watch');
  const keys = checkFilter(options);
  const { signal, persistent } = options;
  checkRange({ signal });
  if (persistent !== undefined && typeof persistent !== 'boolean') {
    throw new ArgumentTypeError(`expected persistent to be a boolean, got ${shown(persistent)}`);
  }
  return keys;
}

/** As {@link checkWatch}. */
export function checkRead(options: CommitLogOptions, bounds: () => FeedBounds): FeedOptions {
  checkKnownOptions(options, READ_NAMES, 'the options');
  const { from, limit, signal, system, ...filter } = options;
  const keys = checkFilter(filter);
  if (system !== undefined && typeof system !== 'boolean') {
    throw new ArgumentTypeError(`expected system to be a boolean, got ${shown(system)}`);
  }
  const checked = checkRange({ limit, signal });
  if (from !== undefined) checkSequence(from, 'from', () => bounds().last + 1);
  return {
    since: from === undefined ? bounds().oldest : Math.max(0, from - 1),
    keys,
    limit: checked.limit,
    signal,
    follows: false,
    persistent: true,
    marksBatches: true,
    space: system === true ? 'all' : undefined,
  };
}

/** As {@link checkWatch}. */
export function checkSource(options: SourceOptions, bounds: () => FeedBounds): ChangeQuery {
  const { since, system, ...filter } = options;
  checkKnownOptions(filter, ['key', ...BOUND_NAMES], 'the options');
  checkSequence(since, 'since', () => bounds().last);
  const records = system === undefined ? undefined : checkRange({ prefix: system }).keys;
  return { since, keys: checkFilter(filter), records, marksBatches: true };
}

/** Undefined for all keys. */
function checkFilter({ key, ...options }: ChangeFilter): KeyRange | undefined {
  const given = BOUND_NAMES.filter((name) => options[name] !== undefined);
  if (key === undefined) {
    const { prefix, gt, gte, lt, lte } = options;
    return given.length === 0 ? undefined : checkRange({ prefix, gt, gte, lt, lte }).keys;
  }
  if (given.length > 0) throw new ArgumentTypeError(`expected key or ${given.join(' and ')}, got both`);
  const only = copyBytes(keyBytes(key));
  return { lower: only, lowerInclusive: true, upper: only, upperInclusive: true };
}

/**
 * Refuses a sequence that the store has not reached. It comes from another store, or from before a loss of
 * data, and following it would leave out changes.
 */
function checkSequence(sequence: number, name: string, most: () => number): void {
  checkTimestamp(sequence, name);
  const last = most();
  if (sequence <= last) return;
  throw new ArgumentRangeError(`expected ${name} to be at most ${last}, got ${sequence}`);
}
