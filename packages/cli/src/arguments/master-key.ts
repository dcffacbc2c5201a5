/** Reads the master key from a file or the environment. It is never an argument, because other users of the machine can read command lines. */
import { readFileSync } from 'node:fs';

import { Option, type Command } from 'commander';
import { parseMasterKey, type MasterKeys } from '@htkv/auth';

import type { CommandContext } from '../context/command-context.ts';
import { inputFailure, usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';
import type { Io } from '../terminal/io.ts';

export function masterKeyOption(): Option {
  return new Option(
    '--master-key-file <file>',
    'read the master key from FILE (default: the key in HTKV_MASTER_KEY)',
  );
}

export function oldMasterKeyOption(): Option {
  return new Option(
    '--old-master-key-file <file>',
    'read a previous master key from FILE (repeatable)',
  ).argParser((path, before: readonly string[] | undefined) => [...(before ?? []), path]);
}

/** The key, owned by the caller. Throws `CLI_USAGE` or `CLI_INPUT`, without any part of the key in the message. */
export function readMasterKey(command: Command, context: CommandContext): Uint8Array {
  const key = findMasterKey(command, context);
  if (key !== undefined) return key;
  throw usage('the master key is required; pass --master-key-file FILE or set HTKV_MASTER_KEY');
}

/** The master key with the earlier ones, which are also taken from `HTKV_OLD_MASTER_KEY`; undefined if none is given. Throws as {@link readMasterKey} does. */
export function findMasterKeys(command: Command, context: CommandContext): MasterKeys | undefined {
  const { oldMasterKeyFile = [] } = command.opts<{ oldMasterKeyFile?: readonly string[] }>();
  const old = context.io.env['HTKV_OLD_MASTER_KEY'] ?? '';
  const [writing, ...reading] = [
    findMasterKey(command, context) ?? [],
    oldMasterKeyFile.map((path) => readKeyFile(path, context.io)),
    old === '' ? [] : keyOf(old, 'HTKV_OLD_MASTER_KEY'),
  ].flat();
  return writing && { writing, reading };
}

function findMasterKey(command: Command, { io, config }: CommandContext): Uint8Array | undefined {
  const option = command.opts<{ masterKeyFile?: string }>().masterKeyFile;
  const inEnvironment = io.env['HTKV_MASTER_KEY'] === '' ? undefined : io.env['HTKV_MASTER_KEY'];
  const path = option ?? (inEnvironment === undefined ? config.masterKeyFile : undefined);
  if (path !== undefined) return readKeyFile(path, io);
  return inEnvironment === undefined ? undefined : keyOf(inEnvironment, 'HTKV_MASTER_KEY');
}

/** The key of a file, owned by the caller. Throws `CLI_USAGE` or `CLI_INPUT`. */
export function readKeyFile(path: string, { env }: Io): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(pathOf(path, env));
  } catch (error) {
    throw inputFailure('cannot read the master key file', error);
  }
  return keyOf(bytes, 'the master key file');
}

function keyOf(source: Uint8Array | string, name: string): Uint8Array {
  const key = parseMasterKey(source);
  if (key !== undefined) return key;
  throw usage(`${name} must contain a 32-byte key in hex or base64`);
}
