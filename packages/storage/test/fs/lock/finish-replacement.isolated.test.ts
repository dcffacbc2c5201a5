/** Proves that a replacement that an earlier release has begun ends with the new store, whole, after a kill at any step. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test, vi } from 'vitest';

import { storeFileName } from '../../../src/format/file-names.ts';
import { finishReplacement } from '../../../src/fs/lock/node-finish-replacement.ts';

const hooks = vi.hoisted(() => ({ beforeStep: (): void => undefined }));

vi.mock(import('../../../src/fs/lock/node-directories.ts'), async (importOriginal) => {
  const real = await importOriginal();
  const hooked =
    <Paths extends string[]>(step: (...paths: Paths) => void) =>
    (...paths: Paths): void => {
      hooks.beforeStep();
      step(...paths);
    };
  return { ...real, move: hooked(real.move), remove: hooked(real.remove) };
});

const [MANIFEST, FIRST, SECOND] = [
  storeFileName('manifest', 1),
  storeFileName('segment', 1),
  storeFileName('segment', 2),
];
const OLD = { [MANIFEST]: 'old', [FIRST]: 'old', [SECOND]: 'old' };
const NEW = { [MANIFEST]: 'new', [FIRST]: 'new' };

function fill(directory: string, files: Record<string, string>): string {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

function filesIn(directory: string): Record<string, string> {
  const names = readdirSync(directory).filter((name) => !/^\.|^LOCK/.test(name));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name), 'utf8')]));
}

test('what a kill leaves is finished to the new store', () => {
  const target = fill(freshDirectory(), OLD);
  const built = join(target, '.replacement', 'built');
  mkdirSync(built, { recursive: true });
  fill(built, NEW);
  finishReplacement(target);
  expect(filesIn(target)).toEqual(OLD);
  fill(target, { UNFINISHED: '' });
  const copies: string[] = [];
  hooks.beforeStep = () => {
    copies.push(freshDirectory());
    cpSync(target, copies.at(-1)!, { recursive: true });
    rmSync(join(copies.at(-1)!, 'LOCK'), { force: true });
  };
  finishReplacement(target);
  hooks.beforeStep = () => undefined;
  expect(copies.length).toBeGreaterThan(4);
  for (const copy of [...copies, target]) {
    finishReplacement(copy);
    expect(filesIn(copy)).toEqual(NEW);
  }
  expect(readdirSync(target)).not.toContain('.replacement');
});
