/**
 * Paths as arguments and settings. `~` is the home directory also where no shell has replaced it, as in
 * `--data-dir=~/kv` and in the configuration file.
 */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';

import type { Io } from './io.ts';

/** A file argument that stands for standard input or output. */
export const STANDARD_STREAM = '-';

/** The path that `text` names. A directory that is really named `~` is used as long as the other path does not exist. */
export function pathOf(text: string, env: Io['env']): string {
  const home = env['HOME'] ?? env['USERPROFILE'];
  if (home === undefined || home === '' || !/^~(?:[/\\]|$)/.test(text)) return text;
  const path = join(home, text.slice(1));
  return existsSync(text) && !existsSync(path) ? text : path;
}

/** Whether `path` exists and is not a directory. */
export function isFile(path: string): boolean {
  return existsSync(path) && !statSync(path).isDirectory();
}
