/**
 * Node's permission model, `node --permission`, refuses to sync files in most versions, whatever else it
 * allows. Without a sync nothing is durable, so a store is not opened for writing there.
 */
import { errorCode, CodedError } from '@htkv/base';
import { fdatasyncSync } from 'node:fs';

/** A descriptor that no process has. */
const NONE = 2 ** 31 - 1;

/** Throws `STORAGE_NOT_PERMITTED`, with nothing changed. */
export function requireSyncPermission(directory: string): void {
  if (process.permission === undefined) return;
  try {
    fdatasyncSync(NONE);
  } catch (cause) {
    // If syncs are permitted, the error is that there is no such file.
    if (errorCode(cause) !== 'ERR_ACCESS_DENIED') return;
    throw new CodedError(
      'STORAGE_NOT_PERMITTED',
      `expected to be permitted to sync files in ${directory}, which node --permission forbids; readOnly: true needs no sync`,
      { details: { path: directory }, cause },
    );
  }
}
