/**
 * Entries of a LevelDB directory, with the package `classic-level`, which is used if it is installed. LevelDB changes a
 * directory when it opens it, so it gets a copy: links to the files that never change, and copies of the others.
 */
import { copyFileSync, linkSync, mkdtempSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { checkedEntry, type TransferEntry } from '@htkv/transfer/internal';
import { remove } from '@htkv/engine/internal';

import { inputFailure } from '../terminal/failure.ts';
import { loadOptional } from './optional-package.ts';

/** The part of the package that is used. */
interface Level {
  open(options: { readonly createIfMissing: boolean }): Promise<void>;
  iterator(): { nextv(size: number): Promise<readonly (readonly [key: Uint8Array, value: Uint8Array])[]> };
  close(): Promise<void>;
}
interface LevelPackage {
  readonly ClassicLevel: new (
    location: string,
    options: { readonly keyEncoding: 'view'; readonly valueEncoding: 'view' },
  ) => Level;
}

const ENTRIES_AT_ONCE = 1000;
const UNCHANGING = /\.(?:ldb|sst)$/;

/** Whether a directory is one of LevelDB. */
export function isLevelDirectory(path: string): boolean {
  const names = readdirSync(path);
  return names.includes('CURRENT') && names.some((name) => name.startsWith('MANIFEST-'));
}

/** Throws `CLI_USAGE` without the package, and `CLI_INPUT`. */
export async function* levelEntries(path: string): AsyncGenerator<readonly TransferEntry[], void, undefined> {
  const { ClassicLevel } = await loadOptional<LevelPackage>('classic-level', 'a LevelDB directory');
  let copy: string | undefined;
  let level: Level | undefined;
  try {
    copy = copyOf(path);
    level = new ClassicLevel(copy, { keyEncoding: 'view', valueEncoding: 'view' });
    await level.open({ createIfMissing: false });
    const iterator = level.iterator();
    for (;;) {
      const found = await iterator.nextv(ENTRIES_AT_ONCE);
      if (found.length === 0) return;
      yield found.map(([key, value]) => checkedEntry({ key, value }));
    }
  } catch (error) {
    throw inputFailure(`cannot read the LevelDB directory ${path}`, error);
  } finally {
    await level?.close();
    if (copy !== undefined) remove(copy);
  }
}

function copyOf(path: string): string {
  const source = resolve(path);
  // Beside the original, because links do not leave a file system.
  const copy = mkdtempSync(join(dirname(source), '.htkvctl-level-'));
  for (const name of readdirSync(source)) {
    if (name === 'LOCK' || name.startsWith('LOG')) continue;
    const [from, to] = [join(source, name), join(copy, name)];
    if (!UNCHANGING.test(name) || !tryLink(from, to)) copyFileSync(from, to);
  }
  return copy;
}

/** `false` where the file system has no hard links. */
function tryLink(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch {
    return false;
  }
}
