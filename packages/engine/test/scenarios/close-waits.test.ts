/**
 * Proves that `close` waits for what was begun before it: transactions and other calls of several steps come to their end,
 * and one that never does holds the engine up for a bounded time only.
 */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { texts } from '@htkv/development/text';
import type { SingleNodeEngine } from '@htkv/engine';
import { beforeEach, expect, test } from 'vitest';

import { continuations, SimulatedMachine } from '../simulated-machine.ts';

const PATIENCE_MS = 5_000;

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

beforeEach(() => {
  machine = new SimulatedMachine();
  engine = machine.open();
});

const durableKeys = (): string[] => texts(machine.afterPowerLoss().open().keys());

/** A transaction that waits in its middle, and how to let it continue. */
function waitingTransaction(): { done: Promise<unknown>; goOn: () => void } {
  const { promise, resolve } = Promise.withResolvers<void>();
  const done = engine.transaction(async (transaction) => {
    await promise;
    transaction.put('in a transaction', '1');
  });
  return { done: resultOf(done), goOn: resolve };
}

test('a transaction that was begun before commits', async () => {
  const { done, goOn } = waitingTransaction();
  let isClosed = false;
  const closed = engine.close().then(() => (isClosed = true));
  await continuations();
  expect(isClosed).toBe(false);
  // It may use the engine itself.
  await engine.put('beside it', '2');
  goOn();
  expect(await done).toBeUndefined();
  await closed;
  expect(machine.timers).toBe(0);
  expect(durableKeys()).toEqual(['beside it', 'in a transaction']);
  expect(resultOfSync(() => engine.get('k'))).toBe('ENGINE_CLOSED');
});

test('every call that was begun before has settled when it resolves', async () => {
  const settled: string[] = [];
  engine.putSync('b', '');
  const calls: Record<string, () => Promise<unknown>> = {
    increment: () => engine.increment('a'),
    update: () => engine.update('b', () => 'v'),
    consume: () => engine.consume('a'),
    clear: () => engine.clear({ prefix: 'b' }),
    put: () => engine.put('c', 'v'),
    transaction: () => engine.transaction((transaction) => transaction.put('d', 'v')),
  };
  for (const [name, call] of Object.entries(calls)) void call().then(() => settled.push(name));
  await engine.close();
  expect(settled.toSorted()).toEqual(Object.keys(calls).toSorted());
  expect(durableKeys()).toEqual(['c', 'd']);
});

test('one that never ends is waited for no longer than five seconds', async () => {
  const { done, goOn } = waitingTransaction();
  engine.putSync('k', 'v');
  const closed = engine.close();
  await continuations();
  machine.advance(PATIENCE_MS - 1);
  await continuations();
  expect(engine.has('k')).toBe(true);
  machine.advance(1);
  await closed;
  await engine.close();
  goOn();
  expect(await done).toBe('ENGINE_CLOSED');
  expect(durableKeys()).toEqual(['k']);
});

test('closeSync waits for nothing, and a close under way resolves then', async () => {
  const { done, goOn } = waitingTransaction();
  const closed = engine.close();
  engine.closeSync();
  goOn();
  expect(await done).toBe('ENGINE_CLOSED');
  await closed;
  expect(durableKeys()).toEqual([]);
});
