/**
 * The options that are needed before the command is known: `--quiet`, `--no-color` and `--tolerate-damage`.
 * They are searched for in the arguments, up to a `--`; the parser knows them too, so that they appear in every help.
 */
import type { ConfigFile } from './config-file.ts';

export interface Switches {
  /** Whether messages other than errors are suppressed. */
  readonly isQuiet: boolean;
  /** Whether colours are off, whatever the environment says. */
  readonly isPlain: boolean;
  readonly isTolerant: boolean;
}

export function switchesOf(argv: readonly string[], config: ConfigFile): Switches {
  const end = argv.indexOf('--');
  const words = end === -1 ? argv : argv.slice(0, end);
  return {
    isQuiet: words.some((word) => word === '--quiet' || word === '-q') || config.quiet === true,
    isPlain: words.includes('--no-color') || config.color === false,
    isTolerant: words.includes('--tolerate-damage'),
  };
}

/** The arguments that pass the same options on to another command. */
export function switchWords({ isQuiet, isPlain }: Omit<Switches, 'isTolerant'>): readonly string[] {
  return [...(isQuiet ? ['--quiet'] : []), ...(isPlain ? ['--no-color'] : [])];
}
