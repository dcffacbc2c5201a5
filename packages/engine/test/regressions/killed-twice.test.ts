/**
 * Proves that the leftovers of one crash do no harm in the next, and that a store still opens whose only valid manifest
 * an earlier version has removed in favour of an unfinished one.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

function manifestsOf({ disk }: SimulatedMachine): string[] {
  return disk
    .list(DIRECTORY)
    .flatMap((name) => (name.startsWith('manifest') ? [`${DIRECTORY}/${name}`] : []));
}

/** A store that was closed, on a machine whose commit thread never gets to its job. */
function closedStore(): SimulatedMachine {
  const machine = new SimulatedMachine({ isManual: true, hasLanded: () => false });
  const engine = machine.open();
  engine.putSync('user:1', 'Ada', AT_MEMORY);
  engine.closeSync();
  return machine;
}

function killedAfterFirstWrite(machine: SimulatedMachine): SimulatedMachine {
  machine.open().putSync('started', 'yes', AT_MEMORY);
  return machine.afterKill();
}

test('a crash loop leaves a store that opens, verifies, and gathers no manifests', async () => {
  let machine = closedStore();
  for (let kills = 0; kills < 5; kills += 1) {
    machine = killedAfterFirstWrite(machine);
    expect(manifestsOf(machine)).toHaveLength(2);
    const reader = machine.open({ readOnly: true });
    expect(reader.getString('user:1')).toBe('Ada');
    expect((await machine.runUntil(reader.verify())).findings).toEqual([]);
    reader.closeSync();
  }
});

test('a clean manifest whose writer was killed before its sync does not replace the durable one', () => {
  let killed: SimulatedMachine | undefined;
  let isClosing = false;
  const machine: SimulatedMachine = new SimulatedMachine({
    isManual: true,
    hasLanded: () => false,
    onCall: (kind, path) => {
      if (isClosing && kind === 'sync' && path.includes('manifest')) killed = machine.afterKill();
    },
  });
  const engine = machine.open();
  engine.putSync('user:1', 'Ada', { durability: 'disk' });
  isClosing = true;
  engine.closeSync();
  killed!.open().putSync('started', 'yes', AT_MEMORY);
  const again = killed!.afterPowerLoss({ keep: ({ kind }) => kind === 'remove' }).open();
  expect(again.getString('user:1')).toBe('Ada');
  again.closeSync();
});

test.for([true, false])('a store with an unfinished manifest only opens whole, readOnly: %s', (readOnly) => {
  const machine = killedAfterFirstWrite(closedStore());
  machine.disk.remove(manifestsOf(machine)[0]!);
  const engine = machine.open({ readOnly });
  expect([engine.getString('user:1'), engine.size]).toEqual(['Ada', 1]);
  engine.closeSync();
});

test('without any manifest that can be read, the error names the command that saves the records', () => {
  const machine = killedAfterFirstWrite(closedStore());
  const [valid, unfinished] = manifestsOf(machine) as [string, string];
  machine.disk.remove(valid);
  machine.disk.truncateDurable(unfinished, 0);
  const refusal = { code: 'STORAGE_CORRUPT', message: expect.stringContaining('htkvctl salvage') as string };
  expect(() => machine.open()).toThrow(expect.objectContaining(refusal));
  machine.disk.remove(unfinished);
  expect(() => machine.open()).toThrow(expect.objectContaining(refusal));
});

test.for(['full', 'over its quota'])('opening removes leftover manifests on a device that is %s', (state) => {
  const machine = killedAfterFirstWrite(closedStore());
  const { disk } = machine;
  expect(manifestsOf(machine)).toHaveLength(2);
  disk.capacity = disk.usedBytes;
  if (state === 'over its quota')
    Object.assign(disk, { room: () => ({ totalBytes: 2 ** 31, freeBytes: 2 ** 30, blockBytes: 4096 }) });
  const engine = machine.open();
  expect(manifestsOf(machine)).toHaveLength(1);
  expect(engine.getString('user:1')).toBe('Ada');
  expect(engine.stats().space.ballastBytes).toBeGreaterThan(0);
  engine.closeSync();
});
