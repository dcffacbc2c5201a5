/** Proves that a kill at any step of a replacement leaves the old store or the new one, whole. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { expect, test, vi } from 'vitest';

import { storeFileName } from '../../../src/format/file-names.ts';
import { NodeFileSystem } from '../../../src/fs/lock/node-file-system.ts';
import { finishReplacement, replaceStore } from '../../../src/fs/lock/node-replace-store.ts';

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

test('what a kill leaves is the old store, or is finished to the new one', async () => {
  const target = fill(freshDirectory(), OLD);
  const copies: string[] = [];
  hooks.beforeStep = () => {
    copies.push(freshDirectory());
    cpSync(target, copies.at(-1)!, { recursive: true });
    rmSync(join(copies.at(-1)!, 'LOCK'), { force: true });
  };
  await replaceStore(target, async (directory) => fill(directory, NEW));
  hooks.beforeStep = () => undefined;
  const unfinished = copies.map((copy) => existsSync(join(copy, 'UNFINISHED')));
  expect(unfinished).toContain(true);
  for (const [step, copy] of [...copies, target].entries()) {
    await finishReplacement(copy);
    expect(filesIn(copy)).toEqual(step < unfinished.indexOf(true) ? OLD : NEW);
  }
  expect(readdirSync(target)).not.toContain('.replacement');
});

test('the old store stays if the build fails or declines, and is locked meanwhile', async () => {
  const target = fill(freshDirectory(), OLD);
  await replaceStore(target, async (directory) => void fill(directory, NEW));
  await expect(
    replaceStore(target, async (directory) => fill(directory, NEW) && new NodeFileSystem().lock(target)),
  ).rejects.toMatchObject({ code: 'STORAGE_LOCKED' });
  expect(filesIn(target)).toEqual(OLD);
});
