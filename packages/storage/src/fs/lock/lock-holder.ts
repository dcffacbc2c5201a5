/**
 * The content of the file `LOCK`: the holder of a directory's writer lock, as JSON, for people and programs.
 * `lock-verdict.ts` evaluates it.
 */

import type { ProcessIdentity } from './node-process-identity.ts';

/** The content of `LOCK`. */
export interface LockHolder extends ProcessIdentity {
  /** When the lock was taken, ISO 8601. */
  readonly since: string;
  /** Random; identifies this acquisition of the lock. */
  readonly token: string;
  /**
   * Name of the locked directory, as `directoryPlace` returns it; `undefined` if the file does not have it.
   */
  readonly directory: string | undefined;
  /** Name of the abstract socket that the holder has bound, or of the directory that it has locked; else `undefined`. */
  readonly kernelLock: string | undefined;
  /** Inode of the file that the holder has locked; `undefined` if it could lock none. */
  readonly lockedFile: string | undefined;
  /** Inode and creation time of this file itself, which tell it from a copy. Versions up to 0.4.0 do not record them. */
  readonly file?: string | undefined;
  /** Whether the holder has reached the directory through a local file system. Versions up to 0.3.0 do not say. */
  readonly isLocal?: boolean | undefined;
  /** Set when the holder's program exits without having released the lock, except on a local disk of Linux. */
  readonly isExiting?: boolean | undefined;
}

/** On Linux, the pid namespace of the machine itself, outside of all containers, always has this number. */
const MACHINE_NAMESPACE = 'pid:[4026531836]';

/**
 * Encodes `holder` as the text of the file `LOCK`.
 *
 * Earlier versions assume that a holder with their own host name in another pid namespace is dead, and would
 * write beside a live container of the same name. So the host name of a container is written with a dot at
 * its end, which no host reports.
 */
export function encodeLockHolder(holder: LockHolder): string {
  const { pidNamespace } = holder;
  const isContained = pidNamespace !== undefined && pidNamespace !== MACHINE_NAMESPACE;
  const host = isContained ? `${holder.host}.` : holder.host;
  return `${JSON.stringify({ ...holder, host }, undefined, 2)}\n`;
}

/** Decodes the text of a lock file; `undefined` if it is incomplete, because a crash cut it short. */
export function decodeLockHolder(text: string): LockHolder | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof parsed !== 'object' || parsed === null) return undefined;
  const fields: Record<string, unknown> = { ...parsed };
  const { pid, host, since, token, isLocal, isExiting } = fields;
  if (typeof pid !== 'number' || !Number.isSafeInteger(pid) || pid < 1) return undefined;
  if (typeof host !== 'string' || typeof since !== 'string') return undefined;
  // The token becomes part of a file name.
  if (typeof token !== 'string' || !/^[0-9a-f]{32}$/.test(token)) return undefined;
  const kernelLock = textOrNothing(fields['kernelLock']);
  return {
    pid,
    host: host.replace(/\.$/, ''),
    since,
    token,
    startTime: textOrNothing(fields['startTime']),
    bootId: textOrNothing(fields['bootId']),
    pidNamespace: textOrNothing(fields['pidNamespace']),
    networkNamespace: textOrNothing(fields['networkNamespace']),
    // The socket is named after the directory, and earlier versions only wrote that field.
    directory: textOrNothing(fields['directory']) ?? kernelLock,
    kernelLock,
    lockedFile: textOrNothing(fields['lockedFile']),
    file: textOrNothing(fields['file']),
    isLocal: typeof isLocal === 'boolean' ? isLocal : undefined,
    isExiting: isExiting === true ? true : undefined,
  };
}

function textOrNothing(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
