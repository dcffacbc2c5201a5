/**
 * Proves that transactions on the same keys all get through: after a few conflicts they lock the keys and take turns, which
 * calls that wait for their writes respect and synchronous ones ignore, and which ends even if a function does not.
 */
import { resultOf } from '@htkv/development/results';
import { text } from '@htkv/development/text';
import type { KvTransaction, SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { ReplicatedLog } from '../replicated-log.ts';
import { continuations, SimulatedMachine } from '../simulated-machine.ts';
import { SubmittedWrites } from '../submitted-writes.ts';

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine({ now: 1_000 });
  engine = machine.open();
});

/** Adds one to the counter `key`, and waits in between for `turns` turns of the event loop. */
async function addSlowly(tx: KvTransaction, key: string, turns: number): Promise<number> {
  const count = Number(text(tx.get(key)) ?? 0);
  for (let turn = 0; turn < turns; turn += 1) await continuations();
  tx.put(key, String(count + 1));
  return tx.attempt;
}

/** Locks `key` with a transaction that never ends, and resolves when it has the lock. */
async function lockForever(key: string): Promise<void> {
  const locked = Promise.withResolvers<void>();
  void resultOf(
    engine.transaction(async (tx) => {
      tx.put('other', text(tx.get(key)) ?? '');
      if (tx.attempt < 4) engine.putSync(key, String(tx.attempt));
      else locked.resolve();
      if (tx.attempt === 4) await new Promise(() => undefined);
    }),
  );
  await locked.promise;
}

test('a thousand transactions at once on one key all succeed, each after few attempts', async () => {
  const attempts = await Promise.all(
    Array.from({ length: 1_000 }, () => engine.transaction((tx) => addSlowly(tx, 'n', 0))),
  );
  expect(text(engine.get('n'))).toBe('1000');
  expect(Math.max(...attempts)).toBe(2);
});

test('so do those that read a range, and those over a replicated log', async () => {
  await Promise.all(
    Array.from({ length: 200 }, () =>
      engine.transaction(async (tx) => {
        const count = tx.getPrefix('item ').length;
        await Promise.resolve();
        tx.put(`item ${count}`, '');
      }),
    ),
  );
  expect(engine.size).toBe(200);
  const store = new SimulatedMachine({ now: 1_000 }).open();
  const writes = new SubmittedWrites(store, new ReplicatedLog([store]), () => 1_000);
  await Promise.all(Array.from({ length: 200 }, () => writes.transaction((tx) => addSlowly(tx, 'n', 0))));
  expect(text(store.get('n'))).toBe('200');
});

test('a slow one succeeds beside loops of faster calls on the same key', async () => {
  let isOver = false;
  let count = 0;
  const loops = [
    () => engine.increment('n'),
    () => engine.update('n', ({ value }) => String(Number(text(value)) + 1)),
    () => engine.transaction((tx) => addSlowly(tx, 'n', 0)),
  ].map(async (call) => {
    for (; !isOver; count += 1) await call();
  });
  const attempts = await engine.transaction((tx) => addSlowly(tx, 'n', 20));
  isOver = true;
  await Promise.all(loops);
  expect(text(engine.get('n'))).toBe(String(count + 1));
  // Each loop can come in between once more after the keys are locked.
  expect(attempts).toBeLessThanOrEqual(7);
});

test('so does one beside a loop of puts and deletes', async () => {
  let isOver = false;
  const loop = (async (): Promise<void> => {
    while (!isOver) {
      await engine.put('n', 'x');
      await engine.delete('n');
    }
  })();
  const attempts = await engine.transaction(async (tx) => {
    tx.put('copy', text(tx.get('n')) ?? '');
    for (let turn = 0; turn < 20; turn += 1) await continuations();
    return tx.attempt;
  });
  isOver = true;
  await loop;
  expect(attempts).toBeLessThanOrEqual(5);
});

test('a function that never ends holds up others for a second at most, and synchronous calls not at all', async () => {
  await lockForever('n');
  const done: string[] = [];
  const waiting = [
    engine.increment('n').then(() => done.push('increment')),
    engine.transaction((tx) => addSlowly(tx, 'n', 0)).then(() => done.push('transaction')),
  ];
  // Applied at once, as ever: only its promise waits.
  expect(text(engine.get('n'))).toBe('4');
  engine.incrementSync('n');
  engine.transactionSync((tx) => tx.put('n', String(Number(text(tx.get('n'))) + 1)));
  await engine.increment('beside');
  await engine.transaction((tx) => addSlowly(tx, 'beside', 1));
  expect([done, text(engine.get('n')), text(engine.get('beside'))]).toEqual([[], '6', '2']);
  machine.advance(1_000);
  await Promise.all(waiting);
  expect(text(engine.get('n'))).toBe('7');
});

test('one with a limit on attempts does not wait, and fails after so many', async () => {
  await lockForever('n');
  await engine.transaction((tx) => addSlowly(tx, 'n', 0), { attempts: 1 });
  const all = await Promise.all(
    Array.from({ length: 20 }, () =>
      resultOf<unknown>(engine.transaction((tx) => addSlowly(tx, 'n', 1), { attempts: 5 })),
    ),
  );
  expect(all.filter((result) => result === 'ENGINE_CONFLICT').length).toBe(15);
});
