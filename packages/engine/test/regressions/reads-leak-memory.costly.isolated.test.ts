/**
 * In an earlier system every read left a copy of what it read behind: a million reads of 256 bytes took 266 MB that
 * was never freed. Here a read gives its copy away, and nothing else stays.
 */

import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { heldBytes } from './memory-of-the-process.ts';

// The keys are far from each other, and more than read-ahead follows; 2,000 are also more than the read cache holds.
test.for([
  ['memory', 16, 40],
  ['the read cache', 1, 40],
  ['the file', 1, 2000],
] as const)('a hundred thousand reads from %s leave nothing behind', ([source, mebibytes, keys]) => {
  const machine = new SimulatedMachine();
  const engine = SingleNodeEngine.openSync(
    { dataDir: DIRECTORY, memoryBudget: mebibytes * 1024 * 1024, maxSegmentSize: 1024 * 1024 },
    // A disk that keeps no list of what it was asked.
    { ...machine.environment, fileSystem: machine.disk },
  );
  for (let index = 0; index < keys; index += 1) {
    engine.putSync(`${index}`, new Uint8Array(source === 'the file' ? 4000 : 256));
    // No garbage, so compaction does not bring the keys together.
    engine.putSync(`between ${index}`, new Uint8Array(10_000));
  }
  for (let index = 0; index < 200; index += 1) engine.putSync('other', new Uint8Array(10_000));
  const read = (count: number): void => {
    for (let index = 0; index < count; index += 1) {
      engine.get(`${index % keys}`);
      engine.has(`${index % keys}`);
      engine.getEntry('absent');
    }
  };
  read(10_000);
  const before = heldBytes();
  read(100_000);
  // A copy of each value alone would be 25 MB.
  expect(heldBytes() - before).toBeLessThan(2_000_000);
  const { coldReads, readCache } = engine.stats();
  if (source === 'the read cache') expect(readCache.hits).toBeGreaterThan(100_000);
  if (source === 'the file') expect(coldReads).toBeGreaterThan(100_000);
});
