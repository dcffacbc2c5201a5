/**
 * Proves on devices with blocks, filled to the last one in every way: deletions are taken one after the other until writes are taken
 * again, nothing that was acknowledged is lost, and the store closes and opens. The device is simulated.
 */
import { resultOf, resultOfSync } from '@htkv/development/results';
import { expect, test } from 'vitest';

import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';

import { SimulatedMachine } from '../simulated-machine.ts';

const MIB = 2 ** 20;

interface Device {
  readonly name: string;
  readonly megabytes: number;
  readonly blockBytes: number;
  readonly valueBytes: number;
  /** Deletions in a batch. */
  readonly batch: number;
  readonly isRandom: boolean;
  readonly config?: StoreConfig;
}

const devices: readonly Device[] = [
  {
    name: 'small values in order',
    megabytes: 4,
    blockBytes: 4096,
    valueBytes: 100,
    batch: 1,
    isRandom: false,
  },
  {
    name: 'small values at random',
    megabytes: 4,
    blockBytes: 1024,
    valueBytes: 100,
    batch: 1,
    isRandom: true,
  },
  { name: 'batches', megabytes: 8, blockBytes: 4096, valueBytes: 500, batch: 200, isRandom: false },
  { name: 'values of a block', megabytes: 16, blockBytes: 4096, valueBytes: 4000, batch: 1, isRandom: true },
  {
    name: 'values with files of their own',
    megabytes: 16,
    blockBytes: 4096,
    valueBytes: 300_000,
    batch: 1,
    isRandom: false,
  },
  {
    name: 'segments as they were asked for',
    megabytes: 16,
    blockBytes: 4096,
    valueBytes: 2000,
    batch: 10,
    isRandom: true,
    config: { maxSegmentSize: 2 ** 16 },
  },
];

/** Puts until no write is taken any more; returns the keys that are there. */
function fill(engine: SingleNodeEngine, valueBytes: number): string[] {
  const keys: string[] = [];
  const value = new Uint8Array(valueBytes).fill(1);
  for (let next = 0; ; next += 1) {
    const key = `key ${next}`;
    // As an import does, without waiting in between.
    const durability = next % 50 === 0 ? 'disk' : 'memory';
    if (resultOfSync(() => engine.putSync(key, value, { durability })) !== 'applied') break;
    keys.push(key);
  }
  return keys.filter((key) => engine.has(key));
}

/** Gives the engine some turns for what it does by itself. */
async function work(machine: SimulatedMachine): Promise<void> {
  for (let turn = 0; turn < 200 && machine.tasks > 0; turn += 1) await machine.turn();
}

test.for(devices)('$name: deletes free space', async (device) => {
  const { megabytes, blockBytes, valueBytes, batch, isRandom, config } = device;
  const disk = new MemoryFileSystem(blockBytes);
  disk.capacity = megabytes * MIB;
  const machine = new SimulatedMachine({ disk, isManual: true });
  const options = { memoryBudget: 2 ** 20, ...config };
  const engine = machine.open(options);
  const keys = fill(engine, valueBytes);
  // The reserve is small.
  expect(keys.length * valueBytes).toBeGreaterThan(0.5 * megabytes * MIB);
  await work(machine);
  const random = new SeededRandom(device.name);
  const order = isRandom ? random.shuffle(keys) : keys;
  const deletionsPerSecond = Math.min(100, Math.ceil(MIB / valueBytes));
  let deleted = 0;
  while (engine.stats().readOnlyReason !== undefined && deleted < order.length) {
    const commands = order.slice(deleted, deleted + batch).map((key) => ({ type: 'delete', key }) as const);
    const answer = resultOfSync(() => engine.submitBatchSync(commands, { durability: 'disk' }));
    expect(answer, `deletion ${deleted} of ${order.length}`).toHaveLength(commands.length);
    deleted += commands.length;
    if (deleted % deletionsPerSecond >= batch) continue;
    machine.advance(1000);
    await work(machine);
    // In the middle of all that, on a device that is as full as before.
    if (random.chance(0.2)) {
      const reopened = machine.afterPowerLoss({ keep: 'random' }).open(options);
      expect(reopened.size).toBe(order.length - deleted);
      reopened.closeSync();
    }
  }
  expect(deleted).toBeLessThan(order.length / 2);
  expect(resultOfSync(() => engine.putSync('new', 'value', { durability: 'disk' }))).toBe('applied');
  const dead = machine.afterPowerLoss({ keep: 'random' });
  expect(await resultOf(engine.close())).toBeUndefined();
  for (const survivor of [machine, dead]) {
    const again = survivor.open(options);
    expect(again.size).toBe(order.length - deleted + 1);
    expect(order.every((key, index) => again.has(key) === index >= deleted)).toBe(true);
    await again.close();
  }
});
