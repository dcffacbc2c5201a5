/** Proves that a salvaged store holds tier pointers for offloaded values, and the values that came back. */
import { join } from 'node:path';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine, type SingleInput } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test('tier pointers stay pointers, and values that came back are values', async () => {
  const directory = freshDirectory();
  const [source, target] = [join(directory, 'source'), join(directory, 'target')];
  const engine = SingleNodeEngine.openSync({ dataDir: source });
  for (const key of ['away', 'back', 'changed', 'here']) engine.putSync(key, `value of ${key}`);
  const move = (key: string, value: string, to: 'outside' | 'inside'): void => {
    const command: SingleInput = {
      type: 'set',
      key,
      value,
      ifVersion: engine.getHeld(key)!.version,
      move: to,
    };
    expect(engine.submitSync(command)).toBe('applied');
  };
  for (const key of ['away', 'back', 'changed']) move(key, `place of ${key}`, 'outside');
  move('back', 'value of back', 'inside');
  engine.putSync('changed', 'another value');
  const held = engine.heldEntries().toArray();
  await engine.close();

  expect(await runCommand(['salvage', source, target])).toMatchObject({ code: 0 });
  const saved = SingleNodeEngine.openSync({ dataDir: target });
  expect(saved.heldEntries().toArray()).toEqual(held);
  expect(saved.getString('back')).toBe('value of back');
  expect(saved.getHeld('away')?.outside).toBe(true);
  await saved.close();
});
