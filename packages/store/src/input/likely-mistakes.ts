/** Warnings about valid calls that rarely do what the caller meant. */
import { warnOnce } from './warnings.ts';

const BOUNDS = new Set(['prefix', 'startsWith', 'gt', 'gte', 'lt', 'lte', 'through']);

/** For `clear`, where an undefined bound widens the range that is deleted. */
export function warnOfUndefinedBounds(range: unknown): void {
  if (typeof range !== 'object' || range === null) return;
  for (const [name, bound] of Object.entries(range)) {
    if (bound !== undefined || !BOUNDS.has(name)) continue;
    warnOnce(
      'HTKV_UNDEFINED_BOUND',
      `clear() ignores "${name}" because it is undefined, and may delete every key; pass a value or omit the property`,
    );
  }
}

/** A computed range without its undefined bounds, so that `clear` does not warn about them. */
export function definedBounds<Range extends object>(range: Range): Partial<Range> {
  return Object.fromEntries(
    Object.entries(range).filter(([, bound]) => bound !== undefined),
  ) as Partial<Range>;
}

/** As seconds, these times are in the years 2001 to 2286; as milliseconds, in early 1970. */
export function warnOfExpiryInSeconds(expiresAt: number | undefined): void {
  if (expiresAt === undefined || expiresAt < 1e9 || expiresAt >= 1e10) return;
  warnOnce(
    'HTKV_EXPIRY_IN_SECONDS',
    'expiresAt is in 1970, so the entry has probably expired already; pass milliseconds instead of seconds, or use ttl',
  );
}

/** The `toJSON` of ranges. They are lazy, so `JSON.stringify` finds no items. */
export const JSON_WARNING: { toJSON(): object } = {
  toJSON() {
    warnOnce(
      'HTKV_RANGE_AS_JSON',
      'JSON.stringify() of a range returns {}, because ranges are read lazily; ' +
        'use JSON.stringify(await range.toArray())',
    );
    return {};
  },
};
