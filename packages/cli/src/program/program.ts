/** Parses the command line: commands, their help, and errors for invalid ones. Nothing here touches a store. */
import { Command, CommanderError } from 'commander';

import { meantBy, withCommandName } from '../completion/command-words.ts';
import {
  addServerOptions,
  addSwitches,
  dataDirOption,
  serverOption,
  toleranceOption,
  type CommandContext,
  type CommandDefinition,
} from '../context/command-context.ts';
import { ExitCode } from '../terminal/exit-codes.ts';
import { needsDirectory, usage } from '../terminal/failure.ts';
import { AlreadyReported } from '../terminal/output.ts';
import { neededCommands } from './command-list.ts';

const MORE_HELP = `
Keys and values are text as it is typed, or encoded with --hex or --base64. A word that begins with a dash
comes after --, as in: htkvctl get --data-dir ./kv-data -- -1

Commands that only read create, change and lock nothing, and work beside a service that has the store open.

Exit codes:
  0  it worked
  1  it failed
  2  the command line was wrong
  3  there is no such key, user, API key, segment, record, backup or time
  4  another process has the store open for writing
  5  the store, or the backup, is damaged
  6  a condition such as --if-absent does not hold; nothing was changed
  130  it was interrupted, and ended cleanly

Example:
  htkvctl put --data-dir ./kv-data greeting hello
  htkvctl get --data-dir ./kv-data greeting
  htkvctl help list`;

/**
 * Runs the command in `argv`. Rejects with `CLI_USAGE` for an invalid command line, and as the command does. Help and
 * version go to `stdout`.
 */
export async function runProgram(
  typed: readonly string[],
  version: string,
  context: CommandContext,
): Promise<void> {
  const argv = withCommandName(typed);
  const help: string[] = [];
  const program = createProgram(version, context, help, await neededCommands(argv));
  try {
    if (argv.length === 0) {
      program.outputHelp();
      for (const text of help) await context.stderr.write(text);
      await context.stderr.flush();
      throw new AlreadyReported(ExitCode.usage);
    }
    // The parser only uses one word after `help`.
    if (argv[0] === 'help' && argv.length > 2) commandAt(program, argv.slice(1)).help();
    await program.parseAsync(argv, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode !== 0) throw usage(explanation(error, names(groupOf(program, argv))));
  }
  for (const text of help) await context.stdout.write(text);
}

function createProgram(
  version: string,
  context: CommandContext,
  help: string[],
  commands: readonly CommandDefinition[],
): Command {
  const { stdout, style } = context;
  const program = addServerOptions(addSwitches(new Command('htkvctl')).addOption(dataDirOption()))
    .addOption(toleranceOption())
    .description('Look into a Hightower KV store, and change it, from a shell.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .helpCommand('help [command]', 'print help for a command')
    .enablePositionalOptions()
    .exitOverride()
    .configureHelp({ styleTitle: style.heading })
    .configureOutput({
      writeOut: (text) => help.push(text),
      // The caller prints the error in one line.
      writeErr: () => {},
      getOutHelpWidth: () => (stdout.isTerminal ? stdout.columns : undefined) ?? 80,
      getOutHasColors: () => true,
    })
    .hook('preAction', (_, command) => {
      const takesUrl = command.options.some(({ long }) => long === '--url');
      if (!takesUrl && serverOption(command, 'url') !== undefined) throw needsDirectory('this command');
    })
    .addHelpText('after', MORE_HELP.replaceAll(/^.+:$/gm, style.heading));
  for (const addCommand of commands) addCommand(program, context);
  return program;
}

function names(program: Command): string {
  return program.commands.map((command) => command.name()).join(', ');
}

/** The command at the path `words`, such as `user add`. */
function commandAt(program: Command, words: readonly string[]): Command {
  return words.reduce((group, word) => {
    const command = group.commands.find((each) => each.name() === word);
    if (command !== undefined) return command;
    const isGroup = group.commands.length > 0;
    throw usage(
      isGroup ? `expected one of the commands ${names(group)}` : `${group.name()} has no commands of its own`,
    );
  }, program);
}

/** The group from which a command was to be chosen: one with subcommands, such as `user`, or the whole program. */
function groupOf(program: Command, argv: readonly string[]): Command {
  const group = program.commands.find((command) => argv.includes(command.name()));
  return group !== undefined && group.commands.length > 0 ? group : program;
}

/** The error in one line, without arguments that may be a key or a value. */
function explanation(error: CommanderError, commands: string): string {
  const message = error.message.replace(/^error: /, '').replaceAll('\n', ' ');
  switch (error.code) {
    case 'commander.help':
      return `expected one of the commands ${commands}`;
    case 'commander.excessArguments':
      // The rest of the message is dropped: it quotes the arguments, which may be keys or values.
      return `${/^too many arguments(?: for '[a-z-]+')?/.exec(message)?.[0]}; a word with blanks needs quotes`;
    case 'commander.unknownCommand': {
      const meant = meantBy(/'(.*?)'/.exec(message)?.[1] ?? '');
      return meant === undefined
        ? message
        : message.replace(/ \(Did you mean .*|$/, ` (Did you mean ${meant}?)`);
    }
    case 'commander.unknownOption':
      if (/^unknown option '--(?:url|token)'/.test(message)) return needsDirectory('this command').message;
      // A word such as `--verbose` is considered an option; anything else may be a key or a value.
      return /^unknown option '--[a-z][a-z-]*'/.test(message)
        ? message
        : 'unknown option; a key or value that begins with a dash comes after --';
    default:
      return message;
  }
}
