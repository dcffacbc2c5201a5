/** Changes the entries of directories, and syncs them so that they survive a power failure. */
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, resolve, toNamespacedPath } from 'node:path';

import { retried } from '../retry.ts';
import { NodeFileSystem } from './node-file-system.ts';

/** Returns when the names in `directory` are on disk. */
export function syncDirectory(directory: string): void {
  new NodeFileSystem().syncDirectory(directory);
}

/** Makes `directory` and its missing parents. */
export function makeDirectory(directory: string): void {
  // On Windows, Node names the first new directory in the long form of paths.
  const last = toNamespacedPath(resolve(directory));
  const first = mkdirSync(last, { recursive: true });
  if (first === undefined) return;
  // Deno names the root as the first if it hides the parents.
  for (let made = last; made.length >= first.length && made !== dirname(made); made = dirname(made))
    new NodeFileSystem().syncParent(made);
}

/** Renames a file or a directory; replaces a file. */
export function move(source: string, target: string): void {
  retried(() => renameSync(source, target));
}

/** Removes a file, or a directory with its contents, if it exists. */
export function remove(path: string): void {
  retried(() => rmSync(path, { recursive: true, force: true }));
}
