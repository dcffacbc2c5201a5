/**
 * Proves that a restore fills its target in place, and that a kill leaves nothing that opens, unless it is whole. The target
 * is copied before each call that changes a name in it; each copy is what a kill would have left.
 */
import type * as fileModule from 'node:fs';
import { cpSync, existsSync, mkdirSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { has } from '@htkv/development/platform';
import { expect, test, vi } from 'vitest';

import { buildDirectory } from '../src/store/build-directory.ts';
import { runCommand } from './captured-io.ts';
import { storeOf } from './store-of.ts';

const watcher = vi.hoisted(() => ({ beforeChange: undefined as (() => void) | undefined }));

vi.mock('node:fs', async (original) => {
  const files = await original<typeof fileModule>();
  const watched =
    <Given extends unknown[]>(call: (...given: Given) => void) =>
    (...given: Given): void => {
      watcher.beforeChange?.();
      call(...given);
    };
  return { ...files, renameSync: watched(files.renameSync), rmSync: watched(files.rmSync) };
});

const CONFIG = { memoryBudget: 2 ** 20, ballastBytes: 0, workerThreads: 0 };

test.for([[''], ['0', '1']])(
  'a kill at any step, also of a second run, with the first store in "%s"',
  async (stores) => {
    const model = freshDirectory();
    for (const name of stores) {
      await using engine = await SingleNodeEngine.open({ ...CONFIG, dataDir: join(model, name) });
      await engine.put('key', 'value');
    }
    const build = (target: string): Promise<void> =>
      buildDirectory(target, async (directory) => cpSync(model, directory, { recursive: true }));
    const outcomeOf = async (target: string): Promise<string | undefined> => {
      try {
        for (const name of stores) {
          await using engine = await SingleNodeEngine.open({ ...CONFIG, dataDir: join(target, name) });
          if (!engine.has('key')) return 'empty';
        }
        return 'whole';
      } catch (error) {
        return errorCode(error);
      }
    };
    const killsOf = async (target: string): Promise<string[]> => {
      const images: string[] = [];
      watcher.beforeChange = () => {
        images.push(freshDirectory());
        cpSync(target, images.at(-1)!, {
          recursive: true,
          filter: (path) => !basename(path).startsWith('LOCK'),
        });
      };
      await build(target).finally(() => (watcher.beforeChange = undefined));
      return images;
    };
    const first = await killsOf(freshDirectory());
    const second = await killsOf(
      first.findLast((image) => existsSync(join(image, stores[0]!, 'UNFINISHED')))!,
    );
    const outcomes = new Set<string | undefined>();
    for (const image of [...first, ...second]) {
      const outcome = await outcomeOf(image);
      outcomes.add(outcome);
      if (outcome === 'whole') await expect(build(image)).rejects.toMatchObject({ code: 'CLI_TARGET_TAKEN' });
      else await build(image);
      expect(await outcomeOf(image)).toBe('whole');
    }
    expect([...outcomes]).toEqual(['STORAGE_INCOMPLETE', 'whole']);
  },
);

test.runIf(has('symbolic links'))(
  'the directory of a volume stays the same, also behind a link, and keeps lost+found',
  async () => {
    const source = await storeOf([['key', 'value']]);
    const stdin = [(await runCommand(['backup', '-d', source, '-'])).bytes];
    for (const words of [
      ['restore', '-'],
      ['salvage', source],
    ]) {
      const [volume, link] = [freshDirectory(), join(freshDirectory(), 'link')];
      mkdirSync(join(volume, 'lost+found'));
      symlinkSync(volume, link, 'junction');
      const { ino } = statSync(volume);
      expect(await runCommand(['restore', '-', link], { stdin: ['no backup'] })).toMatchObject({ code: 5 });
      expect(readdirSync(volume)).toEqual(['lost+found']);
      expect(await runCommand([...words, link], { stdin })).toMatchObject({ code: 0 });
      expect(await runCommand(['get', 'key', '-d', volume])).toMatchObject({ stdout: 'value' });
      expect([statSync(volume).ino, existsSync(join(volume, 'lost+found'))]).toEqual([ino, true]);
    }
  },
);

test('a second command does not take a running one for a killed one', async () => {
  const target = freshDirectory();
  await buildDirectory(target, async (directory) => {
    writeFileSync(join(directory, 'BALLAST'), '');
    await expect(buildDirectory(target, async () => undefined)).rejects.toMatchObject({
      code: 'STORAGE_LOCKED',
    });
  });
  expect(readdirSync(target)).toEqual(['BALLAST']);
});
