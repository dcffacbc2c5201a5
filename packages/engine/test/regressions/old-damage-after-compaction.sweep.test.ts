/** Damage before the checkpoint costs only its keys, also after a crash between a compaction and the next checkpoint. */
import { resultOfSync } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = {
  maxSegmentSize: 16_384,
  memoryBudget: 2 ** 20,
  tombstoneGraceMs: 0,
  emitSnapshotAfterCompaction: false,
};
const KEYS = Array.from({ length: 300 }, (_, index) => `key ${index}`);

function contentsOf(engine: SingleNodeEngine): unknown[] {
  return [engine.size, ...KEYS.map((key) => resultOfSync(() => engine.getString(key)))];
}

test.for([false, true])('the store opens for writing, with tolerateDamage: %s', async (tolerateDamage) => {
  await forSeeds(`old damage ${tolerateDamage}`, 20, async (seed) => {
    const random = new SeededRandom(seed);
    let machine = new SimulatedMachine();
    let engine = machine.open(CONFIG);
    const put = (key: string): void => void engine.putSync(key, `${random.word()}`.padEnd(100));
    const churn = (): void => {
      for (const key of KEYS.slice(150)) put(key);
      for (let count = 0; count < 20; count += 1) engine.deleteSync(random.pick(KEYS.slice(30)));
      for (let count = 0; count < 20; count += 1) put(random.pick(KEYS.slice(30)));
    };
    for (const key of KEYS) put(key);
    churn();
    await engine.checkpoint();
    const { path } = engine.stats().segments[0]!;
    engine.closeSync();
    const file = machine.disk.open(path, 'write');
    file.write(new Uint8Array(1024), 1024);
    file.sync();

    engine = machine.open(CONFIG);
    for (let crashes = 0; crashes < 3; crashes += 1) {
      churn();
      // Replaces one of the damaged records.
      put(KEYS[7 + crashes]!);
      await engine.runCompactionNow();
      await engine.flush();
      const before = contentsOf(engine);
      expect(before).toContain('STORAGE_CORRUPT');
      machine = machine.afterPowerLoss();
      engine = machine.open({ ...CONFIG, tolerateDamage });
      expect(engine.stats().recovery.checkpointRefusal).toBeDefined();
      expect(contentsOf(engine)).toEqual(before);
    }
    const last = contentsOf(engine);
    engine.closeSync();
    engine = machine.open(CONFIG);
    expect([engine.stats().recovery.checkpointRefusal, contentsOf(engine)]).toEqual([undefined, last]);
  });
});
