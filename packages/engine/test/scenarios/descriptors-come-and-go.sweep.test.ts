/** While file descriptors come and go, every answer is true. Once they are back, nothing is left of the shortage. */
import { AT_MEMORY } from '@htkv/development/durability';
import { rejectionOf } from '@htkv/development/results';
import { forSeeds } from '@htkv/development/trials';
import type { StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test, vi } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const CONFIG: StoreConfig = {
  maxSegmentSize: 8192,
  memoryBudget: 2 ** 20,
  historyMs: 0,
  scrubIntervalMs: 2000,
};
const KEYS = Array.from({ length: 30 }, (_, index) => `key ${index}`);

test.for([
  { name: 'without a commit thread', hasThread: false, config: CONFIG },
  { name: 'with a commit thread', hasThread: true, config: CONFIG },
  { name: 'with indexMemoryBudget', hasThread: true, config: { ...CONFIG, indexMemoryBudget: 2 ** 20 } },
])('$name', async ({ name, hasThread, config }) => {
  await forSeeds(`descriptors ${name}`, 20, async (seed) => {
    const random = new SeededRandom(seed);
    let machine = new SimulatedMachine({ isManual: true, ...(hasThread && { hasLanded: () => true }) });
    let engine = machine.open(config);
    const model = new Map<string, string>();
    const put = async (): Promise<void> => {
      const [key, value] = [
        random.pick(KEYS),
        `${random.word()}`.padEnd(random.pick([10, 900, 900, 20_000])),
      ];
      await engine.put(key, value, random.chance(0.3) ? { ttl: 10 ** 9 } : {});
      model.set(key, value);
    };
    const verify = async (): Promise<void> => expect((await engine.verify()).findings).toEqual([]);
    const calls = [put, put, put, put, verify, () => engine.runCompactionNow(), () => engine.checkpoint()];
    const check = (): void =>
      expect(KEYS.map((key) => engine.getString(key))).toEqual(KEYS.map((key) => model.get(key)));
    let refusals = 0;
    for (let round = 0; round < 30; round += 1) {
      const kinds = random.chance(0.3)
        ? (['syncDirectory'] as const)
        : (['open', 'create', 'list', 'syncDirectory'] as const);
      machine.faults.plan({
        at: random.between(1, 10),
        kinds,
        code: 'EMFILE',
        syscall: 'open',
        isSticky: random.chance(0.7),
      });
      for (let count = 0; count < 3; count += 1) {
        const running = Array.from({ length: 2 }, () => rejectionOf(random.pick(calls)()));
        const codes = (await machine.runUntil(Promise.all(running))).filter((code) => code !== undefined);
        expect(codes).toEqual(codes.map(() => 'STORAGE_IO'));
        refusals += codes.length;
      }
      await machine.runFor(random.pick([0, 0, 3000]));
      machine.faults.heal();
      expect([engine.stats().readOnlyReason, engine.stats().damage?.findings]).toEqual([undefined, []]);
      check();
      if (!random.chance(0.2)) continue;
      machine = machine.afterPowerLoss({ random, keep: 'random' });
      engine = machine.open(config);
    }
    expect(refusals).toBeGreaterThan(0);
    const before = new Set(engine.stats().segments.map(({ path }) => path));
    await machine.runUntil(engine.runCompactionNow({ whole: true }));
    expect(engine.stats().segments.filter(({ path }) => before.has(path))).toEqual([]);
    for (const call of calls) await machine.runUntil<unknown>(call());
    check();
  });
});

test('a rollback opens no segment, although the page that recovery loaded was evicted', () => {
  const first = new SimulatedMachine({ isManual: true });
  const writer = first.open(CONFIG);
  for (const key of KEYS.slice(0, 3)) writer.putSync(key, 'old'.padEnd(7000), { durability: 'disk' });
  const machine = first.afterKill();
  const engine = machine.open(CONFIG);
  const { ring, segments } = engine.parts.store.context;
  engine.putSync('key 0', 'new', AT_MEMORY);
  expect(engine.coldReads).toBe(0);
  ring.forgetSlot(segments.inOrder[0]!.slot);
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  const open = vi.spyOn(machine.faults, 'open');
  expect(() => engine.commitSync([], { durability: 'os' })).toThrow(
    expect.objectContaining({ code: 'STORAGE_NO_SPACE' }),
  );
  expect([engine.getString('key 0')?.trim(), engine.coldReads]).toEqual(['old', 1]);
  expect(open).not.toHaveBeenCalledWith(segments.inOrder[0]!.path, 'read');
});

test('a watch waits until it can open the file of a large value', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  const watch = engine.watch({ prefix: 'key' });
  await machine.runUntil(engine.put('key', new Uint8Array(500_000)));
  machine.faults.plan({ at: 1, kinds: ['open'], code: 'EMFILE', isSticky: true });
  const opened = machine.calls('open');
  const next = watch.next();
  await machine.runFor(1000);
  expect(machine.calls('open')).toBeGreaterThan(opened);
  machine.faults.heal();
  expect((await machine.runUntil(next)).value).toMatchObject({ type: 'set', sequence: 1 });
});
