/** The stores of `copy` and `unseal`, which are arguments. */
import type { Command } from 'commander';
import { isPostgresUrl } from '@htkv/store/internal';

import { serverOption, type CommandContext } from '../context/command-context.ts';
import { toleratesDamage } from '../context/damage-tolerance.ts';
import { postgresLocation, type PostgresLocation } from '../context/postgres-location.ts';
import { usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';

/** As for `open`, a single letter before a colon is a Windows drive. */
const OTHER_URL = /^[a-z][a-z\d+.-]+:\/\//i;

export function copyLocationOf(
  { io }: CommandContext,
  text: string,
  what: string,
): string | PostgresLocation {
  if (isPostgresUrl(text)) return postgresLocation(text);
  if (text === '' || text.includes('\0') || OTHER_URL.test(text))
    throw usage(`${what} must be a directory or a postgres:// URL; for a server, pass its directory`);
  return pathOf(text, io.env);
}

/** `instead` says what the command takes, as in `its stores as FROM and TO`. */
export function requireNoStoreOptions(command: Command, instead: string): void {
  if (command.optsWithGlobals()['dataDir'] !== undefined || serverOption(command, 'token') !== undefined)
    throw usage(`${command.name()} takes ${instead}, without --data-dir or --token`);
  if (toleratesDamage())
    throw usage(`${command.name()} cannot be used with --tolerate-damage; run htkvctl salvage first`);
}
