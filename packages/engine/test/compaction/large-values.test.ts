/**
 * Proves that values in files of their own are garbage like any other once they were overwritten or deleted:
 * their files are removed automatically, the store stays within its bound, and nothing that a reader, a
 * snapshot, a watch or a recovery needs is removed with them. The values of these tests are long enough to
 * have files of their own.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { resultOf } from '@htkv/development/results';
import { expect, test } from 'vitest';

import type { StoreConfig } from '@htkv/engine';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const SEGMENT_BYTES = 256 * 1024;
const CONFIG: StoreConfig = {
  maxSegmentSize: SEGMENT_BYTES,
  memoryBudget: 2 ** 20,
  ballastBytes: 0,
  historyMs: 0,
};
const VALUE_BYTES = 50_000;

function valueOf(number: number): Uint8Array {
  return new Uint8Array(VALUE_BYTES).fill(number);
}

function files({ disk }: SimulatedMachine): number {
  return disk.list(DIRECTORY).filter((name) => name.startsWith('value-')).length;
}

/** Lets the regular passes of compaction come to their end. */
async function wait(machine: SimulatedMachine): Promise<void> {
  for (let minute = 0; minute < 2; minute += 1) {
    machine.advance(60_000);
    for (let round = 0; round < 50; round += 1) {
      machine.advance(1);
      await machine.settle();
    }
  }
}

test.for([0, 60_000])(
  'while one is overwritten, a store stays within its bound, with a pass every %i ms',
  async (compactionIntervalMs) => {
    const machine = new SimulatedMachine();
    const engine = machine.open({ ...CONFIG, compactionIntervalMs });
    const bound = 2 * VALUE_BYTES + 3 * SEGMENT_BYTES;
    let highest = 0;
    for (let number = 0; number < 200; number += 1) {
      engine.putSync('document', valueOf(number));
      highest = Math.max(highest, machine.disk.usedBytes);
    }
    expect(highest).toBeGreaterThan(bound / 2);
    expect(highest).toBeLessThanOrEqual(bound);
    expect(engine.get('document')).toEqual(valueOf(199));
    expect((await engine.runCompactionNow()).bytesReclaimed).toBeGreaterThan(VALUE_BYTES);
    expect(files(machine)).toBe(1);
    await engine.close();
    expect(machine.open(CONFIG).get('document')).toEqual(valueOf(199));
  },
);

test('the files of deleted values are removed, also those of a process that closed or was killed', async () => {
  for (const ends of ['close', 'kill'] as const) {
    const first = new SimulatedMachine({ isManual: true });
    const engine = first.open({ ...CONFIG, maxSegmentSize: 2 ** 22 });
    // So that the segment, which would take the values along, is not worth compacting.
    engine.putSync('lasting', new Uint8Array(10_000));
    for (let key = 0; key < 15; key += 1) engine.putSync(`${key}`, valueOf(key), { durability: 'disk' });
    for (let key = 1; key < 15; key += 1) engine.deleteSync(`${key}`, { durability: 'disk' });
    if (ends === 'close') await engine.close();
    expect(files(first)).toBe(15);
    const second = ends === 'close' ? first : first.afterKill();
    const again = second.open(CONFIG);
    await wait(second);
    // Up to a segment's worth stays for readers of the commit log.
    expect(files(second)).toBe(1 + Math.floor(SEGMENT_BYTES / VALUE_BYTES));
    expect(again.get('0')).toEqual(valueOf(0));
    await again.close();
  }
});

test('what a snapshot shows stays until it is disposed', async () => {
  const machine = new SimulatedMachine();
  const engine = machine.open(CONFIG);
  for (let number = 0; number < 3; number += 1) engine.putSync('document', valueOf(number));
  const snapshot = engine.snapshot();
  for (let number = 3; number < 20; number += 1) engine.putSync('document', valueOf(number));
  await engine.runCompactionNow();
  expect(snapshot.get('document')).toEqual(valueOf(2));
  snapshot[Symbol.dispose]();
  await engine.runCompactionNow();
  expect(files(machine)).toBe(1);
  await engine.close();
});

test('a watcher that keeps up is never overtaken, and one that lags far gets an error', async () => {
  const machine = new SimulatedMachine();
  const engine = machine.open(CONFIG);
  const late = engine.watch({ since: 0 })[Symbol.asyncIterator]();
  const close = engine.watch()[Symbol.asyncIterator]();
  for (let number = 0; number < 60; number += 1) {
    engine.putSync('document', valueOf(number), { durability: 'disk' });
    if (number < 3) continue;
    const { value: change } = await close.next();
    expect(change?.type === 'set' && change.value[0]).toBe(number - 3);
  }
  expect(await resultOf(late.next())).toBe('ENGINE_SEQUENCE_COMPACTED');
  const { oldestSequence } = engine.commitLog;
  const kept: number[] = [];
  for await (const change of engine.commitLog.read({ from: oldestSequence })) kept.push(change.sequence);
  expect(kept[0]).toBe(oldestSequence);
  expect(kept.at(-1)).toBe(60);
  await engine.close();
});

test('overwrites that are rolled back leave the value before', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  engine.putSync('document', valueOf(1), { durability: 'disk' });
  engine.putSync('document', valueOf(2), AT_MEMORY);
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  const pass = resultOf(engine.runCompactionNow());
  await machine.settle();
  expect(await pass).toMatchObject({ bytesReclaimed: 0 });
  expect(await resultOf(engine.flush())).toBe('STORAGE_NO_SPACE');
  machine.faults.heal();
  expect(engine.get('document')).toEqual(valueOf(1));
  expect(machine.afterPowerLoss().open(CONFIG).get('document')).toEqual(valueOf(1));
});

/** Lives of a store whose power fails at any call while values are removed. */
async function liveUntil(at: number): Promise<boolean> {
  let dead: SimulatedMachine | undefined;
  let calls = 0;
  let least = 0;
  const machine: SimulatedMachine = new SimulatedMachine({
    onCall: () => {
      calls += 1;
      if (calls === at) dead = machine.afterPowerLoss({ keep: 'random' });
    },
  });
  const engine = machine.open(CONFIG);
  for (let number = 1; number <= 12; number += 1) {
    engine.putSync('document', valueOf(number), { durability: 'disk' });
    engine.putSync(`${number % 3}`, valueOf(number), { durability: 'disk' });
    if (dead === undefined) least = number;
    if (number % 6 === 0) await engine.runCompactionNow();
  }
  if (dead === undefined) return false;
  const reopened = dead.open(CONFIG);
  const found = reopened.get('document')?.[0] ?? 0;
  expect(found === least || found === least + 1, `call ${at}: ${found} after ${least}`).toBe(true);
  for (const key of reopened.keys()) expect(reopened.get(key)).toHaveLength(VALUE_BYTES);
  await reopened.runCompactionNow();
  expect(files(dead)).toBe(reopened.size);
  await reopened.close();
  return true;
}

test('a crash at any call loses no value that is needed, and the next process removes the others', async () => {
  let at = 1;
  while (await liveUntil(at)) at += 7;
  expect(at).toBeGreaterThan(100);
});
