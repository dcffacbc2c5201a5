/**
 * The context that every command gets, and the options that several commands share. A command is a function that adds
 * itself to the program; its file under `commands` has its arguments, its help and its action.
 */
import { Option, type Command } from 'commander';
import { isPostgresUrl } from '@htkv/store/internal';

import type { ByteEncoding } from '../terminal/byte-encoding.ts';
import type { Style } from '../terminal/colours.ts';
import type { ExitCode } from '../terminal/exit-codes.ts';
import { usage } from '../terminal/failure.ts';
import type { Io } from '../terminal/io.ts';
import type { Output } from '../terminal/output.ts';
import type { ConfigFile } from './config-file.ts';
import { toleratesDamage } from './damage-tolerance.ts';
import { chooseDataDir } from './data-dir.ts';
import { notOnPostgres, postgresLocation, type PostgresLocation } from './postgres-location.ts';
import { requireOneStore } from './store-folder.ts';
import { serverLocation, type KeysLocation, type StoreLocation } from './store-location.ts';

export interface CommandContext {
  readonly io: Io;
  /** For data only. */
  readonly stdout: Output;
  /** For messages. */
  readonly stderr: Output;
  /** Text styles for `stdout`. */
  readonly style: Style;
  /** Whether messages other than errors are suppressed. */
  readonly isQuiet: boolean;
  /** Defaults from the configuration file. */
  readonly config: ConfigFile;
  /** Runs another command with its own streams and environment, and resolves with its exit code. Never rejects. */
  readonly runWords: (words: readonly string[], io: Io) => Promise<ExitCode>;
}

/** Adds a command to the program. */
export type CommandDefinition = (program: Command, context: CommandContext) => void;

export interface EncodingOptions {
  readonly hex?: boolean;
  readonly base64?: boolean;
}

export interface JsonOption {
  readonly json?: boolean;
}

const URL_HELP = 'use the server at URL instead of a directory; for keys, URL/ns/NAME selects a namespace';
export const KEYS_URL_HELP: string =
  'use a server (URL/ns/NAME selects a namespace) or postgres://USER@HOST/DATABASE instead of a directory; ' +
  'PGPASSWORD keeps a password out of the process list';

/** Adds a command. `example` is one or more command lines. */
export function addCommand(program: Command, nameAndArguments: string, example: string): Command {
  return addSwitches(program.command(nameAndArguments)).addHelpText(
    'after',
    `\nExample:\n${example.replaceAll(/^/gm, '  ')}`,
  );
}

/** Adds a command that works on a store, in a directory or behind a server. */
export function addAnyStoreCommand(program: Command, nameAndArguments: string, example: string): Command {
  return addServerOptions(addStoreCommand(program, nameAndArguments, example));
}

/** Adds a command that works on the keys of a store: in a directory, behind a server or in PostgreSQL. */
export function addKeysCommand(program: Command, nameAndArguments: string, example: string): Command {
  return addServerOptions(addStoreCommand(program, nameAndArguments, example), KEYS_URL_HELP);
}

/** Adds a command that works on the directory of a store. */
export function addStoreCommand(program: Command, nameAndArguments: string, example: string): Command {
  return addCommand(program, nameAndArguments, example)
    .addOption(dataDirOption())
    .addOption(toleranceOption());
}

/** Adds the options that every command has. `switches.ts` evaluates them. */
export function addSwitches(command: Command): Command {
  return command
    .addOption(new Option('-q, --quiet', 'print only data and errors'))
    .addOption(new Option('--no-color', 'disable colours (or set NO_COLOR)'));
}

/** `switches.ts` evaluates it. */
export function toleranceOption(): Option {
  return new Option('--tolerate-damage', 'open a damaged store and use its intact keys');
}

export function dataDirOption(): Option {
  return new Option('-d, --data-dir <dir>', 'store directory (default: HTKV_DATA_DIR)');
}

export function addServerOptions(command: Command, urlHelp: string = URL_HELP): Command {
  return command
    .option('--url <url>', urlHelp)
    .option(
      '--token <token>',
      'API token for the server; prefer HTKV_TOKEN, which is not visible in the process list',
    );
}

/** Adds `--hex` and `--base64`; `what` names the encoded text in the help. */
export function addEncodingOptions(command: Command, what: string): Command {
  return command
    .addOption(new Option('--hex', `use hex for ${what}`).conflicts('base64'))
    .addOption(new Option('--base64', `use base64 for ${what}`));
}

export function jsonOption(shape: string): Option {
  return new Option('--json', `print ${shape}`);
}

export function encodingOf(options: EncodingOptions): ByteEncoding {
  if (options.hex === true) return 'hex';
  return options.base64 === true ? 'base64' : 'utf8';
}

/** The directory of the store for `command`. `argument` is the one among its arguments, for commands that take it. */
export function dataDirOf(command: Command, context: CommandContext, argument?: string): string {
  return requireOneStore(directoryOrFolderOf(command, context, argument));
}

/** The directory for a command that takes one store or a folder of stores. Throws `CLI_USAGE`. */
export function directoryOrFolderOf(command: Command, context: CommandContext, argument?: string): string {
  const directory = dataDirText(command, context, argument);
  if (isPostgresUrl(directory)) throw notOnPostgres(command);
  return directory;
}

/** Like `open`, every setting for a directory also takes a PostgreSQL URL. */
function dataDirText(command: Command, { io, config }: CommandContext, argument?: string): string {
  const option = command.opts<{ dataDir?: string }>().dataDir;
  let globalOption: string | undefined;
  for (let parent = command.parent; parent !== null; parent = parent.parent) {
    globalOption ??= parent.opts<{ dataDir?: string }>().dataDir;
  }
  return chooseDataDir({ option, globalOption, argument }, io.env, config.dataDir);
}

/** The store for `command`: behind the server of `--url`, else in the directory of {@link dataDirOf}. */
export function storeLocationOf(command: Command, context: CommandContext, argument?: string): StoreLocation {
  const location = storeOrFolderOf(command, context, argument);
  return typeof location === 'string' ? requireOneStore(location) : location;
}

/** The store for a command of {@link addKeysCommand}. */
export function keysLocationOf(command: Command, context: CommandContext, argument?: string): KeysLocation {
  return postgresOf(command, context, argument) ?? storeLocationOf(command, context, argument);
}

/** Undefined if the store of `command` is not in PostgreSQL. Throws `CLI_USAGE`. */
export function postgresOf(
  command: Command,
  context: CommandContext,
  argument?: string,
): PostgresLocation | undefined {
  const url = serverOption(command, 'url');
  const text = url ?? dataDirText(command, context, argument);
  if (!isPostgresUrl(text)) return undefined;
  if (url !== undefined) requireNoDataDir(command, argument);
  if (serverOption(command, 'token') !== undefined)
    throw usage('--token does not work on PostgreSQL; put the user in the URL, and set PGPASSWORD');
  if (toleratesDamage()) throw usage('--tolerate-damage does not work on PostgreSQL; omit it');
  return postgresLocation(text);
}

/** The server of `--url`, else the directory of one store or of a folder of stores. Throws `CLI_USAGE`. */
export function storeOrFolderOf(command: Command, context: CommandContext, argument?: string): StoreLocation {
  const url = serverOption(command, 'url');
  const token = serverOption(command, 'token');
  if (url === undefined) {
    if (token !== undefined) throw usage('--token requires --url');
    return directoryOrFolderOf(command, context, argument);
  }
  if (isPostgresUrl(url)) throw notOnPostgres(command);
  requireNoDataDir(command, argument);
  if (toleratesDamage())
    throw usage('--tolerate-damage cannot be used with --url; set TOLERATE_DAMAGE on the server instead');
  return serverLocation(url, token, context.io.env);
}

/** The value of `--url` or `--token`, given before or after the command name. */
export function serverOption(command: Command, name: 'url' | 'token'): string | undefined {
  const given = new Set<string>();
  for (let each: Command | null = command; each !== null; each = each.parent) {
    const value = each.opts<{ url?: string; token?: string }>()[name];
    if (value !== undefined) given.add(value);
  }
  if (given.size > 1) throw usage(`--${name} was given twice with different values`);
  return [...given][0];
}

function requireNoDataDir(command: Command, argument: string | undefined): void {
  if (argument !== undefined || command.optsWithGlobals()['dataDir'] !== undefined)
    throw usage('--url cannot be used with a data directory');
}
