/**
 * Proves with a seeded model that every way to take the first entry of a range takes that one, whatever was written, has
 * expired or was compacted since the last time.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import { text, texts } from '@htkv/development/text';
import { forSeeds } from '@htkv/development/trials';
import { encoded, prefixed, type SingleNodeEngine } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { agree } from '../model-state.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

type Job = [key: string, value: string];
type Take = (engine: SingleNodeEngine, prefix: string, reverse: boolean) => Promise<Job | undefined>;

const TEXT = { key: 'text', value: 'text' } as const;

const TAKES: readonly Take[] = [
  async (engine, prefix, reverse) => {
    const first = engine.consumeFirstSync({ prefix, reverse });
    return first && [text(first[0]), text(first[1].value)];
  },
  async (engine, prefix, reverse) => {
    const first = await prefixed(engine, prefix).consumeFirst({ reverse, limit: 5 });
    return first && [prefix + text(first[0]), text(first[1].value)];
  },
  (engine, prefix, reverse) => encoded(engine, TEXT).consumeFirst({ prefix, reverse }),
  async (engine, prefix, reverse) => {
    const [first] = encoded(prefixed(engine, prefix), TEXT).entries({ reverse, limit: 3 });
    if (first !== undefined) engine.deleteSync(prefix + first[0]);
    return first && [prefix + first[0], first[1]];
  },
];

test('each take gets the first job of its queue', async () => {
  await forSeeds('queues', 40, async (seed) => {
    const random = new SeededRandom(seed);
    const machine = new SimulatedMachine();
    const engine = machine.open({ durability: 'memory', tombstoneGraceMs: 10, historyMs: 0 });
    const queues = ['a/', 'b/', 'ü/'].map((prefix) => ({ prefix, reverse: random.chance(0.4) }));
    const jobs = new Map<string, { readonly value: string; readonly expiresAt: number | undefined }>();
    const ttlShare = random.pick([0, 0.1]);
    for (let step = 0; step < 600; step += 1) {
      const { prefix, reverse } = random.pick(queues);
      const key = prefix + String(random.chance(0.8) ? step : random.below(600)).padStart(3, '0');
      const choice = random.below(100);
      if (choice < (step < 300 ? 60 : 30)) {
        const expiresAt = random.chance(ttlShare) ? machine.now + 50 : undefined;
        jobs.set(key, { value: `job ${step}`, expiresAt });
        engine.putSync(key, `job ${step}`, { expiresAt });
        engine.system('other').put(key, '').catch(expect.unreachable);
        continue;
      }
      const present = [...jobs]
        .filter(([each, { expiresAt = Infinity }]) => each.startsWith(prefix) && expiresAt > machine.now)
        .map(([each]) => each)
        .sort();
      if (reverse) present.reverse();
      if (choice >= 93) {
        const removed = present[random.below(3)] ?? key;
        jobs.delete(removed);
        engine.deleteSync(removed);
        machine.now += 20;
        // The delete may be dropped before a take has seen it.
        if (choice >= 98) await engine.runCompactionNow({ whole: true });
        continue;
      }
      const [first] = present;
      agree(await random.pick(TAKES)(engine, prefix, reverse), first && [first, jobs.get(first)!.value]);
      if (first !== undefined) jobs.delete(first);
    }
    engine.closeSync();
  });
});

test('keys that are read again do not show a job that was rolled back, or dropped by compaction', async () => {
  const machine = new SimulatedMachine();
  const engine = machine.open({ tombstoneGraceMs: 10, historyMs: 0 });
  const first = (): string[] => texts(engine.keys({ limit: 2 }));
  for (const key of ['b', 'c', 'd']) engine.putSync(key, '', { durability: 'disk' });
  expect([first(), first()]).toEqual([
    ['b', 'c'],
    ['b', 'c'],
  ]);
  await engine.delete('b');
  machine.now += 1000;
  await engine.runCompactionNow({ whole: true });
  expect(first()).toEqual(['c', 'd']);
  engine.putSync('a', '', AT_MEMORY);
  expect(first()).toEqual(['a', 'c']);
  machine.faults.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
  await expect(engine.flush()).rejects.toMatchObject({ code: 'STORAGE_NO_SPACE' });
  expect(first()).toEqual(['c', 'd']);
  engine.closeSync();
});

test('callers of an asynchronous store each get another job', async () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  const jobs = encoded(new DistantStore(engine), { key: 'tuple', value: 'json' });
  await jobs.putMany([3, 1, 2].map((id) => [[id], { id }]));
  const taken = await Promise.all(Array.from({ length: 4 }, () => jobs.consumeFirst()));
  expect(new Set(taken)).toEqual(new Set([...[1, 2, 3].map((id) => [[id], { id }]), undefined]));
  engine.closeSync();
});

test('a job that cannot be decoded stays, and the error has its key', async () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  engine.putSync('job', '{');
  const error: unknown = await encoded(engine, { value: 'json' })
    .consumeFirst()
    .catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  expect([text((error as { key: Uint8Array }).key), engine.size]).toEqual(['job', 1]);
  engine.closeSync();
});

test('a job whose key is not UTF-8 stays', async () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  engine.putSync(Uint8Array.of(0x61, 0xff), '');
  await expect(encoded(engine, TEXT).consumeFirst()).rejects.toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  expect(engine.size).toBe(1);
  engine.closeSync();
});

test.for([Promise.resolve({ prefix: 'job' }), new Map(), new URLSearchParams(), /job/, new Date(0)])(
  '%s in place of a range does not mean every key',
  async (range) => {
    const engine = new SimulatedMachine().open({ durability: 'memory' });
    engine.putSync('account', '');
    for (const store of [engine, prefixed(engine, Buffer.from('a')), encoded(engine, TEXT)]) {
      await expect(store.consumeFirst(range as never)).rejects.toThrow(TypeError);
      await expect(store.clear(range as never)).rejects.toThrow(TypeError);
    }
    await expect(new DistantStore(engine).clear(range as never)).rejects.toThrow(TypeError);
    expect(engine.size).toBe(1);
    engine.closeSync();
  },
);

test('a limit of 0 takes nothing, and a wrong range or option is refused', () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  engine.putSync('job', '');
  expect(engine.consumeFirstSync({ limit: 0 })).toBeUndefined();
  for (const range of [null, 'job', { limit: 2.5 }, { limit: '2' }, { start: 'j' }]) {
    expect(() => engine.consumeFirstSync(range as never)).toThrow(/must be|unknown property/);
  }
  expect(() => engine.consumeFirstSync({}, { ifVersion: 1 } as never)).toThrow(TypeError);
  expect(engine.size).toBe(1);
  engine.closeSync();
});

test('a busy queue does not push a table that is being read out of memory', async () => {
  const engine = new SimulatedMachine().open({ memoryBudget: 4 * 2 ** 20 });
  const value = 'v'.repeat(1000);
  for (let row = 0; row < 1000; row += 1) engine.putSync(`row ${row}`, value);
  let fileReads = 0;
  for (let job = 0; job < 10_000; job += 1) {
    engine.putSync(`job ${job}`, value);
    engine.consumeFirstSync({ prefix: 'job ' });
    if (job % 100 === 0) await engine.flush();
    const before = engine.coldReads;
    engine.get(`row ${(job * 37) % 1000}`);
    fileReads += engine.coldReads - before;
  }
  expect(fileReads).toBe(0);
  engine.closeSync();
});
