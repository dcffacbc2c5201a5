/** Failures that concern a whole store, and not one call. */
import { errorCode } from '@htkv/state';

export function isClosed(error: unknown): boolean {
  return errorCode(error)?.endsWith('_CLOSED') === true;
}

/** Whether any other call would fail too, perhaps after the same long wait. */
export function isOutage(error: unknown): boolean {
  return (
    isClosed(error) ||
    /^(CLIENT_UNREACHABLE|CLUSTER_UNAVAILABLE|STORAGE_LOCKED)$/.test(errorCode(error) ?? '')
  );
}
