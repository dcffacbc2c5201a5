/** The positions that callers pass as `since`. They may have been text, as in a URL or the header `Last-Event-ID`. */
import { CodedError } from '@htkv/state';

/** The inverse of `String(position)`. Returns anything else as it is, for the store to check. */
export function positionOf<Given>(given: Given): Given | number {
  return typeof given === 'string' && /^\d{1,16}$/.test(given) ? Number(given) : given;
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
