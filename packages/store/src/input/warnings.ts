/** Process warnings. */
import { withoutControls } from '@htkv/state/internal';

/** Messages can contain data of the program, which would otherwise fill both `given` and its log. */
const WARNINGS_MAX = 1000;

const given = new Set<string>();

/** Emits the warning, unless this thread has emitted the same one before. */
export function warnOnce(code: string, message: string): void {
  if (given.has(message) || given.size >= WARNINGS_MAX) return;
  given.add(message);
  emitWarning(code, message);
}

/** Both may come from an error of the application, and so from its users. */
export function emitWarning(givenCode: string | undefined, text: string): void {
  const [code, message] = [givenCode && withoutControls(givenCode), withoutControls(text)];
  // Browsers have only a console.
  const { process: runtime, console: log } = globalThis as Partial<typeof globalThis>;
  if (runtime?.emitWarning === undefined) log?.warn(code === undefined ? message : `[${code}] ${message}`);
  else runtime.emitWarning(message, { code });
}
