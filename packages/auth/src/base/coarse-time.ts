/**
 * Times in records: whole milliseconds within the safe integers. Some are only updated once per interval, so that not
 * every use causes a write.
 */

/** Whether a time that is written at most once per `intervalMs` is to be written now. True if the clock was set back. */
export function isDue(last: number | undefined, now: number, intervalMs: number): boolean {
  return last === undefined || now < last || now - last >= intervalMs;
}

/** The time `delayMs` after `now`, at most the highest safe integer. */
export function momentAfter(now: number, delayMs: number): number {
  return Math.min(Number.MAX_SAFE_INTEGER, now + delayMs);
}
