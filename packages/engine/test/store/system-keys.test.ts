/**
 * Proves who sees system keys: no call for users, in the main thread or another one, before and after opening the store again;
 * but snapshots that make a replica, and a commit log that is asked for them. What stores do with them, their suite tests.
 */
import { prefixed, type CommittedChange, type SingleNodeEngine } from '@htkv/engine';
import { digestState, restoreSnapshot } from '@htkv/state';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';
import { SharedEngine } from '../threads/shared-engine.ts';

const decoder = new TextDecoder();

function fill(engine: SingleNodeEngine): void {
  engine.putSync('k', 'of users');
  engine.putSync('gone', 'v');
  engine.commitSync([
    { type: 'set', key: 'k', value: 'own', system: 'one' },
    { type: 'set', key: 'other', value: 'own', system: 'one', expiresAt: 2 ** 50 },
    { type: 'set', key: 'gone', value: 'own', system: 'two' },
    { type: 'delete', key: 'gone', system: 'two' },
    { type: 'delete', key: 'gone' },
  ]);
}

/** Everything that users can count and list. */
function seen(engine: SingleNodeEngine): unknown {
  const state = engine.snapshotState();
  using view = engine.snapshot();
  return {
    sizes: [engine.size, view.size, state.size, engine.count(), engine.stats().size],
    keys: [engine, view].map((reader) =>
      reader
        .keys()
        .toArray()
        .map((key) => decoder.decode(key)),
    ),
    digest: digestState(state, { tombstones: true }),
  };
}

test('users see none of them, also after the store was closed, or the power failed', async () => {
  const machine = new SimulatedMachine();
  const engine = machine.open();
  fill(engine);
  const first = seen(engine);
  expect(first).toMatchObject({ sizes: [1, 1, 1, 1, 1], keys: [['k'], ['k']] });
  await engine.checkpoint();
  await engine.system('one').put('late', 'own');
  const own = (each: SingleNodeEngine): unknown =>
    each
      .system('one')
      .entries()
      .toArray()
      .map((entry) => entry.map((bytes) => decoder.decode(bytes)));
  const records = [
    ['k', 'own'],
    ['late', 'own'],
    ['other', 'own'],
  ];
  expect(own(engine)).toEqual(records);
  const afterCrash = machine.afterPowerLoss().open();
  expect([seen(afterCrash), own(afterCrash)]).toEqual([first, records]);
  await engine.close();
  const again = machine.open();
  expect([seen(again), own(again)]).toEqual([first, records]);
  await again.runCompactionNow();
  expect([seen(again), own(again)]).toEqual([first, records]);
  expect((await again.verify()).findings).toEqual([]);
});

test('a watch shows those of its package only, and a commit log those that it is asked for', async () => {
  const engine = new SimulatedMachine().open();
  const users = engine.watch();
  const own = engine.system('one').watch();
  const waiting = own.next();
  fill(engine);
  await engine.flush();
  expect((await users.next()).value).toMatchObject({ key: new TextEncoder().encode('k'), sequence: 1 });
  expect(decoder.decode((await waiting).value!.key)).toBe('k');
  expect(decoder.decode((await own.next()).value!.key)).toBe('other');
  const read = async (options: object): Promise<CommittedChange[]> => {
    const changes: CommittedChange[] = [];
    for await (const change of engine.commitLog.read(options)) changes.push(change);
    return changes;
  };
  expect((await read({})).map(({ sequence }) => sequence)).toEqual([1, 2, 7]);
  const all = await read({ system: true });
  expect(all.map(({ system }) => system)).toEqual([undefined, undefined, true, true, true, true, undefined]);
  const replica = new SimulatedMachine().open();
  await replica.applyEntry(
    all.map((change) => {
      const { sequence, endsBatch, ...command } = change;
      expect([sequence > 0, endsBatch]).toEqual([true, expect.any(Boolean)]);
      return command;
    }),
  );
  expect(seen(replica)).toEqual(seen(engine));
  expect(replica.system('one').getString('k')).toBe('own');
  await engine.close();
});

test('a snapshot carries them to another store, and hides them from others', async () => {
  const engine = new SimulatedMachine().open();
  fill(engine);
  const chunks: Uint8Array[] = [];
  for await (const chunk of await engine.takeSnapshot()) chunks.push(chunk);
  const copy = new SimulatedMachine().open();
  await copy.installSnapshot(chunks);
  expect(seen(copy)).toEqual(seen(engine));
  expect([copy.system('one').getString('k'), copy.system('two').has('gone')]).toEqual(['own', false]);
  let count = 0;
  await restoreSnapshot(chunks, { put: () => void (count += 1) });
  expect(count).toBe(2);
});

test('a transaction runs again if the system keys it read change', async () => {
  const engine = new SimulatedMachine().open();
  const own = engine.system('one');
  await own.put('n', '1');
  await engine.put('n', '100');
  let attempts = 0;
  await own.transaction(async (transaction) => {
    attempts = transaction.attempt;
    const count = Number(decoder.decode(await transaction.get('n')));
    if (transaction.attempt === 1) await own.put('n', '10');
    transaction.put('n', String(count + 1));
  });
  expect([attempts, own.getString('n'), engine.getString('n')]).toEqual([2, '11', '100']);
  expect(await own.increment('n', 4)).toBe(15);
});

test('threads share them, and the first of them may come from any', async () => {
  const shared = await SharedEngine.start(1);
  try {
    const write = async (engine: SingleNodeEngine): Promise<number> => {
      await engine.system('one').put('k', 'own');
      return engine.size;
    };
    expect(await shared.threads[0]!.run(write, undefined)).toBe(0);
    expect(shared.engine.system('one').getString('k')).toBe('own');
    expect(prefixed(shared.engine, '').size).toBe(0);
  } finally {
    await shared.end();
  }
});
