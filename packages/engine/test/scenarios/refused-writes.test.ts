/**
 * Proves that a write which changes nothing leaves nothing: no record, no version, no file of its value, and
 * no need of space.
 */
import { resultOfSync } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const LARGE = new Uint8Array(300_000).fill(7);

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine({ isManual: true });
  engine = machine.open();
  engine.putSync('there', 'value', { durability: 'disk' });
});

function valueFiles(): string[] {
  return machine.disk.list(DIRECTORY).filter((name) => name.startsWith('value'));
}

function position(): unknown {
  const { openGroupBytes, size } = engine.stats();
  return [engine.latestSequence(), engine.latestVersion(), openGroupBytes, size, engine.getString('there')];
}

test('an item that is refused leaves no file of its value, and the others do', () => {
  const outcomes = engine.submitBatchSync(
    [
      { type: 'set', key: 'there', value: LARGE, ifAbsent: true },
      { type: 'set', key: 'new', value: LARGE },
      { type: 'set', key: 'there', value: LARGE, version: 1 },
    ],
    { atomic: 'perItem' },
  );
  expect(outcomes).toEqual(['conflict', 'applied', 'ignoredStale']);
  expect(valueFiles()).toHaveLength(1);
  expect(engine.get('new')).toEqual(LARGE);
});

test.for([2, 200])('a batch of %i that is refused as a whole leaves nothing', async (count) => {
  const before = position();
  const items = Array.from({ length: count }, (_, index) => {
    return { type: 'set', key: `key ${index % 90}`, value: index === 0 ? LARGE : 'value' } as const;
  });
  const refused = { type: 'set', key: 'there', value: 'other', ifAbsent: true } as const;
  const outcomes = engine.submitBatchSync([...items, refused, { type: 'delete', key: 'there' }], {
    atomic: 'allOrNothing',
  });
  expect(outcomes).toEqual([...items.map(() => 'applied'), 'conflict', 'removed']);
  expect(position()).toEqual(before);
  expect(valueFiles()).toEqual([]);
  expect(engine.putSync('key 1', 'later')).toBe('applied');
  await engine.close();
  engine = machine.open();
  expect([...engine.keys()].map((key) => new TextDecoder().decode(key))).toEqual(['key 1', 'there']);
});

test('what a condition refuses needs no space on a full device', () => {
  machine.disk.capacity = machine.disk.usedBytes;
  expect(resultOfSync(() => engine.putSync('new', LARGE, { durability: 'disk' }))).toBe('STORAGE_NO_SPACE');
  expect(resultOfSync(() => engine.putSync('new', 'value'))).toBe('STORAGE_NO_SPACE');
  expect(resultOfSync(() => engine.putSync('there', 'value', { ifAbsent: true }))).toBe('conflict');
  expect(resultOfSync(() => engine.deleteSync('absent'))).toBe('removed');
  const stale = [{ type: 'set', key: 'there', value: 'old', version: 1 }] as const;
  expect(resultOfSync(() => String(engine.submitBatchSync(stale)))).toBe('ignoredStale');
});
