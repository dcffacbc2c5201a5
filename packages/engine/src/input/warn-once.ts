/** Process warnings about input that has to stay accepted, although it is probably a mistake. */

/** A program that passes data as options would otherwise fill both this set and its log. */
const WARNINGS_MAX = 1000;

const given = new Set<string>();

/** Emits the warning, unless this thread has emitted the same one before. */
export function warnOnce(code: string, message: string): void {
  if (given.has(message) || given.size >= WARNINGS_MAX) return;
  given.add(message);
  // Browsers have only a console.
  const { process: runtime, console: log } = globalThis as Partial<typeof globalThis>;
  if (runtime?.emitWarning === undefined) log?.warn(`[${code}] ${message}`);
  else runtime.emitWarning(message, { code });
}
