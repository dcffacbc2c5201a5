/** Waiting for a time, or for less. */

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
