/** Faults that the simulations found, as constructed scenarios. Each asserts that it has reached the state that caused the fault. */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOf, resultOfSync } from '@htkv/development/results';
import type { StoreConfig } from '@htkv/engine';
import { checkStore } from '@htkv/storage/internal';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { isWaiting } from '../watch/changes.ts';

const ORPHAN = 'value-0000000000000099';

/** A closed store with the leftovers of a crash, on a device that has no space for the first manifest of its next opening. */
async function leftovers(config: StoreConfig): Promise<SimulatedMachine> {
  const machine = new SimulatedMachine({ isManual: true, hasLanded: () => true });
  const engine = machine.open(config);
  await machine.runUntil(engine.put('key', 'value'));
  await machine.runFor(1000);
  engine.closeSync();
  for (const name of ['manifest-0000000000000090', ORPHAN])
    machine.disk.create(`${DIRECTORY}/${name}`).close();
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', path: (path) => path.includes('manifest') });
  return machine;
}

test('the first write removes the files that opening on a full device had to leave', async () => {
  const machine = await leftovers({ ballastBytes: 0 });
  const engine = machine.open({ ballastBytes: 0 });
  expect([machine.faults.strikes, machine.disk.list(DIRECTORY).includes(ORPHAN)]).toEqual([1, true]);
  await machine.runUntil(engine.put('key', 'again'));
  expect(machine.disk.list(DIRECTORY)).not.toContain(ORPHAN);
});

test('opening on a full device uses the ballast to remove them at once', async () => {
  const machine = await leftovers({});
  machine.open();
  expect([machine.faults.strikes, machine.disk.list(DIRECTORY).includes(ORPHAN)]).toEqual([1, false]);
});

test('check reports those leftovers as notes', async () => {
  const findings = [...checkStore((await leftovers({})).disk, DIRECTORY)].flatMap((step) => step.findings);
  expect(findings).toMatchObject([
    { severity: 'note', path: expect.stringContaining('manifest') },
    { severity: 'note' },
  ]);
});

test('the position of a watch passes a write that became durable after the watch began', async () => {
  const engine = new SimulatedMachine().open();
  engine.putSync('key', 'value', AT_MEMORY);
  const watch = engine.watch({ prefix: 'other' });
  expect([await isWaiting(watch.next()), watch.position]).toEqual([true, 0]);
  await engine.flush();
  expect(watch.position).toBe(1);
});

test('the position of a watch does not pass a rolled-back sequence that a crash frees', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ballastBytes: 0 });
  engine.putSync('kept', 'value', { durability: 'disk' });
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  expect(resultOfSync(() => engine.putSync('lost', 'value', { durability: 'disk' }))).toBe(
    'STORAGE_NO_SPACE',
  );
  await machine.runFor(1000);
  engine.putSync('undurable', 'value', AT_MEMORY);
  expect([engine.latestSequence(), engine.stats().segments.at(-1)?.records]).toEqual([3, 0]);
  const watch = engine.watch({ since: 1 });
  expect([await isWaiting(watch.next()), watch.position]).toEqual([true, 1]);
});

test('a second rollback, in a new segment, counts no lost write as durable, and leaves no timer', async () => {
  const machine = new SimulatedMachine({ isManual: true, hasLanded: () => true });
  const engine = machine.open({ ballastBytes: 0 });
  engine.putSync('kept', 'value', { durability: 'disk' });
  for (const key of ['lost', 'lost too']) {
    engine.putSync(key, 'value', AT_MEMORY);
    machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
    expect(await machine.runUntil(resultOf(engine.flush()))).toBe('STORAGE_NO_SPACE');
    await machine.runFor(1000);
  }
  const { lastSequence, durableSequence, segments } = engine.stats();
  expect([lastSequence, segments.at(-1)?.records]).toEqual([3, 0]);
  engine.parts.committer.commitNow('disk');
  await machine.runFor(1000);
  expect([durableSequence, machine.timers]).toEqual([1, 0]);
});

test('a refused put stays absent after a crash, although all of it has reached the file', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ballastBytes: 0 });
  engine.putSync('kept', 'value', { durability: 'disk' });
  // As when the thread that has written the group dies, and writing it again finds no space.
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', effect: 'full' });
  expect(resultOfSync(() => engine.putSync('lost', 'value', { durability: 'disk' }))).toBe(
    'STORAGE_NO_SPACE',
  );
  const restarted = machine.afterPowerLoss().open();
  expect([restarted.has('kept'), restarted.has('lost')]).toEqual([true, false]);
});

test('a put that a failing background step has written does not share the fate of later ones', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  const { store, committer } = engine.parts;
  const written = resultOf(engine.put('written', 'value'));
  store.commit(false);
  committer.afterFailedApply(new Error('the step failed'));
  expect([store.progress.writtenSequence, store.progress.durableSequence]).toEqual([1, 0]);
  // Not a put, whose call of `afterApply` would separate the two as well.
  store.apply([{ type: 'set', key: Uint8Array.of(1), value: Uint8Array.of(1), version: 2, timestamp: 0 }]);
  const later = resultOf(committer.whenDone('disk'));
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  expect(await machine.runUntil(Promise.all([written, later]))).toEqual(['applied', 'STORAGE_NO_SPACE']);
});
