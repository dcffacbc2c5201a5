/** The arithmetic of timers and retries. */

/** Timers have 32 bits, and a longer one would fire at once. */
export const TIMER_MS_MAX: number = 2 ** 31 - 1;

/** Exponential backoff: `delayMs` after it has doubled `doublings` times, limited to `delayMsMax`. */
export function backOff(delayMs: number, delayMsMax: number, doublings = 1): number {
  // Zero times infinity is not a number.
  return delayMs === 0 ? 0 : Math.min(delayMsMax, delayMs * 2 ** doublings);
}
