/**
 * Proves that the ordered index takes no more memory than `orderMemoryBudget` allows: an engine takes a
 * checkpoint when it would, and ranges then read the checkpoint's index file.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const BUDGET = 16 * 2 ** 20;
const KEY_BYTES = 20_000;

test('ranges work with more keys than the memory of the ordered index holds', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ orderMemoryBudget: BUDGET });
  const random = new SeededRandom('order memory');
  const keys: string[] = [];
  let bytesMost = 0;
  for (let round = 0; round < 20; round += 1) {
    for (let count = 0; count < 100; count += 1) {
      const key = Buffer.from(random.bytes(8)).toString('hex').padEnd(KEY_BYTES, '.');
      keys.push(key);
      engine.putSync(key, '');
    }
    await machine.settle();
    machine.advance(50);
    await machine.settle();
    const from = random.pick(keys);
    const expected = keys.filter((key) => key >= from).sort();
    const found = engine.keys({ gte: from, limit: 10 }).toArray();
    expect(found.map((key) => Buffer.from(key).toString())).toEqual(expected.slice(0, 10));
    bytesMost = Math.max(bytesMost, engine.stats().orderedBytes);
  }
  expect(keys.length * KEY_BYTES).toBeGreaterThan(2 * BUDGET);
  expect(bytesMost).toBeLessThanOrEqual(2 * BUDGET);
  expect(engine.count()).toBe(keys.length);
});

test('after a synchronous import of more than twice that memory, ranges, checkpoints and closing all work', async () => {
  const machine = new SimulatedMachine({ isManual: true, storeLimits: { orderedBytesMax: 2 ** 18 } });
  const random = new SeededRandom('order full');
  const imported = (): SingleNodeEngine => {
    const engine = machine.open();
    for (let count = 0; count < 3000; count += 1) engine.putSync(random.bytes(200), '');
    return engine;
  };
  const countAwaiting = async (engine: SingleNodeEngine): Promise<number> => {
    let count = 0;
    for await (const _ of engine.keys()) count += 1;
    return count;
  };
  const first = imported();
  expect(first.count()).toBe(3000);
  expect((await machine.runUntil(first.checkpoint())).keys).toBe(3000);
  first.closeSync();
  imported().closeSync();
  expect(machine.open({ readOnly: true }).count()).toBe(6000);
  const last = imported();
  await machine.runFor(100);
  expect([await countAwaiting(last), last.stats().background.failures]).toEqual([9000, 0]);
  expect(last.stats().orderedBytes).toBeLessThanOrEqual(2 ** 18);
  last.closeSync();
});
