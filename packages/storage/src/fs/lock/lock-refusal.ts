/**
 * The error for a directory that another writer has locked: names the holder, as far as it is known, and what
 * to do.
 */

import { CodedError } from '@htkv/base';
import type { LockHolder } from './lock-holder.ts';
import type { LockVerdict } from './lock-verdict.ts';
import type { ProcessIdentity } from './node-process-identity.ts';

export interface LockFinding {
  /** `undefined` if no file names it. */
  readonly holder: LockHolder | undefined;
  readonly verdict: LockVerdict;
  /** The process that wanted the lock. */
  readonly self: ProcessIdentity;
}

/**
 * `STORAGE_LOCKED` with `details` `{ path, pid, host, since }`. `lockFile` is the path of the file `LOCK`.
 */
export function lockRefusal(path: string, lockFile: string, finding: LockFinding): CodedError {
  const { holder } = finding;
  const details = { path, pid: holder?.pid, host: holder?.host, since: holder?.since };
  return new CodedError('STORAGE_LOCKED', `directory ${path} ${explain(finding, lockFile)}`, { details });
}

function explain({ holder, verdict, self }: LockFinding, lockFile: string): string {
  if (holder === undefined) return 'is being opened or held by another process that has not said who it is';
  const isSelf = holder.pid === self.pid && holder.startTime === self.startTime;
  if (isSelf && holder.host === self.host && holder.pidNamespace === self.pidNamespace) {
    const advice =
      'use what is open there, and keep it on globalThis where a module is loaded again, as by hot reload';
    return `is already open in this process (${holder.pid}, since ${holder.since}): ${advice}`;
  }
  const who = `process ${holder.pid} on host ${holder.host} since ${holder.since}`;
  const isProven = holder.kernelLock !== undefined || holder.lockedFile !== undefined;
  if (verdict === 'held' && isProven) return `is in use by ${who}`;
  const doubt = verdict === 'unknown' ? ', which cannot be checked from here' : '';
  return `is in use by ${who}${doubt}; once that process is known to be gone, ${lockFile} may be removed`;
}
