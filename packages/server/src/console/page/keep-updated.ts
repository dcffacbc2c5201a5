/** Refreshes a view at intervals while it is shown. */

/** A slow update, such as a count of a million keys, is followed by a pause this many times as long. */
const PAUSE_FACTOR = 10;
const PAUSE_MS_MAX = 15_000;

/** Resolves after the first `update`. The message of a failed one is shown in `state`, until one succeeds. */
export async function keepUpdated(
  update: () => Promise<void>,
  state: HTMLElement,
  intervalMs: number,
  signal: AbortSignal,
): Promise<void> {
  if (signal.aborted) return;
  const beganAt = performance.now();
  try {
    await update();
    state.textContent = '';
  } catch (error) {
    state.textContent = (error as Error).message;
  }
  const pauseMs = Math.min(PAUSE_FACTOR * (performance.now() - beganAt), PAUSE_MS_MAX);
  setTimeout(() => void keepUpdated(update, state, intervalMs, signal), Math.max(intervalMs, pauseMs));
}
