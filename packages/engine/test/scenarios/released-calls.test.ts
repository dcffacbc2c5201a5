/** Proves that an engine refuses ambiguous keys, and takes the calls that programs pass around as functions. */
import { textEntries, texts } from '@htkv/development/text';
import { prefixed, type SingleNodeEngine } from '@htkv/engine';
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

test('text that was cut inside an emoji is no key in any call', async () => {
  const key = 'title:a\u{1f600}'.slice(0, 8);
  for (const call of [
    () => engine.putSync(key, 'stored'),
    () => engine.getString(key),
    () => engine.has(key),
    () => engine.getMany([key]),
    () => engine.putManySync([[key, '']]),
    () => engine.count({ prefix: key }),
    () => engine.deleteSync(key.repeat(100)),
    () => engine.submitBatchSync([{ type: 'delete', key }]),
    () => engine.transactionSync((tx) => tx.put(key, '')),
  ])
    expect(call, String(call)).toThrow('toWellFormed()');
  expect(await engine.put(key.toWellFormed(), key)).toBe('applied');
});

test('a call can be handed to forEach', async () => {
  engine.putManySync([
    ['a', '1'],
    ['b', '2'],
  ]);
  const remove = (transaction: { delete(key: string): void }): void =>
    ['a', 'b'].forEach(transaction.delete.bind(transaction));
  await engine.transaction(remove);
  await prefixed(engine, 'part/').transaction(remove);
  expect(engine.size).toBe(0);
  expect(warnings).not.toHaveBeenCalled();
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
