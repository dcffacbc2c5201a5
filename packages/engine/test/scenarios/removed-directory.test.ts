/**
 * Proves that an engine whose directory was removed under it says so soon: the system keeps accepting what is
 * written to its files, and forgets it with the process.
 */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { text } from '@htkv/development/text';
import { beforeEach, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

let machine: SimulatedMachine;

beforeEach(() => {
  machine = new SimulatedMachine();
});

function removeFiles(): void {
  for (const name of machine.disk.list(DIRECTORY)) machine.disk.remove(machine.disk.join(DIRECTORY, name));
}

test('writes are refused within a second, reads continue, and close reports it', async () => {
  const engine = machine.open();
  await engine.put('before', '1');
  machine.advance(1000);
  expect(await resultOf(engine.put('before', '2'))).toBe('applied');
  removeFiles();
  expect(await resultOf(engine.put('lost', '3'))).toBe('applied');
  machine.advance(1000);
  expect(await resultOf(engine.put('after', '4'))).toBe('ENGINE_POISONED');
  expect(engine.stats().readOnlyReason).toBe('poisoned');
  expect(text(engine.get('lost'))).toBe('3');
  expect(await resultOf(engine.close())).toBe('STORAGE_IO');
});

test('close reports it even if no call has noticed it before', async () => {
  const engine = machine.open();
  await engine.put('lost', '1');
  removeFiles();
  expect(resultOfSync(() => engine.closeSync())).toBe('STORAGE_IO');
  expect(await resultOf(engine.close())).toBeUndefined();
});
