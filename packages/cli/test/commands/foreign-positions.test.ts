/** A directory that a command has made refuses the positions of other stores, however many writes it has. */
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const SMALL = { memoryBudget: 2 ** 22, ballastBytes: 0 };
const stdin = ['{"key":"a","value":"1"}\n'];

/** Each makes `target`, and some of them from `source`. */
const MAKERS: Record<string, (source: string, target: string) => string[][]> = {
  put: (_, target) => [['put', '-d', target, 'a', '1']],
  import: (_, target) => [['import', '-d', target, '-']],
  copy: (source, target) => [['copy', source, target, '--finish']],
  salvage: (source, target) => [['salvage', source, target]],
  restore: (source, target) => [
    ['backup', '-d', source, `${source}.backup`],
    ['restore', `${source}.backup`, target],
  ],
};

test.for(Object.keys(MAKERS))('after %s', async (name) => {
  const folder = freshDirectory();
  const [source, target] = [join(folder, 'source'), join(folder, 'target')];
  expect(await runCommand(['put', '-d', source, 'a', '1'])).toMatchObject({ code: 0 });
  for (const command of MAKERS[name]!(source, target))
    expect(await runCommand(command, { stdin })).toMatchObject({ code: 0 });
  await using old = await SingleNodeEngine.open({ ...SMALL, dataDir: source, readOnly: true });
  await using store = await SingleNodeEngine.open({ ...SMALL, dataDir: target });
  await store.putMany(['b', 'c', 'd'].map((key) => [key, '']));
  for (const since of [1, old.latestSequence(), old.latestSequence() + 1])
    await expect(store.watch({ since }).next()).rejects.toMatchObject({ code: 'ENGINE_SEQUENCE_COMPACTED' });
});
