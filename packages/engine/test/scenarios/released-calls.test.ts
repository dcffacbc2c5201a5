/** Proves that calls which an earlier release accepted are accepted, with one warning where they are probably a mistake. */
import { textEntries, texts } from '@htkv/development/text';
import { prefixed, type SingleNodeEngine } from '@htkv/engine';
import { checkReleasedOptions } from '@htkv/engine/store';
import { afterEach, beforeEach, expect, test, vi, type MockInstance } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

let engine: SingleNodeEngine;
let warnings: MockInstance<typeof process.emitWarning>;

beforeEach(() => {
  engine = new SimulatedMachine().open();
  warnings = vi.spyOn(process, 'emitWarning').mockReturnValue(undefined);
});

afterEach(() => {
  warnings.mockRestore();
  engine.closeSync();
});

test('text that was cut inside an emoji is the key with U+FFFD in every call', async () => {
  const key = 'title:a\u{1f600}'.slice(0, 8);
  await engine.put(key, 'stored');
  expect([engine.getString(key), engine.has(key.toWellFormed()), engine.count({ prefix: key })]).toEqual([
    'stored',
    true,
    1,
  ]);
  expect(await engine.submitBatch([{ type: 'delete', key }])).toEqual(['removed']);
});

test('a call can be handed to forEach and then', async () => {
  engine.putManySync([
    ['a', '1'],
    ['b', '2'],
  ]);
  const remove = (transaction: { delete(key: string): void }): void =>
    ['a', 'b'].forEach(transaction.delete.bind(transaction));
  await engine.transaction(remove);
  await prefixed(engine, 'part/').transaction(remove);
  expect(engine.size).toBe(0);
  await Promise.resolve('applied' as never).then(engine.runCompactionNow.bind(engine));
  expect(warnings).not.toHaveBeenCalled();
});

test('an unknown option warns once, and one that would change the result is refused', () => {
  const rules = { known: ['ttl'], refused: { base: 'use prefixed' } };
  for (let call = 0; call < 3; call += 1)
    checkReleasedOptions({ ttl: 1, colour: 'red', base: undefined }, 'paint', rules);
  expect(warnings.mock.calls).toEqual([
    ['paint ignores the option "colour"; valid options: ttl', { code: 'HTKV_UNKNOWN_OPTION' }],
  ]);
  expect(() => checkReleasedOptions({ base: 'a' }, 'paint', rules)).toThrow('use prefixed');
  expect(() => checkReleasedOptions({ ifAbsent: true }, 'paint', rules)).toThrow(TypeError);
});

test('a prefixed engine writes synchronously and has snapshots, inside of its prefix', () => {
  engine.putSync('other', 'stays');
  const part = prefixed(prefixed(engine, 'a/'), 'b/');
  part.putSync('one', '1');
  part.putManySync([['two', '2']]);
  part.submitSync({ type: 'batch', commands: [{ type: 'set', key: 'three', value: '3' }] });
  part.submitBatchSync([{ type: 'set', key: 'four', value: '4' }]);
  const view = part.snapshot();
  expect([part.incrementSync('one'), part.deleteSync('two'), part.consumeSync('four') !== undefined]).toEqual(
    [2, 'removed', true],
  );
  part.updateSync('three', () => 'III');
  expect(textEntries(engine.entries())).toEqual([
    ['a/b/one', '2'],
    ['a/b/three', 'III'],
    ['other', 'stays'],
  ]);
  expect([part.clearSync(), engine.size]).toEqual([2, 1]);
  expect([texts(view.keys()), view.size, view.getString('one'), view.has('other')]).toEqual([
    ['four', 'one', 'three', 'two'],
    4,
    '1',
    false,
  ]);
  expect(textEntries(view.getPrefix('t'))).toEqual([
    ['three', '3'],
    ['two', '2'],
  ]);
  view[Symbol.dispose]();
  expect(engine.stats().openSnapshots).toBe(0);
});
