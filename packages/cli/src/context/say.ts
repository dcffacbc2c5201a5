/** Messages on `stderr`: never data, and none with `--quiet`. */
import { withoutControls } from '../terminal/printable.ts';
import type { CommandContext } from './command-context.ts';

/** Prints a confirmation, only on a terminal: scripts do not need it. */
export async function confirmDone({ stderr, isQuiet }: CommandContext, text: string): Promise<void> {
  if (stderr.isTerminal && !isQuiet) await stderr.write(`${withoutControls(text)}\n`);
}

/** Prints a message that is also useful in the log of a script. */
export async function say({ stderr, isQuiet }: CommandContext, text: string): Promise<void> {
  if (!isQuiet) await stderr.write(`${withoutControls(text)}\n`);
}
