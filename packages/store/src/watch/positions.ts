/**
 * The positions that callers pass as `since`. They may have been text, as in a URL or the header `Last-Event-ID`.
 *
 * Expiry writes nothing, so a sequence does not say which expirations were reported. The position of a watch with `expiry` is
 * therefore `sequence@time`, with the earliest expiry time that it has yet to report, or `sequence@never`. If it has reported some entries
 * of that time, it is `sequence@time.version`, with the version of the next.
 */
import { CodedError } from '@htkv/state';

import type { Position } from '../base/commit.ts';

/**
 * The expired entries that a watch reports first: those from an expiry time on, all that the store still has, or none. The second is
 * for a position without a time, such as that of a commit.
 */
export type ExpiryStart = number | 'kept' | 'none';

const WITH_EXPIRY = /^([\d:.]+)@(\d{1,16}|never)(?:\.(\d{1,16}))?$/;

/** The inverse of `String(position)`. Returns anything else as it is, for the store to check. */
export function positionOf<Given>(given: Given): Given | number {
  return typeof given === 'string' && /^\d{1,16}$/.test(given) ? Number(given) : given;
}

/** The place of a position in the commit order, without its expiry time. */
export function sequenceOf<Given>(given: Given): Given | number {
  const match = typeof given === 'string' ? WITH_EXPIRY.exec(given) : null;
  return positionOf(match === null ? given : (match[1] as Given));
}

export function expiryStartOf(since: unknown): ExpiryStart {
  if (since === undefined) return 'none';
  const time = typeof since === 'string' ? WITH_EXPIRY.exec(since)?.[2] : undefined;
  if (time === undefined) return 'kept';
  return time === 'never' ? Number.POSITIVE_INFINITY : Number(time);
}

/** The entries of the position's time that have a lower version were reported. Undefined if none was. */
export function nextVersionOf(since: unknown): number | undefined {
  const version = typeof since === 'string' ? WITH_EXPIRY.exec(since)?.[3] : undefined;
  return version === undefined ? undefined : Number(version);
}

/** The position at `sequence` of a watch whose unreported entries do not expire before `start`. */
export function withExpiry(sequence: Position, start: ExpiryStart, nextVersion?: number): Position {
  if (typeof start !== 'number') return sequence;
  if (start === Number.POSITIVE_INFINITY) return `${sequence}@never`;
  return nextVersion === undefined ? `${sequence}@${start}` : `${sequence}@${start}.${nextVersion}`;
}

/** The position at `sequence` that has reported the same expirations as `since`. */
export function withExpiryOf(sequence: Position, since: unknown): Position {
  return withExpiry(sequence, expiryStartOf(since), nextVersionOf(since));
}

/** Whether it has the form of a sharded store's positions: `serial:sequence.sequence...` */
export function isShardPosition(given: unknown): given is string {
  return typeof given === 'string' && /^\d+:\d+(?:\.\d+)*$/.test(given);
}

/** For a position that the store never had, or has lost. Following it would leave out changes. */
export function foreignPosition(since: number | string): CodedError {
  return new CodedError(
    'ENGINE_SEQUENCE_COMPACTED',
    `position ${since} belongs to another store, or to writes that this one has lost; ` +
      'watch without since, and read the current state again',
    { details: { since } },
  );
}

/** For a position whose next expiry is at `time`, if the store may have removed that entry. */
export function expirationsLost(time: number): CodedError {
  return new CodedError(
    'ENGINE_SEQUENCE_COMPACTED',
    'entries have expired since the position, and the store no longer has them; ' +
      'watch without since, and read the current state again',
    { details: { expiredAt: time } },
  );
}
