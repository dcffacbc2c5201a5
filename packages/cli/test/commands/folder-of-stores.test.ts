/**
 * Proves that a folder of namespaces or shards is saved as of one moment and restored whole or not at all, and that every other
 * command says what the folder is, and changes nothing in it.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { HeldFiles } from '../../src/context/held-files.ts';
import { holdStores } from '../../src/context/held-stores.ts';
import { readStore } from '../../src/context/open-store.ts';
import { folderAt } from '../../src/context/store-folder.ts';
import { runCommand } from '../captured-io.ts';

const open = (folder: string, index: number): Promise<SingleNodeEngine> =>
  SingleNodeEngine.open({ dataDir: join(folder, String(index)), memoryBudget: 2 ** 24, ballastBytes: 0 });

async function folderOf(count: number): Promise<string> {
  const folder = join(freshDirectory(), 'folder');
  for (let index = 0; index < count; index += 1) {
    await using engine = await open(folder, index);
    engine.putSync('key', `value ${index}`);
    await engine.system('own').put('index', String(index));
  }
  return folder;
}

function contentOf(folder: string, index: number): Promise<unknown> {
  return readStore(join(folder, String(index)), (engine) => [
    engine.getEntry('key'),
    engine.system('own').getEntry('index'),
  ]);
}

test('backup, restore, check and stats take all of its stores', async () => {
  const folder = await folderOf(2);
  const [file, copy] = [join(dirname(folder), 'all.backup'), join(dirname(folder), 'copy')];
  mkdirSync(join(folder, 'snapshots'));
  const saved = await runCommand(['backup', '-d', folder, '--json', file]);
  expect(JSON.parse(saved.stdout)).toMatchObject({ stores: 2, entries: 2 });
  expect(saved.stderr).toBe('snapshots was skipped because it is not a store\n');
  const { bytes } = await runCommand(['backup', '-d', folder, '-']);
  expect(await runCommand(['restore', '-', copy], { stdin: [bytes] })).toMatchObject({ code: 0 });
  expect(readdirSync(copy)).toEqual(['0', '1']);
  for (const index of [0, 1]) expect(await contentOf(copy, index)).toEqual(await contentOf(folder, index));
  expect(JSON.parse((await runCommand(['check', '--json', copy])).stdout)).toMatchObject({
    stores: 2,
    damage: 0,
  });
  expect(JSON.parse((await runCommand(['stats', '--json', copy])).stdout)).toMatchObject({
    stores: 2,
    keys: 2,
  });

  const whole = readFileSync(file);
  const flipped = whole.map((byte, offset) => (offset === whole.length - 120 ? byte ^ 1 : byte));
  for (const damaged of [whole.subarray(0, -1), flipped]) {
    writeFileSync(file, damaged);
    expect(await runCommand(['restore', file, join(dirname(folder), 'none')])).toMatchObject({ code: 5 });
    expect(readdirSync(dirname(folder))).toEqual(['all.backup', 'copy', 'folder']);
  }
});

test('a store that is missing or damaged is reported', async () => {
  const folder = await folderOf(2);
  const segment = readdirSync(join(folder, '1')).find((name) => name.startsWith('segment-'))!;
  writeFileSync(join(folder, '1', segment), 'damaged');
  expect(await runCommand(['check', folder])).toMatchObject({ code: 5 });
  renameSync(join(folder, '0'), join(dirname(folder), 'elsewhere'));
  expect((await runCommand(['check', folder])).stdout).toMatch(/^damage .*0 at byte 0: expected a store/);
  expect((await runCommand(['backup', '-d', folder, '-'])).stderr).toMatch(
    /0 has no store; put that store back, or restore a backup \(STORAGE_INCOMPLETE\)/,
  );
});

test('the stores are read as of one moment, or not at all', async () => {
  const folder = await folderOf(2);
  await using first = await open(folder, 0);
  await using second = await open(folder, 1);
  let writesLeft = 1;
  class WrittenMeanwhile extends HeldFiles {
    override capture(path: string): string {
      if (path.endsWith('1') && writesLeft > 0) {
        writesLeft -= 1;
        for (const engine of [first, second])
          engine.putSync('key', `turn ${writesLeft}`, { durability: 'os' });
      }
      return super.capture(path);
    }
  }
  const values = (): Promise<unknown> =>
    holdStores(
      () => folderAt(folder)!.stores,
      (engines) => engines.map((engine) => engine.getString('key')),
      {},
      new WrittenMeanwhile(),
    );
  expect(await values()).toEqual(['turn 0', 'turn 0']);
  writesLeft = Infinity;
  await expect(values()).rejects.toMatchObject({ code: 'STORAGE_LOCKED' });
});

test('everything else says what the folder is, and never to move a store', async () => {
  const folder = await folderOf(1);
  const lines = [
    'get a',
    'put a 1',
    'list',
    'count',
    'export',
    'import',
    'compact',
    'segments',
    'inspect manifest',
    'unlock',
    'list-users',
  ];
  const commands = [
    ...lines.map((line) => [...line.split(' '), '-d', folder]),
    ['salvage', folder, `${folder}-saved`],
  ];
  for (const words of commands) {
    const { code, stderr } = await runCommand(words, { stdin: [] });
    expect({ code, stderr }, words[0]).toEqual({
      code: 1,
      stderr: expect.stringMatching(/folder of namespaces or shards/),
    });
  }
  expect(readdirSync(folder)).toEqual(['0']);
  await expect(SingleNodeEngine.open({ dataDir: folder })).rejects.toThrow(/leave it there/);
  renameSync(join(folder, '0'), join(folder, 'shard-a'));
  await expect(SingleNodeEngine.open({ dataDir: folder })).rejects.toThrow(/leave it there/);
});

test('export and backup of one of its stores say that it is a part', async () => {
  const store = join(await folderOf(2), '1');
  for (const words of [['export'], ['backup', '-']]) {
    const { code, stderr } = await runCommand([...words, '-d', store]);
    expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining('only one of 2 stores') });
  }
});

test('restore names loadAll for a file of saved namespaces', async () => {
  const parent = freshDirectory();
  const file = join(parent, 'saved');
  {
    await using engine = await open(parent, 0);
    engine.putSync(new Uint8Array(3), JSON.stringify({ name: 'shop', config: {} }));
    using snapshot = await engine.takeSnapshot();
    await writeFile(file, snapshot);
  }
  const { code, stderr } = await runCommand(['restore', file, join(parent, 'restored')]);
  expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringContaining('loadAll') });
});
