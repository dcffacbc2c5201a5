/** Parses the command line: commands, their help, and errors for invalid ones. Nothing here touches a store. */
import { Command, CommanderError, Help } from 'commander';
import { isPostgresUrl } from '@htkv/store/internal';

import { commandIndex, meantBy, withCommandName } from '../completion/command-words.ts';
import {
  addServerOptions,
  addSwitches,
  dataDirOption,
  KEYS_URL_HELP,
  serverOption,
  toleranceOption,
  type CommandContext,
  type CommandDefinition,
} from '../context/command-context.ts';
import { notOnPostgres } from '../context/postgres-location.ts';
import { ExitCode } from '../terminal/exit-codes.ts';
import { needsDirectory, usage } from '../terminal/failure.ts';
import { AlreadyReported } from '../terminal/output.ts';
import { headingOf, neededCommands } from './command-list.ts';

const HELP_COMMAND = ['help [command]', 'print help for a command'] as const;

const MORE_HELP = `
Keys and values are text; use --hex or --base64 for binary data. Put -- before
an argument that begins with a dash: htkvctl get --data-dir ./kv-data -- -1
Read-only commands take no lock and can run while the store is in use.

Exit codes:
  0  success
  1  general failure
  2  invalid command line
  3  not found (key, user, API key, segment, record, backup or restore point)
  4  another process has the store open for writing
  5  the store or backup is damaged
  6  a condition such as --if-absent was not met; nothing was changed
  130  interrupted; the command stopped cleanly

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
    if (argv[0] === 'help' && ['help', '--help', '-h'].includes(argv[1] ?? '')) program.help();
    // The parser only uses one word after `help`.
    if (argv[0] === 'help' && argv.length > 2) commandAt(program, argv.slice(1)).help();
    await program.parseAsync(argv, { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const named = program.commands.find((command) => command.name() === argv[commandIndex(argv) ?? 0]);
    if (named !== undefined && /^error: unknown option '--url['=]/.test(error.message))
      throw urlRefusal(
        named,
        argv.some((word) => isPostgresUrl(word.replace(/^--url=/, ''))),
      );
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
  const program = addServerOptions(
    addSwitches(new Command('htkvctl')).addOption(dataDirOption()),
    KEYS_URL_HELP,
  )
    .addOption(toleranceOption())
    .description('Read, write, back up and repair a Hightower KV store.')
    .version(version, '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print help')
    .helpCommand(...HELP_COMMAND)
    .enablePositionalOptions()
    .exitOverride()
    .configureHelp({ styleTitle: style.heading, minWidthToWrap: 30 })
    .configureOutput({
      writeOut: (text) => help.push(text),
      // The caller prints the error in one line.
      writeErr: () => {},
      getOutHelpWidth: () => (stdout.isTerminal ? stdout.columns : undefined) ?? 80,
      getOutHasColors: () => true,
    })
    .hook('preAction', (_, command) => {
      const takesUrl = command.options.some(({ long }) => long === '--url');
      const url = takesUrl ? undefined : serverOption(command, 'url');
      if (url !== undefined) throw urlRefusal(command, isPostgresUrl(url));
    })
    .addHelpText('after', MORE_HELP.replaceAll(/^.+:$/gm, style.heading));
  for (const addCommand of commands) addCommand(program, context);
  return groupCommands(program);
}

/** Groups the commands in the help by task. Called after they are added, so that they do not inherit the layout. */
function groupCommands(program: Command): Command {
  // The subcommands share the first help command, which must stay without a heading.
  program.helpCommand(...HELP_COMMAND);
  const headings = new Set<string>();
  for (const command of new Help().visibleCommands(program)) {
    command.helpGroup(headingOf(command.name()));
    headings.add(command.helpGroup());
  }
  return program.configureHelp({
    ...program.configureHelp(),
    subcommandTerm: (command) => command.name(),
    formatItemList: (heading, items, helper) => {
      const lines = new Help().formatItemList(heading, items, helper);
      // Scripts read the list of commands up to the first blank line.
      return headings.has(heading) && heading !== headingOf('help') ? lines.slice(0, -1) : lines;
    },
  });
}

/** The error for `--url` with a command that lacks this option. */
function urlRefusal(command: Command, isPostgres: boolean): Error {
  if (command.name() === 'copy') return usage('copy takes its stores as FROM and TO, not with --url');
  if (command.name() === 'unseal') return usage('unseal takes its store as STORE, not with --url');
  return isPostgres ? notOnPostgres(command) : needsDirectory('this command');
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
      isGroup
        ? `missing or unknown command; choose one of ${names(group)}`
        : `${group.name()} has no subcommands`,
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
      return `missing or unknown command; choose one of ${commands}`;
    case 'commander.excessArguments':
      // The rest of the message is dropped: it quotes the arguments, which may be keys or values.
      return `${/^too many arguments(?: for '[a-z-]+')?/.exec(message)?.[0]}; pass the store directory with --data-dir, quote arguments that contain spaces, or see --help`;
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
        : 'unknown option; put -- before a key or value that begins with a dash';
    default:
      return message;
  }
}
