/**
 * Bounds the versions and timestamps that requests give. A store continues from the highest version that it
 * has seen, may keep a deletion until its timestamp has passed, and evaluates the condition of a command at
 * its timestamp.
 */
import type { KvStore } from '@htkv/engine';

import { invalidRequest } from '../base/http-failure.ts';
import type { KeyCommand } from './media-types.ts';

/** What a caller may write: some keys, all keys, or also users and API keys. */
export type Reach = 'some' | 'all' | 'admin';

/**
 * The highest version that a client may give: above any time in microseconds, and it leaves the store 2^52
 * versions.
 */
const VERSION_MAX = 2 ** 52;
/** Higher, so that an administrator can import what was written after a client gave `VERSION_MAX`. */
const ADMIN_VERSION_MAX = 2 ** 52 + 2 ** 50;
/** How far the clock of a client whose versions are times may be ahead. */
const CLOCK_SKEW_MS = 60_000;
const AHEAD_MS_MAX = 24 * 60 * 60 * 1000;

/** Throws `SERVER_REQUEST_INVALID`. `latestVersion` is the highest version in the store. */
export function checkStamps(commands: readonly KeyCommand[], reach: Reach, latestVersion: number): void {
  const now = Date.now();
  const allowed = { some: now + CLOCK_SKEW_MS, all: VERSION_MAX, admin: ADMIN_VERSION_MAX }[reach];
  // The same commands without versions would raise the counter as far.
  const most = Math.max(allowed, latestVersion + commands.length);
  for (const { version = 0, timestamp = 0 } of commands) {
    if (version > most) throw invalidRequest(`an entry's version must be at most ${most}; lower or omit it`);
    if (reach !== 'admin' && timestamp > now + AHEAD_MS_MAX) {
      throw invalidRequest('timestamp must be Unix time in milliseconds, at most one day in the future');
    }
  }
}

export function hasStamp({ version, timestamp }: KeyCommand): boolean {
  return version !== undefined || timestamp !== undefined;
}

export function hasCondition(command: KeyCommand): boolean {
  return needsKey(command) || (command.type === 'set' && command.ifAbsent === true);
}

/**
 * Removes each timestamp that could make a condition hold which fails by the server's clock: at a future time a live key has
 * expired, and at a past time an expired key is live.
 */
export async function withSafeTimestamps(
  commands: readonly KeyCommand[],
  store: KvStore,
): Promise<KeyCommand[]> {
  const now = Date.now();
  const needingKey = commands.filter((command) => command.timestamp !== undefined && needsKey(command));
  const exists = await store.hasMany(needingKey.map(({ key }) => key));
  const lackingKey = new Set(needingKey.filter((_, index) => exists[index] !== true));
  return commands.map((command) => {
    const isUnsafe = lackingKey.has(command) || (hasCondition(command) && (command.timestamp ?? now) > now);
    return isUnsafe ? { ...command, timestamp: undefined } : command;
  });
}

function needsKey({ ifVersion, ifPresent }: KeyCommand): boolean {
  return ifVersion !== undefined || ifPresent === true;
}
