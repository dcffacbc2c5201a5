/** Waiting for a time, or for less. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state';

/** Timers have 32 bits. */
export const TIMER_MS_MAX: number = 2 ** 31 - 1;

/** One task's sleep, which others can cut short. */
export class Sleep {
  #wake: (() => void) | undefined;

  /** Resolves after `delayMs`, which may be infinite, or at {@link wake}. */
  for(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer =
        delayMs === Infinity ? undefined : setTimeout(resolve, Math.min(Math.max(1, delayMs), TIMER_MS_MAX));
      this.#wake = () => resolve(clearTimeout(timer));
    });
  }

  wake(): void {
    this.#wake?.();
    this.#wake = undefined;
  }
}

/** Throws a `TypeError` or `RangeError`. */
export function checkInteger(given: unknown, name: string, min: number, max: number = TIMER_MS_MAX): void {
  if (typeof given !== 'number')
    throw new ArgumentTypeError(`expected ${name} to be a number, got a ${typeof given}`);
  if (!Number.isInteger(given) || given < min || given > max)
    throw new ArgumentRangeError(`expected ${name} to be an integer from ${min} to ${max}, got ${given}`);
}
