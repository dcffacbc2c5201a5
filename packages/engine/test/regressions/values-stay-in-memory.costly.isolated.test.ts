/**
 * In an earlier system everything that was in the store was in memory too, in objects: an entry of 152 bytes took more
 * than four thousand. Here an entry costs its cells of the index, and `memoryBudget` bounds what is kept of the log.
 */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { IS_FULL_SCALE } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { heldBytes } from './memory-of-the-process.ts';

const COUNT = 50_000;
const ROUNDS = 8;

test.runIf(IS_FULL_SCALE)(
  'fifty thousand entries more take hardly a byte each of the heap, and their values none',
  () => {
    const dataDir = mkdtempSync(join(tmpdir(), 'htkv-memory-'));
    try {
      const memoryBudget = 1024 * 1024;
      const engine = SingleNodeEngine.openSync({ dataDir, memoryBudget, workerThreads: 0 });
      const value = new Uint8Array(136);
      const write = (round: number): void => {
        for (let index = 0; index < COUNT; index += 1) engine.putSync(`${round} ${index}`, value);
      };
      // The read-ahead buffers are allocated on first use, which a hash collision may cause in any round. Reading
      // neighbours at many places allocates them all before the first measurement.
      write(ROUNDS);
      for (let index = 0; index < COUNT; index += 500)
        engine.getMany([`${ROUNDS} ${index}`, `${ROUNDS} ${index + 1}`]);
      // Compiled code and a doubled index show in some rounds. What an entry holds shows in every round.
      const heldByRound = Array.from({ length: ROUNDS }, (_, round) => {
        const before = heldBytes();
        write(round);
        return heldBytes() - before;
      });
      const { indexBytes, residentBytes, logBytes, size } = engine.stats();
      expect(size).toBe((ROUNDS + 1) * COUNT);
      expect(logBytes).toBeGreaterThan(8 * memoryBudget);
      expect(residentBytes).toBeLessThanOrEqual(memoryBudget);
      expect(indexBytes / size).toBeLessThan(48);
      expect(Math.min(...heldByRound) / COUNT).toBeLessThan(3);
      engine.closeSync();
    } finally {
      rmSync(dataDir, { recursive: true });
    }
  },
);
