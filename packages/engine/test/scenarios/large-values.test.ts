/**
 * Proves that a value in a file of its own behaves like any other, although the commit syncs it later: it is
 * taken, ordered and visible when the call returns, and its promise reports whether it became durable.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { until } from '@htkv/development/real-time';
import { resultOf } from '@htkv/development/results';
import { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const VALUE_BYTES = 300_000;

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine({ isManual: true, hasLanded: () => true });
  engine = machine.open();
});

function filled(byte: number): Uint8Array {
  return new Uint8Array(VALUE_BYTES).fill(byte);
}

/** Whether the call syncs a value before it returns. */
function syncsDuring(call: () => unknown): number {
  return machine.callsDuring('sync', () => void call());
}

test('a put does not wait for the disk, not even the first one of a store', async () => {
  engine.putSync('small', 'value');
  const value = filled(1);
  let put: Promise<unknown> | undefined;
  expect(syncsDuring(() => (put = engine.put('large', value)))).toBe(0);
  value.fill(9);
  expect(engine.get('large')).toEqual(filled(1));
  expect(machine.afterPowerLoss().open().get('large')).toBeUndefined();
  await machine.settle();
  expect(await put).toBe('applied');
  expect(machine.afterPowerLoss().open().get('large')).toEqual(filled(1));
});

test('writes and conditions count in the order of the calls', async () => {
  const results = Promise.all([
    engine.put('key', filled(1)),
    engine.put('key', filled(2), { ifAbsent: true }),
    engine.put('key', 'small'),
    engine.put('other', filled(3), { ifAbsent: true }),
    engine.delete('other'),
  ]);
  expect([engine.get('key')?.length, engine.has('other')]).toEqual([5, false]);
  await machine.settle();
  expect(await results).toEqual(['applied', 'conflict', 'applied', 'applied', 'removed']);
});

test('a value that cannot be made durable leaves its caller in doubt, as any other', async () => {
  const put = resultOf(engine.put('large', filled(1)));
  machine.faults.plan({ at: 1, kinds: ['sync'], path: (path) => path.includes('value-') });
  await machine.settle();
  expect(await put).toBe('ENGINE_COMMIT_UNKNOWN');
  expect(machine.afterPowerLoss().open().has('large')).toBe(false);
});

test('a full device refuses it at once, and nothing of it stays', async () => {
  await Promise.all([engine.put('old', 'value'), machine.settle()]);
  machine.disk.capacity = machine.disk.usedBytes + VALUE_BYTES / 2;
  expect(await resultOf(engine.put('large', filled(1)))).toBe('STORAGE_NO_SPACE');
  expect([engine.has('large'), engine.has('old')]).toEqual([false, true]);
  expect(machine.disk.list('/data/store').filter((name) => name.startsWith('value-'))).toEqual([]);
});

test('without a commit thread, the call makes it durable itself', () => {
  const alone = new SimulatedMachine({ isManual: true });
  const store = alone.open({ workerThreads: 0 });
  store.putSync('small', 'value');
  expect(alone.callsDuring('sync', () => void store.putSync('large', filled(1)))).toBe(1);
});

test('the real commit thread makes it durable, also when it has to start first', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-large-'));
  try {
    const real = await SingleNodeEngine.open({ dataDir });
    const puts = [1, 2, 3].map((byte) => real.put(`key ${byte}`, filled(byte)));
    expect(await Promise.all(puts)).toEqual(['applied', 'applied', 'applied']);
    // On a busy machine the caller commits first.
    await until(() => real.stats().commitThread.state === 'running');
    await real.close();
    const again = await SingleNodeEngine.open({ dataDir, readOnly: true });
    expect(again.get('key 3')).toEqual(filled(3));
    await again.close();
  } finally {
    rmSync(dataDir, { recursive: true });
  }
});
