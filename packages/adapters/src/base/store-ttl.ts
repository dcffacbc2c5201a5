/**
 * A longer time to live, over 140,000 years, may not end at a safe integer. Programs use one to mean "never".
 */
const TTL_MS_MAX = 2 ** 52;

/**
 * A time to live in milliseconds as a store takes it: an integer, or undefined for a value that never
 * expires.
 */
export function storeTtl(ttl: number | undefined): number | undefined {
  return ttl === undefined || ttl > TTL_MS_MAX ? undefined : Math.ceil(ttl);
}
