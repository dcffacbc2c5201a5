/**
 * Proves that a moment without file descriptors refuses the writes that needed one and nothing else: they
 * have no effect, reads continue, and the next write is taken when there are descriptors again. A failed sync
 * still ends writing.
 */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { text, texts } from '@htkv/development/text';
import type { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { maxSegmentSize: 4096, memoryBudget: 2 ** 20 };

/** No file can be opened or created. */
function takeDescriptors(machine: SimulatedMachine): void {
  machine.faults.plan({ at: 1, kinds: ['create', 'open'], code: 'EMFILE', isSticky: true });
}

function put(engine: SingleNodeEngine, key: string, bytes: number): string {
  return resultOfSync(() => engine.putSync(key, new Uint8Array(bytes), { durability: 'disk' }));
}

test('the write that needs the next segment is refused, and taken when there are descriptors again', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  const keys = Array.from({ length: 20 }, (_, index) => `key ${index}`);
  put(engine, keys[0]!, 10);
  takeDescriptors(machine);
  const answers = keys.map((key) => put(engine, key, 900));
  expect(new Set(answers)).toEqual(new Set(['applied', 'STORAGE_IO']));
  expect(keys.map((key) => engine.has(key))).toEqual(answers.map((answer) => answer === 'applied'));
  expect(engine.stats().readOnlyReason).toBeUndefined();
  machine.faults.heal();
  expect(keys.map((key) => put(engine, key, 900))).toEqual(keys.map(() => 'applied'));
  expect(texts(machine.afterPowerLoss().open(CONFIG).keys())).toEqual(keys.toSorted());
  await engine.close();
});

test('a value with a file of its own is refused alone, not the writes beside it', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  engine.putSync('small', 'kept');
  takeDescriptors(machine);
  expect(put(engine, 'large', 100_000)).toBe('STORAGE_IO');
  machine.faults.heal();
  expect(put(engine, 'large', 100_000)).toBe('applied');
  const reopened = machine.afterPowerLoss().open(CONFIG);
  expect([text(reopened.get('small')), reopened.get('large')?.length]).toEqual(['kept', 100_000]);
  await engine.close();
});

test('names of values that cannot be synced refuse their group, with or without a commit thread', async () => {
  for (const hasLanded of [undefined, () => true]) {
    const machine = new SimulatedMachine({ isManual: true, ...(hasLanded && { hasLanded }) });
    const engine = machine.open(CONFIG);
    for (const key of ['a', 'b', 'c']) put(engine, key, 10);
    const large = resultOf(engine.put('large', new Uint8Array(100_000)));
    machine.faults.plan({ at: 1, kinds: ['syncDirectory'], code: 'EMFILE', syscall: 'open' });
    await machine.settle();
    expect(await large).toBe('STORAGE_IO');
    expect([engine.has('large'), put(engine, 'large', 100_000)]).toEqual([false, 'applied']);
    expect(machine.afterPowerLoss().open(CONFIG).get('large')).toHaveLength(100_000);
    await engine.close();
  }
});

test('a sync that fails still ends writing, whatever its reason', () => {
  const machine = new SimulatedMachine();
  const engine = machine.open(CONFIG);
  put(engine, 'first', 10);
  machine.faults.plan({ at: 1, kinds: ['sync'], code: 'EMFILE' });
  expect(put(engine, 'a', 10)).toBe('ENGINE_COMMIT_UNKNOWN');
  expect(put(engine, 'b', 10)).toBe('ENGINE_POISONED');
});
