/** Completion in the shell: commands, options, and, where a key is expected, keys of the store. */
import type { CompletedCommand } from '../completion/command-tree.ts';
import { withCommandName } from '../completion/command-words.ts';
import { escapeWord, openWordOf, quoteWord } from './split-words.ts';

/** Commands whose first argument is a key. */
const KEY_COMMANDS: ReadonlySet<string> = new Set(['get', 'has', 'put', 'delete']);

/** Finds a few keys with a prefix. */
export type FindKeys = (prefix: string) => Promise<readonly string[]>;

/** The completions of the last word of `line`, and that word as it stands there. */
export async function completeLine(
  line: string,
  program: CompletedCommand,
  findKeys: FindKeys,
): Promise<[completions: string[], typed: string]> {
  const { before: typedBefore, typed, word } = openWordOf(line);
  const before = withCommandName(typedBefore);
  let command = program;
  for (const each of before) command = command.commands.find(({ name }) => name === each) ?? command;
  if (word.startsWith('-')) {
    return [command.options.map(({ long }) => long).filter((long) => long.startsWith(word)), typed];
  }
  const names = command.commands.map(({ name }) => name).filter((name) => name.startsWith(word));
  if (names.length > 0 || command === program) return [names, typed];
  const isKeyNext =
    KEY_COMMANDS.has(command.name) && before.filter((each) => !each.startsWith('-')).length === 1;
  return [quoted(isKeyNext ? await findKeys(word) : []), typed];
}

/**
 * Quotes completions. Readline inserts their common prefix, so backslashes are used where a quote would stay
 * open.
 */
function quoted(keys: readonly string[]): string[] {
  const words = keys.map(quoteWord);
  const isOpen = words.length > 1 && words.every((word) => word.startsWith("'"));
  return isOpen ? keys.map(escapeWord) : words;
}
