/** Refreshes a view at intervals while it is shown. */

/** Resolves after the first `update`. The message of a failed one is shown in `state`, until one succeeds. */
export async function keepUpdated(
  update: () => Promise<void>,
  state: HTMLElement,
  intervalMs: number,
  signal: AbortSignal,
): Promise<void> {
  if (signal.aborted) return;
  try {
    await update();
    state.textContent = '';
  } catch (error) {
    state.textContent = (error as Error).message;
  }
  setTimeout(() => void keepUpdated(update, state, intervalMs, signal), intervalMs);
}
