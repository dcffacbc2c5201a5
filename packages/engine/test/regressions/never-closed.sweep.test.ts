/**
 * A program that never closes its store keeps few segments, and every write with its sequence. Its runs end by kills and power
 * failures, and a merging opening is interrupted at each of its calls.
 */
import { resultOfSync } from '@htkv/development/results';
import { text, textEntries } from '@htkv/development/text';
import { forSeeds } from '@htkv/development/trials';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = { memoryBudget: 2 ** 20, ballastBytes: 0, tombstoneGraceMs: 0 };

class Program {
  machine = new SimulatedMachine();
  readonly #entries = new Map<string, string>();
  /** The key of each write, by sequence. */
  readonly #history: string[] = [];

  /** Returns the number of segments at the end of the run. */
  async run(random: SeededRandom, upkeep?: (engine: SingleNodeEngine) => unknown): Promise<number> {
    const engine = this.machine.open(CONFIG);
    await this.check(engine);
    for (let writes = random.between(2, 4); writes > 0; writes -= 1) {
      const key = `key ${random.below(20)}`;
      const value = `${this.#history.push(key)}`.padEnd(random.chance(0.03) ? 70_000 : 20);
      if (random.chance(0.2) && this.#entries.delete(key)) await engine.delete(key);
      else await engine.put(key, this.#entries.set(key, value).get(key)!);
    }
    await upkeep?.(engine);
    this.machine = random.chance(0.5) ? this.machine.afterKill() : this.machine.afterPowerLoss();
    return engine.stats().segments.length;
  }

  check(engine: SingleNodeEngine): Promise<void> {
    return expectContents(engine, this.#entries, this.#history);
  }
}

async function expectContents(
  engine: SingleNodeEngine,
  entries: Map<string, string>,
  history: string[],
): Promise<void> {
  expect([new Map(textEntries(engine.entries())), engine.size]).toEqual([entries, entries.size]);
  const from = engine.commitLog.oldestSequence;
  const changes: unknown[] = [];
  for await (const { sequence, key } of engine.commitLog.read({ from })) changes.push([sequence, text(key)]);
  expect(changes).toEqual(history.slice(from - 1).map((key, index) => [from + index, key]));
}

test.for([
  { name: 'only writes', checkpoints: 0, compactions: 0 },
  { name: 'takes checkpoints', checkpoints: 1, compactions: 0 },
  { name: 'compacts now and then', checkpoints: 0.1, compactions: 0.04 },
])('a program that $name keeps few segments', async ({ name, checkpoints, compactions }) => {
  await forSeeds(`never closed, ${name}`, 5, async (seed) => {
    const [program, random] = [new Program(), new SeededRandom(seed)];
    for (let run = 0; run < 50; run += 1) {
      const segments = await program.run(random, async (engine) => {
        if (random.chance(compactions)) await engine.runCompactionNow();
        if (random.chance(checkpoints)) await engine.checkpoint();
      });
      expect(segments).toBeLessThanOrEqual(17);
    }
    const engine = program.machine.open(CONFIG);
    expect((await engine.verify()).findings).toEqual([]);
    expect(compactions > 0 || engine.commitLog.oldestSequence === 1).toBe(true);
  });
});

test('a merge survives a power failure at any call, and is left out on a full device', async () => {
  await forSeeds('interrupted merge', 3, async (seed) => {
    const [program, random] = [new Program(), new SeededRandom(seed)];
    while ((await program.run(random)) < 16);
    const images: SimulatedMachine[] = [];
    const merging: SimulatedMachine = new SimulatedMachine({
      disk: program.machine.disk.killed(),
      onCall: (kind) => {
        if (kind !== 'open' && kind !== 'read')
          images.push(merging.afterPowerLoss({ random, keep: 'random' }));
      },
    });
    expect(merging.open(CONFIG).stats().segments).toHaveLength(1);
    for (const image of images) await program.check(image.open(CONFIG));

    for (let at = 1; at <= merging.calls('write'); at += 1) {
      const full = program.machine.afterKill();
      full.faults.plan({ at, kinds: ['write'], code: 'ENOSPC' });
      expect(resultOfSync(() => full.open(CONFIG).stats().segments.length)).toBe(17);
      await program.check(full.afterPowerLoss().open(CONFIG));
    }
  });
});
