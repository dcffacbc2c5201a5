/**
 * Bounds the versions and timestamps that requests give. A store counts on from the highest version that it has seen, and may keep a
 * deletion until its timestamp has passed, so both reach beyond their key.
 */
import { invalidRequest } from '../http-failure.ts';

/** Above any time in microseconds, and leaves the store 2^52 versions. */
const VERSION_MAX = 2 ** 52;
/** Higher, so that an administrator can import what was written after a client gave `VERSION_MAX`. */
const ADMIN_VERSION_MAX = 2 ** 52 + 2 ** 50;
const AHEAD_MS_MAX = 24 * 60 * 60 * 1000;

export interface Stamps {
  readonly version?: number | undefined;
  readonly timestamp?: number | undefined;
}

/** Throws `SERVER_REQUEST_INVALID`. */
export function checkStamps({ version, timestamp }: Stamps, isAdmin: boolean): void {
  const most = isAdmin ? ADMIN_VERSION_MAX : VERSION_MAX;
  if (version !== undefined && version > most) throw invalidRequest(`expected version to be at most ${most}`);
  if (timestamp !== undefined && !isAdmin && timestamp > Date.now() + AHEAD_MS_MAX) {
    throw invalidRequest('expected timestamp to be at most a day ahead, in milliseconds since the epoch');
  }
}
