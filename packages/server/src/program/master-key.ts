/** Reads the master key from a file or the environment. It is never an argument, because other users of the machine can read command lines. */
import { readFileSync } from 'node:fs';

import { parseMasterKey } from '@htkv/auth';

import { configFailure, type Environment } from './variables.ts';

/** Undefined if there is none. Throws `SERVER_CONFIG`, without any part of the key in the message. */
export function masterKeyOf(env: Environment, file: string | undefined): Uint8Array | undefined {
  if (file !== undefined) return keyOfFile(file);
  const text = env['HTKV_MASTER_KEY'];
  return text === undefined || text === '' ? undefined : keyOf(text, 'HTKV_MASTER_KEY');
}

function keyOfFile(path: string): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw configFailure(`cannot read the file with the master key: ${(error as Error).message}`);
  }
  return keyOf(bytes, 'the file');
}

function keyOf(source: Uint8Array | string, name: string): Uint8Array {
  const key = parseMasterKey(source);
  if (key !== undefined) return key;
  throw configFailure(`expected ${name} to hold a key of 32 bytes, in hexadecimal digits or base64`);
}
