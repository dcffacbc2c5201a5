/**
 * Proves that a watch with `expiry` reports exactly the entries that reach their time, each before the next write of its key. Random
 * writes, whose durability nothing waits for, steps of the clock, and moves to a bucket and between shards run against a map.
 */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { encoded, prefixed, type KvStore } from '@htkv/engine';
import { expect, test } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const KINDS: Record<string, (trial: TrialTier) => Promise<[store: KvStore, move?: () => Promise<unknown>]>> =
  {
    'an engine': async ({ engine }) => [engine, () => engine.runCompactionNow()],
    'a prefixed view': async ({ engine }) => [prefixed(engine, 'part/')],
    'system keys': async ({ engine }) => [engine.system('package')],
    shards: async (trial) => {
      const store = await trial.shards(2);
      let count = 2;
      return [store, () => store.resize((count = 5 - count))];
    },
    'a tier': async (trial) => {
      const store = await trial.open({ migrationAgeMs: 0 });
      return [store, () => store.tier.migrate()];
    },
  };

test.each(Object.entries(KINDS))('on %s, every key has the events of a model', async (kind, open) => {
  await forSeeds(`expiry events ${kind}`, 20, async (seed) => {
    let draws = 0;
    const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
    let now = 1_000_000;
    const trial = new TrialTier({
      clock: () => now,
      durability: 'memory',
      fsyncIntervalMs: 60_000,
      expirySweepIntervalMs: 1,
      ballastBytes: 0,
    });
    const [bytes, move] = await open(trial);
    const store = encoded(bytes, { key: 'text', value: 'text' });
    const expiring = new Map<string, number>();
    let expected: string[] = [];
    const advance = (milliseconds: number): void => {
      now += milliseconds;
      for (const [key, time] of expiring)
        if (time <= now && expiring.delete(key)) expected.push(`${key} expire ${time}`);
    };
    const write = async (): Promise<void> => {
      const key = `k${below(12)}`;
      const expiresAt = below(4) === 0 ? undefined : now + 1 + below(20);
      const isDelete = below(4) === 0 && (await store.has(key));
      await (isDelete ? store.delete(key) : store.put(key, 'v', { expiresAt }));
      expected.push(`${key} ${isDelete ? 'delete' : 'set'}`);
      if (isDelete || expiresAt === undefined) expiring.delete(key);
      else expiring.set(key, expiresAt);
    };
    for (let step = 0; step < 10; step += 1) await write();
    advance(3);
    expected = [];
    await store.put('other', 'v', { ttl: 1 });
    const watch = store.watch({ gte: 'k', lt: 'l', expiry: true });
    const seen: string[] = [];
    const reading = (async (): Promise<void> => {
      for await (const { key, type, timestamp } of watch) {
        if (key === 'kz' && type === 'expire') return;
        if (key !== 'kz') seen.push(type === 'expire' ? `${key} expire ${timestamp}` : `${key} ${type}`);
      }
    })();
    for (let step = 0; step < 150; step += 1) {
      if (below(60) === 0) await move?.();
      if (below(3) === 0) advance(below(6));
      await write();
      // Lets the watch run between a write and the next step of the clock.
      if (below(3) === 0) await new Promise(setImmediate);
    }
    await store.put('kz', 'last', { ttl: 30, durability: 'disk' });
    advance(30);
    await reading;
    const byKey = (events: string[]): unknown => Object.groupBy(events, (event) => event.split(' ')[0]!);
    expect(byKey(seen)).toEqual(byKey(expected));
    if (kind === 'a tier') await bytes.close();
    await trial.close();
  });
});

test('a resumed watch reports what was set after its position, what has expired, and what is still there', async () => {
  let now = 1000;
  const trial = new TrialTier({ clock: () => now });
  const { engine } = trial;
  await engine.put('missed', 'v', { ttl: 5 });
  await engine.put('still there', 'v', { ttl: 20 });
  const since = engine.latestSequence();
  await engine.put('later', 'v', { ttl: 6 });
  now += 10;
  const watch = encoded(engine, { key: 'text' }).watch({ since, expiry: true });
  now += 10;
  const next = async (): Promise<unknown> => (await watch.next()).value;
  expect([await next(), await next(), await next(), await next()]).toMatchObject([
    { type: 'set', key: 'later' },
    { type: 'expire', key: 'missed' },
    { type: 'expire', key: 'later', sequence: '3@1020', version: 3, timestamp: 1006 },
    { type: 'expire', key: 'still there' },
  ]);
  expect(() => engine.watch({ expiry: 'yes' as never })).toThrow(
    expect.objectContaining({ code: 'VALIDATION_TYPE' }),
  );
  await trial.close();
});
