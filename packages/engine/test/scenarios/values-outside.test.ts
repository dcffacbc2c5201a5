/**
 * Proves what a store does with a key whose value is offloaded: everything but the value is as before, reads
 * of the value report that it is offloaded, and no watcher sees the move.
 */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { text, texts } from '@htkv/development/text';
import type { SingleInput, SingleNodeEngine } from '@htkv/engine';
import { digestState } from '@htkv/state';
import { beforeEach, expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine();
  engine = machine.open({ compactionIntervalMs: 0 });
});

function versionOf(key: string): number {
  return engine.versions({ prefix: key }).toArray()[0]![1];
}

function moved(key: string, move: 'outside' | 'inside', value: string): SingleInput {
  return { type: 'set', key, value, move, ifVersion: versionOf(key) };
}

test('reads do not return an offloaded value, and its key is present as before', async () => {
  engine.putManySync([
    ['a', 'one'],
    ['b', 'two'],
    ['c', 'three'],
  ]);
  const before = engine.getEntry('b')!;
  expect(engine.submitSync(moved('b', 'outside', 'place'))).toBe('applied');

  const code = 'STORAGE_VALUE_OUTSIDE';
  expect(resultOfSync(() => engine.get('b'))).toBe(code);
  expect(resultOfSync(() => engine.getInto('b', new Uint8Array(100)))).toBe(code);
  expect(resultOfSync(() => engine.getEntry('b'))).toBe(code);
  expect(resultOfSync(() => engine.getMany(['a', 'b']))).toBe(code);
  expect(resultOfSync(() => engine.entries().toArray())).toBe(code);
  expect(resultOfSync(() => engine.fullEntries().toArray())).toBe(code);
  expect(await resultOf(engine.update('b', () => 'x'))).toBe(code);
  engine.readWith((view) => {
    expect(resultOfSync(() => view.get('b'))).toBe(code);
    expect(resultOfSync(() => view.values().toArray())).toBe(code);
    expect(text(view.get('a'))).toBe('one');
  });

  expect(engine.has('b')).toBe(true);
  expect(engine.size).toBe(3);
  expect(engine.count({ prefix: 'b' })).toBe(1);
  expect(texts(engine.keys())).toEqual(['a', 'b', 'c']);
  expect(text(engine.get('a'))).toBe('one');
  const held = engine.getHeld('b')!;
  expect({ ...held, value: text(held.value) }).toEqual({ ...before, value: 'place', outside: true });
  expect(engine.heldEntries().toArray()).toHaveLength(3);
});

test('the value comes back with the version, time and expiry time of its entry', () => {
  const expiresAt = machine.now + 1000;
  engine.putSync('a', 'one', { expiresAt });
  const before = engine.getEntry('a');
  engine.submitSync(moved('a', 'outside', 'place'));
  machine.advance(5);
  engine.submitSync(moved('a', 'inside', 'one'));
  expect(engine.getEntry('a')).toEqual(before);
  engine.submitSync(moved('a', 'outside', 'place'));
  machine.advance(1000);
  expect(engine.get('a')).toBe(undefined);
  expect(engine.has('a')).toBe(false);
});

test('a move applies only to the version that it names', () => {
  engine.putSync('a', 'one');
  const move = moved('a', 'outside', 'place');
  engine.putSync('a', 'two');
  expect(engine.submitSync(move)).toBe('conflict');
  expect(text(engine.get('a'))).toBe('two');
  engine.submitSync(moved('a', 'outside', 'place'));
  const last = versionOf('a');
  expect(engine.putSync('a', 'three', { ifVersion: last })).toBe('applied');
  expect(text(engine.get('a'))).toBe('three');
  engine.submitSync(moved('a', 'outside', 'place'));
  expect(engine.deleteSync('a', { ifPresent: true })).toBe('removed');
  expect(engine.has('a')).toBe(false);
  expect(engine.submitSync({ ...move, ifVersion: last })).toBe('conflict');
});

test('a move of a key that was never there, or is forgotten, is a conflict', () => {
  const move: SingleInput = { type: 'set', key: 'a', value: 'place', move: 'outside', ifVersion: 3 };
  expect(engine.submitSync(move)).toBe('conflict');
  expect(
    engine.submitBatchSync([move, { type: 'set', key: 'b', value: 'two' }], { atomic: 'perItem' }),
  ).toEqual(['conflict', 'applied']);
  expect(texts(engine.keys())).toEqual(['b']);
});

test('a portable snapshot has the tier pointers, and so does a store that installs it', async () => {
  engine.putManySync([
    ['a', 'one'],
    ['b', 'two'],
  ]);
  engine.putSync('c', 'three', { expiresAt: machine.now + 1000 });
  engine.submitBatchSync([moved('b', 'outside', 'place of b'), moved('c', 'outside', 'place of c')]);
  const other = new SimulatedMachine({ now: machine.now });
  const copy = other.open();
  expect(await copy.installSnapshot(await engine.takeSnapshot())).toMatchObject({ valuesOutside: 2 });
  expect(copy.heldEntries().toArray()).toEqual(engine.heldEntries().toArray());
  expect(digestState(copy.snapshotState())).toBe(digestState(engine.snapshotState()));
  expect(resultOfSync(() => copy.get('b'))).toBe('STORAGE_VALUE_OUTSIDE');
  const again = other.afterPowerLoss().open();
  expect(again.heldEntries().toArray()).toEqual(engine.heldEntries().toArray());
});

test('once all values are local and the log was rewritten, the store says so', async () => {
  const isKnown = (): boolean => engine.stats().hasValuesOutside;
  engine.putManySync([
    ['a', 'one'],
    ['b', 'two'],
  ]);
  await engine.runCompactionNow({ whole: true });
  expect(isKnown()).toBe(false);
  engine.submitBatchSync([moved('a', 'outside', 'place'), moved('b', 'outside', 'place')]);
  engine.submitSync(moved('a', 'inside', 'one'));
  await engine.runCompactionNow({ whole: true });
  expect(isKnown()).toBe(true);
  engine.submitSync(moved('b', 'inside', 'two'));
  await engine.runCompactionNow();
  expect(isKnown()).toBe(true);
  await engine.runCompactionNow({ whole: true });
  expect(isKnown()).toBe(false);
  machine = machine.afterPowerLoss();
  engine = machine.open();
  expect(isKnown()).toBe(false);
  expect(texts(engine.values())).toEqual(['one', 'two']);
  engine.submitSync(moved('b', 'outside', 'place'));
  engine = machine.afterPowerLoss().open();
  expect(isKnown()).toBe(true);
});

test('watchers see writes, not moves', async () => {
  const watch = engine.watch({ since: 0 });
  await engine.put('a', 'one');
  const sequence = engine.latestSequence();
  engine.submitSync(moved('a', 'outside', 'place'));
  engine.submitSync(moved('a', 'inside', 'one'));
  expect(engine.latestSequence()).toBe(sequence);
  await engine.put('b', 'two');
  const seen: string[] = [];
  for await (const change of watch) {
    seen.push(`${text(change.key)} ${change.type === 'set' ? text(change.value) : ''}`);
    if (seen.length === 2) break;
  }
  expect(seen).toEqual(['a one', 'b two']);
});

test('a batch of moves and writes is one unit, and undone as one', () => {
  engine.putManySync([
    ['a', 'one'],
    ['b', 'two'],
  ]);
  const [moveA, moveB] = [moved('a', 'outside', 'at a'), moved('b', 'outside', 'at b')];
  const put: SingleInput = { type: 'set', key: 'c', value: 'three' };
  const stale: SingleInput = { type: 'set', key: 'b', value: 'x', ifAbsent: true };
  expect(engine.submitBatchSync([moveA, put, stale], { atomic: 'allOrNothing' })).toContain('conflict');
  expect(texts(engine.values())).toEqual(['one', 'two']);
  expect(engine.submitBatchSync([moveA, put, moveB], { atomic: 'allOrNothing' })).not.toContain('conflict');
  expect(text(engine.getHeld('a')?.value)).toBe('at a');
  expect(text(engine.getHeld('b')?.value)).toBe('at b');
  expect(text(engine.get('c'))).toBe('three');
});

test('a log entry of a replica moves values too', async () => {
  engine.putSync('a', 'one', { durability: 'disk' });
  const version = versionOf('a');
  const move = { ...moved('a', 'outside', 'place'), version, timestamp: machine.now + 7 };
  const before = engine.getEntry('a')!;
  const { outcomes } = await engine.applyEntry([move]);
  expect(outcomes).toEqual(['applied']);
  expect(engine.getHeld('a')).toMatchObject({ version, timestamp: before.timestamp, outside: true });
});

test('offloading a value removes its file, and making it local creates another', async () => {
  const value = 'x'.repeat(400_000);
  engine.putSync('a', value, { durability: 'disk' });
  engine.submitSync(moved('a', 'outside', 'place'));
  await engine.runCompactionNow();
  const files = (): number =>
    machine.disk.list('/data/store').filter((name) => name.startsWith('value')).length;
  expect(files()).toBe(0);
  engine.submitSync(moved('a', 'inside', value));
  expect(files()).toBe(1);
  await engine.flush();
  engine = machine.afterPowerLoss().open();
  expect(text(engine.get('a'))).toBe(value);
});

test.for([
  ['without a version', { ifVersion: undefined }],
  ['with an expiry time', { expiresAt: 5 }],
  ['to nowhere', { move: 'away' }],
  ['with another version', { version: 7 }],
  ['with a place that is too long', { value: 'x'.repeat(2000) }],
] as const)('a move %s is refused', ([, wrong]) => {
  engine.putSync('a', 'one');
  const move = { ...moved('a', 'outside', 'place'), ...wrong } as SingleInput;
  expect(resultOfSync(() => engine.submitSync(move))).toMatch(/^VALIDATION_/);
  expect(text(engine.get('a'))).toBe('one');
});
