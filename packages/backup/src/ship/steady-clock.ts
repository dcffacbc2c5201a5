/** A clock for pruning, which follows a forward step of the system clock only after a delay. Pure. */

/** Smaller steps are ordinary drift. */
export const STEP_MS_MIN = 1000;

export class SteadyClock {
  readonly #delayMs: number;
  /** Differences between the system clock and the monotonic one, in ascending order, and when each was last seen. */
  #offsets: { readonly offset: number; seenAt: number }[] = [];

  /** With the retention period as `delayMs`, whatever precedes a step has expired by the time that the step counts. */
  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  read(systemTime: number, monotonicTime: number): number {
    const offset = systemTime - monotonicTime;
    // The previous offset may have held until now.
    const previous = this.#offsets.at(-1);
    if (previous !== undefined) previous.seenAt = monotonicTime;
    const lower = this.#offsets.filter(
      (each) => each.offset < offset - STEP_MS_MIN && monotonicTime - each.seenAt < this.#delayMs,
    );
    this.#offsets = [...lower, { offset, seenAt: monotonicTime }];
    return monotonicTime + (lower[0]?.offset ?? offset);
  }
}

/**
 * Moves `keptFrom` back by the longest pause between the recorded `times` that it keeps. No monotonic clock covers the time before
 * `startedAt`, so any such pause may have been a step of the system clock.
 */
export function allowForStep(keptFrom: number, times: readonly number[], startedAt: number): number {
  let [later, longest] = [startedAt, 0];
  for (const time of times.filter((each) => each < startedAt).sort((one, other) => other - one)) {
    if (later <= keptFrom - longest) break;
    [later, longest] = [time, Math.max(longest, later - time)];
  }
  return keptFrom - longest;
}
