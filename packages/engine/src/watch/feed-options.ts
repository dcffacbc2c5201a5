/** Checks the options of watches and of the commit log, and translates them for the log. */
import { ArgumentRangeError, ArgumentTypeError, checkTimestamp } from '@htkv/state/internal';
import type { ChangeQuery, FeedBounds, KeyRange } from '@htkv/storage/internal';
import {
  checkKnownOptions,
  type CommitLogOptions,
  type Position,
  type SourceOptions,
  type WatchOptions,
} from '@htkv/store';
import {
  BOUND_NAMES,
  checkFilter,
  checkFollow,
  checkRange,
  foreignPosition,
  isShardPosition,
  sequenceOf,
  shown,
} from '@htkv/store/internal';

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

const READ_NAMES = ['key', ...BOUND_NAMES, 'from', 'limit', 'signal', 'system'];

/** Throws a `TypeError` or `RangeError`. `since` may still be the position of another store. */
export function checkWatch(options: WatchOptions<Position>): FeedOptions {
  const keys = checkFollow(options);
  const { signal, persistent } = options;
  const since = sequenceOf(options.since) as number | undefined;
  if (since !== undefined && !isShardPosition(since)) checkTimestamp(since, 'since');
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

/** Checks the options of a read of the commit log. Throws a `TypeError` or `RangeError`. */
export function checkRead(options: CommitLogOptions, bounds: () => FeedBounds): FeedOptions {
  checkKnownOptions(options, READ_NAMES, 'the options');
  const { from, limit, signal, system } = options;
  const keys = checkFilter(options);
  if (system !== undefined && typeof system !== 'boolean') {
    throw new ArgumentTypeError(`system must be a boolean, received ${shown(system)}`);
  }
  const checked = checkRange({ limit, signal });
  if (from !== undefined) checkFrom(from, bounds().last + 1);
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

/** Checks the options of a source of changes. Throws a `TypeError`, a `RangeError` or `ENGINE_SEQUENCE_COMPACTED`. */
export function checkSource(options: SourceOptions, bounds: () => FeedBounds): ChangeQuery {
  const { since, system, ...filter } = options;
  checkKnownOptions(filter, ['key', ...BOUND_NAMES], 'the options');
  checkTimestamp(since, 'since');
  if (isForeign(since, bounds())) throw foreignPosition(since);
  const records = system === undefined ? undefined : checkRange({ prefix: system }).keys;
  return { since, keys: checkFilter(options), records, marksBatches: true };
}

/** Whether the store has not reached a position. It comes from another store, or from before a loss of data. */
export function isForeign(since: number | string, { last }: FeedBounds): boolean {
  return typeof since === 'string' || since > last;
}

function checkFrom(from: number, most: number): void {
  checkTimestamp(from, 'from');
  if (from <= most) return;
  throw new ArgumentRangeError(`from must be at most ${most} (the store's last sequence), received ${from}`);
}
