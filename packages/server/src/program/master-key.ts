/** Reads the master key from a file or the environment. It is never an argument, because other users of the machine can read command lines. */
import { readFileSync } from 'node:fs';

import { parseMasterKey, type MasterKeys } from '@htkv/auth';
import { errorCode } from '@htkv/engine';

import { configFailure, type Environment } from './variables.ts';

/**
 * The master key, with the one that it replaces; undefined if there is none. Throws `SERVER_CONFIG`, without any part of a key in
 * the message.
 */
export function masterKeysOf(
  env: Environment,
  file: string | undefined,
  oldFile: string | undefined,
): MasterKeys | undefined {
  const writing = givenKey(env, 'HTKV_MASTER_KEY', file);
  const old = givenKey(env, 'HTKV_OLD_MASTER_KEY', oldFile);
  if (writing !== undefined) return { writing, reading: old === undefined ? [] : [old] };
  if (old === undefined) return undefined;
  throw configFailure(
    'an old master key was given without the current one; pass --master-key-file or set HTKV_MASTER_KEY',
  );
}

function givenKey(env: Environment, name: string, file: string | undefined): Uint8Array | undefined {
  if (file !== undefined) return keyOfFile(file);
  const text = env[name];
  return text === undefined || text === '' ? undefined : keyOf(text, name);
}

function keyOfFile(path: string): Uint8Array {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    const remedy =
      errorCode(error) === 'EACCES'
        ? '; make it readable by the user that runs the server (for a container, use chown on the host)'
        : '';
    throw configFailure(`cannot read the master key file: ${(error as Error).message}${remedy}`);
  }
  return keyOf(bytes, 'the master key file');
}

function keyOf(source: Uint8Array | string, name: string): Uint8Array {
  const key = parseMasterKey(source);
  if (key !== undefined) return key;
  throw configFailure(`${name} must contain a 32-byte key in hex or base64`);
}
