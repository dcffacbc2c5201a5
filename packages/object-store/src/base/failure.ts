/** The errors of object stores and of the cold tier. None of them ever means that a key is absent. */
import { CodedError } from '@htkv/state';

export type TieringCode =
  /** The object store does not respond in time, or responds that it is unavailable. */
  | 'TIERING_UNAVAILABLE'
  | 'TIERING_DENIED'
  /** The object store rejects the request itself, so repeating it does not help. */
  | 'TIERING_REFUSED'
  /** The object is in a storage class that cannot be read at once. */
  | 'TIERING_ARCHIVED'
  | 'TIERING_BUCKET_MISSING'
  | 'TIERING_OBJECT_MISSING'
  | 'TIERING_CORRUPT'
  /** The prefix of the bucket belongs to another store. */
  | 'TIERING_PREFIX_TAKEN'
  /** The store's objects are in another bucket, or under another prefix. */
  | 'TIERING_WRONG_LOCATION'
  /** Another node of the cluster runs a job. */
  | 'TIERING_OTHER_MOVER'
  | 'TIERING_CLIENT_MISSING'
  | 'TIERING_CLOSED';

/** `what` names the object, the bucket or the call; never a key or a value. */
export function tieringFailure(code: TieringCode, what: string, cause?: unknown): CodedError<TieringCode> {
  return new CodedError(code, what, { cause });
}

export function tierClosed(): Error {
  return tieringFailure('TIERING_CLOSED', 'the tier is closed');
}
