/** Proves that the commands which follow from a commit are in its commit group, also when a sync is overdue. */
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const SET = { type: 'set', key: 'key', value: 'value' } as const;

test('no sync comes between a commit and its follow-up', async () => {
  const machine = new SimulatedMachine();
  const engine = machine.open();
  engine.putSync('earlier', '');
  machine.now += 1_000;
  let between: SimulatedMachine | undefined;
  const { versions } = await engine.commit([SET], {}, (commit) => {
    between = machine.afterKill();
    return [{ type: 'set', key: 'record', value: String(commit.versions) }];
  });
  expect(between!.open().has('key')).toBe(false);
  expect(machine.afterPowerLoss().open().getString('record')).toBe(String(versions));
});

test('nor when earlier writes, whose callers wait for the disk, were written out to free memory', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ memoryBudget: 2 ** 20 });
  const keys = Array.from({ length: 150 }, (_, index) => `key ${index}`);
  const separated: string[] = [];
  const commits = keys.map((key) =>
    engine.commit([{ type: 'set', key, value: new Uint8Array(10_000) }], {}, () => {
      if (machine.afterKill().open().has(key)) separated.push(key);
      return [{ type: 'set', key: `record of ${key}`, value: '' }];
    }),
  );
  await machine.settle();
  await Promise.all(commits);
  expect(separated).toEqual([]);
  expect(machine.afterPowerLoss().open().size).toBe(2 * keys.length);
});

test('a follow-up that throws leaves the commit, which becomes durable', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  const followUp = (): never => {
    throw new Error('no record');
  };
  expect(() => engine.commitSync([SET], {}, followUp)).toThrow('no record');
  machine.advance(1_000);
  await machine.settle();
  expect(machine.afterPowerLoss().open().has('key')).toBe(true);
});
