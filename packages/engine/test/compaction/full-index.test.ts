/** Proves that a full index refuses new keys only, and takes them again by itself once tombstones can be dropped. */
import { resultOfSync } from '@htkv/development/results';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

function fill(config: StoreConfig): { machine: SimulatedMachine; engine: SingleNodeEngine } {
  const machine = new SimulatedMachine({ isManual: true, storeLimits: { indexBytesMax: 2 ** 15 } });
  const engine = machine.open({ tombstoneGraceMs: 10_000, ...config });
  let keys = 0;
  while (resultOfSync(() => engine.putSync(`key ${keys}`, new Uint8Array(200))) !== 'STORAGE_FULL') keys += 1;
  return { machine, engine };
}

test('what needs no cell is taken', async () => {
  const { machine, engine } = fill({});
  engine.putSync('key 1', 'overwritten');
  engine.deleteSync('key 2');
  engine.submitBatchSync([
    { type: 'set', key: 'key 2', value: 'again' },
    { type: 'delete', key: 'key 3' },
    { type: 'delete', key: 'never written' },
  ]);
  const late = (): unknown => engine.submitBatchSync([{ type: 'delete', key: 'never written', version: 9 }]);
  expect(late).toThrow('no space for more keys');
  await machine.runUntil(engine.checkpoint());
  await machine.runUntil(engine.clear());
  await machine.runUntil(engine.close());
  expect(machine.open().size).toBe(0);
});

test.for<StoreConfig>([{}, { maxSegmentSize: 2 ** 14, compactionIntervalMs: 0 }])(
  'one delete frees a cell for one key: %j',
  async (config) => {
    const { machine, engine } = fill(config);
    engine.deleteSync('key 7');
    await machine.runFor(9_000);
    expect(() => engine.putSync('new', '')).toThrow('no space for more keys');
    expect(engine.stats().compaction.bytesRelocated).toBe(0);
    await machine.runFor(12_000);
    expect(engine.putSync('new', '')).toBe('applied');
  },
);
