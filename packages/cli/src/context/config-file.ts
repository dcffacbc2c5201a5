/**
 * The optional configuration file: JSON with defaults for common options. The command line and the environment take
 * precedence. An unknown member is refused, because it is probably a typing error.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { errorCode } from '@htkv/engine';

import { inputFailure, usage } from '../terminal/failure.ts';
import type { Io } from '../terminal/io.ts';
import { decodeTextFile } from '../terminal/text-file.ts';

export interface ConfigFile {
  /** The default for `--data-dir`. */
  readonly dataDir?: string;
  /** The default for `--master-key-file`. */
  readonly masterKeyFile?: string;
  /** True acts like `--quiet`. */
  readonly quiet?: boolean;
  /** False acts like `--no-color`. */
  readonly color?: boolean;
}

const MEMBERS = { dataDir: 'string', masterKeyFile: 'string', quiet: 'boolean', color: 'boolean' } as const;

/**
 * Reads the file that `HTKV_CONFIG` names, else `htkvctl/config.json` in the user's configuration directory, which
 * may be missing. Throws `CLI_USAGE` or `CLI_INPUT`.
 */
export function readConfigFile(env: Io['env']): ConfigFile {
  const named = env['HTKV_CONFIG'];
  if (named === '') return {};
  const path = named ?? usualPath(env);
  if (path === undefined) return {};
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    if (named === undefined && errorCode(error) === 'ENOENT') return {};
    throw inputFailure(`cannot read the configuration file ${path}`, error);
  }
  return parseConfig(decodeTextFile(bytes) ?? '', path);
}

function usualPath(env: Io['env']): string | undefined {
  const base = env['XDG_CONFIG_HOME'];
  if (base !== undefined && base !== '') return join(base, 'htkvctl', 'config.json');
  const home = env['HOME'] ?? env['USERPROFILE'];
  return home === undefined || home === '' ? undefined : join(home, '.config', 'htkvctl', 'config.json');
}

function parseConfig(text: string, path: string): ConfigFile {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    throw usage(`the configuration file ${path} is not valid JSON`);
  }
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) {
    throw usage(`the configuration file ${path} must contain a JSON object`);
  }
  for (const [name, value] of Object.entries(parsed)) {
    const expected = Object.entries(MEMBERS).find(([member]) => member === name)?.[1];
    if (expected === undefined) {
      throw usage(
        `the configuration file ${path} has an unknown setting; valid ` +
          `settings are ${Object.keys(MEMBERS).join(', ')}`,
      );
    }
    if (typeof value !== expected) throw usage(`${name} in ${path} must be a ${expected}`);
  }
  return parsed;
}
