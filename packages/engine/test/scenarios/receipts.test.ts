/** Proves that a receipt is one atomic unit with its commit and holds its result, and that wrapped versions keep keys writable. */
import { prefixed, type Commit, type Receipt, type SingleInput } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const receiptAt = (key: string): Receipt => ({ system: 'receipts', key, describe: JSON.stringify });
const parsed = (bytes: Uint8Array | undefined): unknown =>
  bytes && JSON.parse(new TextDecoder().decode(bytes));
const asJson = (commit: Commit): unknown => JSON.parse(JSON.stringify(commit));

test.each(['engine', 'prefixed view', 'system keys'])(
  'a receipt holds the result, and refuses a repetition: %s',
  async (kind) => {
    const engine = new SimulatedMachine().open();
    const store =
      kind === 'engine' ? engine : kind === 'system keys' ? engine.system('app') : prefixed(engine, 'p/');
    const commands: SingleInput[] = [
      { type: 'set', key: 'a', value: '1' },
      { type: 'set', key: 'a', value: '2', ifAbsent: true },
      { type: 'delete', key: 'never' },
      { type: 'set', key: 'b', value: '3', version: 500 },
    ];
    const first = await store.commit(commands, { atomic: 'perItem', receipt: receiptAt('r') });
    expect(first.outcomes).toEqual(['applied', 'conflict', 'removed', 'applied']);
    expect(parsed(store.system('receipts').get('r'))).toEqual(asJson(first));
    await store.delete('a');
    expect(await store.commit(commands, { receipt: receiptAt('r') })).toMatchObject({
      applied: false,
      existed: { length: 4 },
    });
    expect(store.has('a')).toBe(false);
  },
);

test.each(['perItem', 'allOrNothing'] as const)('a refused commit leaves no receipt: %s', async (atomic) => {
  const engine = new SimulatedMachine().open();
  const refused: SingleInput = { type: 'set', key: 'a', value: '', ifPresent: true };
  const commands =
    atomic === 'perItem' ? [refused, refused] : [{ type: 'set', key: 'b', value: '' } as const, refused];
  expect((await engine.commit(commands, { atomic, receipt: receiptAt('r') })).applied).toBe(false);
  expect([engine.size, engine.system('receipts').count()]).toEqual([0, 0]);
});

test('no end of a segment and no full log in memory comes between a commit and its receipt', () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ memoryBudget: 2 ** 20, maxSegmentSize: 2 ** 16 });
  for (let index = 0; index < 100; index += 1) {
    const key = `key ${index}`;
    const describe = (commit: Commit): string => JSON.stringify(commit).padEnd(3000);
    engine.commitSync([{ type: 'set', key, value: new Uint8Array(1000) }], {
      receipt: { ...receiptAt(key), describe },
    });
    if (index % 10 !== 9) continue;
    const recovered = machine.afterKill().open();
    expect(recovered.system('receipts').keys().toArray()).toEqual(recovered.keys().toArray());
  }
  expect(machine.afterKill().open().size).toBeGreaterThan(50);
});

test('with wrapVersions, a key with the highest version is written and deleted, also after a restart', async () => {
  const machine = new SimulatedMachine();
  const version = Number.MAX_SAFE_INTEGER;
  await machine.open().submitBatch(['a', 'b'].map((key) => ({ type: 'set', key, value: 'old', version })));
  const restarted = machine.afterPowerLoss();
  const engine = restarted.open({ wrapVersions: true });
  const { versions, outcomes } = await engine.commit([
    { type: 'set', key: 'a', value: 'new' },
    { type: 'delete', key: 'b', ifVersion: version },
    { type: 'set', key: 'c', value: 'new' },
  ]);
  expect(outcomes).toEqual(['applied', 'removed', 'applied']);
  expect(versions.map((each) => each! - versions[0]!)).toEqual([0, 1, 2]);
  await engine.runCompactionNow();
  const again = restarted.afterPowerLoss().open({ wrapVersions: true });
  expect([again.getString('a'), again.has('b')]).toEqual(['new', false]);
  await again.put('a', 'newer');
  expect(again.getEntry('a')!.version).toBeGreaterThan(versions[2]!);
});
