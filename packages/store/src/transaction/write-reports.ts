/** How stores report their writes to the open `WriteLog`s. */
import { BACKEND } from '../base/identity.ts';
import type { Reservations } from '../contention/reservations.ts';
import { openLogs, WriteLog, type Write, type WriteResult } from './write-log.ts';

/** The part of a store's `Backend` that tells when its writes are applied. */
interface Backed {
  readonly [BACKEND]?: { local(): { readonly reservations?: Reservations } | undefined };
}

export function isTrackingWrites(): boolean {
  return openLogs.size > 0;
}

/** Reports writes that a store has just applied. */
export function trackApplied(writes: readonly Write[]): void {
  WriteLog.addApplied(writes);
}

/** Reports a commit that `store` has just started. The caller must use the result in its place. */
export function trackCommit<Result extends WriteResult>(
  store: object,
  writes: readonly Write[],
  commit: Promise<Result>,
): Promise<Result> {
  // A log may be opened before the commit is applied, unless the store has applied it already.
  const local = (store as Backed)[BACKEND]?.local();
  const isApplied = local !== undefined && local.reservations?.hasHeldWrites !== true;
  return isApplied && openLogs.size === 0 ? commit : WriteLog.addCommit(store, writes, commit);
}
