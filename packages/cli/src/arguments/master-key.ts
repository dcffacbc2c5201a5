/** Reads the master key from a file or the environment. It is never an argument, because other users of the machine can read command lines. */
import { readFileSync } from 'node:fs';

import { Option, type Command } from 'commander';
import { parseMasterKey } from '@htkv/auth';

import type { CommandContext } from '../context/command-context.ts';
import { inputFailure, usage } from '../terminal/failure.ts';
import { pathOf } from '../terminal/file-argument.ts';
import type { Io } from '../terminal/io.ts';

export function masterKeyOption(): Option {
  return new Option('--master-key-file <file>', 'file with the master key; HTKV_MASTER_KEY unless given');
}

/** The key, owned by the caller. Throws `CLI_USAGE` or `CLI_INPUT`, without any part of the key in the message. */
export function readMasterKey(command: Command, { io, config }: CommandContext): Uint8Array {
  const option = command.opts<{ masterKeyFile?: string }>().masterKeyFile;
  const inEnvironment = io.env['HTKV_MASTER_KEY'] === '' ? undefined : io.env['HTKV_MASTER_KEY'];
  const path = option ?? (inEnvironment === undefined ? config.masterKeyFile : undefined);
  if (path !== undefined) return readKeyFile(path, io);
  if (inEnvironment === undefined) {
    throw usage('expected the master key: --master-key-file FILE, or HTKV_MASTER_KEY in the environment');
  }
  return keyOf(inEnvironment, 'HTKV_MASTER_KEY');
}

/** The key of a file, owned by the caller. Throws `CLI_USAGE` or `CLI_INPUT`. */
export function readKeyFile(path: string, { env }: Io): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(pathOf(path, env));
  } catch (error) {
    throw inputFailure('cannot read the file with the master key', error);
  }
  return keyOf(bytes, 'the file');
}

function keyOf(source: Uint8Array | string, name: string): Uint8Array {
  const key = parseMasterKey(source);
  if (key !== undefined) return key;
  throw usage(`expected ${name} to hold a key of 32 bytes, in hexadecimal digits or base64`);
}
