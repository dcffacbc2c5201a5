/**
 * Proves that copies of a store, backups, and other locations cost the store none of its values: by examples, and by a
 * seeded simulation of weeks in which copies and restored backups run their jobs beside the original.
 */
import { cpSync } from 'node:fs';
import { join } from 'node:path';

import { forSeeds, numberOf } from '@htkv/development/trials';
import { errorCode, SingleNodeEngine } from '@htkv/engine';
import type { TieredStore, TierSettings } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const DAY = 86_400_000;
const codeOf = (call: Promise<unknown>): Promise<unknown> => call.then(() => 'done', errorCode);

let trial: TrialTier;
let store: TieredStore;
let opened: AsyncDisposable[];
let made = 0;

beforeEach(async () => {
  trial = new TrialTier();
  store = await trial.open();
  opened = [store];
  await store.putMany(Array.from({ length: 20 }, (_, key) => [`key ${key}`, `value ${key}`]));
  await store.tier.migrate(0);
});

afterEach(async () => {
  for (const each of opened.reverse()) await each[Symbol.asyncDispose]();
  await trial.close();
});

async function tierOver(
  engine: SingleNodeEngine,
  settings: Partial<TierSettings> = {},
): Promise<TieredStore> {
  const tiered = await trial.open(settings, engine);
  opened.push(tiered);
  return tiered;
}

/** Another engine, with a copy of the directory or restored from a backup. */
async function another(kind: 'copy' | 'backup'): Promise<TieredStore> {
  const dataDir = join(trial.directory, `${kind} ${(made += 1)}`);
  await trial.engine.flush();
  const filter = (path: string): boolean => !path.includes('LOCK');
  if (kind === 'copy') cpSync(join(trial.directory, 'store'), dataDir, { recursive: true, filter });
  const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20, workerThreads: 0 });
  opened.push(engine);
  if (kind === 'backup') {
    using snapshot = await trial.engine.takeSnapshot();
    await engine.installSnapshot(snapshot);
  }
  return tierOver(engine);
}

/** Runs the job until what was garbage before is gone. */
async function collect({ tier }: TieredStore): Promise<void> {
  await tier.collectGarbage();
  trial.now += 36 * DAY;
  await tier.collectGarbage();
}

function at(location: string, objects = new MemoryObjects()): Partial<TierSettings> {
  return { objects: Object.assign(objects, { location }) } as Partial<TierSettings>;
}

test('a copy that is behind reads, but moves and removes nothing; asking the bucket does not put it ahead', async () => {
  const copy = await another('copy');
  await copy.tier.reach();
  await store.tier.migrate();
  expect(await copy.tier.fetchAll()).toBe(20);
  for (const job of [copy.tier.reach(), copy.tier.migrate(0), copy.tier.collectGarbage()]) {
    await expect(job).rejects.toThrow('another copy of this store has used the prefix');
  }
  await copy.tier.retire();
  await collect(store);
  expect((await store.tier.verify()).damages).toEqual([]);
});

test.for(['deleted', 'taken over'])(
  'a store whose prefix is %s in the middle of a job removes no more',
  async (how) => {
    const other = await another('backup');
    await store.clear();
    await store.tier.collectGarbage();
    trial.now += 36 * DAY;
    const { objects } = trial.objects;
    const own = objects.get('owner')!;
    await other.tier.takeOver();
    const others = objects.get('owner')!;
    objects.set('owner', own);
    const lose = (step: string): void => {
      if (step !== 'before an object is removed') return;
      if (how === 'deleted') objects.delete('owner');
      else objects.set('owner', others);
    };
    const losing = await tierOver(trial.engine, { onStep: lose });
    expect(await codeOf(losing.tier.collectGarbage())).toBe('TIERING_PREFIX_TAKEN');
    expect(await other.values().toArray()).toHaveLength(20);
  },
);

test('deleting `owner` hands the prefix over, also to a copy that is behind', async () => {
  const copy = await another('copy');
  for (let run = 0; run < 3; run += 1) await store.tier.migrate();
  trial.objects.objects.delete('owner');
  await copy.tier.migrate();
  expect(await codeOf(store.tier.migrate())).toBe('TIERING_PREFIX_TAKEN');
});

test('a claim that was not uploaded, or arrives late, locks no store out', async () => {
  const { objects } = trial.objects;
  const first = objects.get('owner')!;
  const crash = (step: string): void => {
    if (step === 'before the claim is uploaded') throw new Error('killed');
  };
  const crashing = await tierOver(trial.engine, { onStep: crash });
  for (let run = 0; run < 3; run += 1) await expect(crashing.tier.migrate()).rejects.toThrow('killed');
  const copy = await another('copy');
  for (let run = 0; run < 2; run += 1) await store.tier.migrate();
  expect(await codeOf(copy.tier.migrate())).toBe('TIERING_PREFIX_TAKEN');
  objects.set('owner', first);
  expect(await codeOf(store.tier.migrate())).toBe('done');
});

test('a backup of last month has its values, takes over, and collects what was written after it', async () => {
  const restored = await another('backup');
  await store.tier.fetchAll();
  await store.tier.migrate(0);
  await store.tier.collectGarbage();
  trial.now += 31 * DAY;
  await store.tier.collectGarbage();
  expect(await codeOf(restored.tier.migrate())).toBe('TIERING_PREFIX_TAKEN');
  trial.objects.objects.set('not of a tier', Uint8Array.of(1));
  expect(await restored.tier.takeOver()).toBe(1);
  expect(await codeOf(store.tier.migrate())).toBe('TIERING_PREFIX_TAKEN');
  await collect(restored);
  expect(await restored.tier.verify()).toEqual({ objects: 1, values: 20, damages: [] });
  expect(trial.objectCount).toBe(2);
});

test('a copy whose objects the original has rewritten takes nothing over, and erases none of theirs', async () => {
  await store.put('in another object', 'value');
  await store.tier.migrate(0);
  const copy = await another('copy');
  await store.delete('key 0');
  await store.tier.erase();
  await expect(copy.tier.takeOver()).rejects.toMatchObject({
    code: 'TIERING_OBJECT_MISSING',
    keys: { length: 20 },
  });
  await store.tier.migrate();
  trial.objects.objects.delete('owner');
  expect(await codeOf(copy.tier.erase())).toBe('TIERING_OBJECT_MISSING');
  expect(await store.values().toArray()).toHaveLength(20);
});

test('erasing also removes the objects of a tier that was retired', async () => {
  await store.tier.retire();
  await store.tier.migrate(0);
  await store.delete('key 7');
  await store.tier.erase();
  expect([...trial.objects.objects.values()].some((bytes) => Buffer.from(bytes).includes('value 7'))).toBe(
    false,
  );
  expect(await store.values().toArray()).toHaveLength(19);
});

test('verifying at a mistyped location names that, and no key', async () => {
  await (await tierOver(trial.engine, at('right', trial.objects))).tier.migrate();
  expect(await codeOf((await tierOver(trial.engine, at('wrong'))).tier.verify())).toBe(
    'TIERING_WRONG_LOCATION',
  );
});

test('another location is refused until the objects are there, and the first one stays in use', async () => {
  const first = await tierOver(trial.engine, at('first', trial.objects));
  await first.put('later', 'value');
  await first.tier.migrate(0);
  const copied = new MemoryObjects();
  const second = await tierOver(trial.engine, at('second', copied));
  const [one, ...others] = [...trial.objects.objects].reverse();
  for (const [name, bytes] of others) copied.objects.set(name, bytes);
  await first.put('here', 'value');
  for (const job of [second.tier.migrate(0), second.tier.takeOver()]) {
    await expect(job).rejects.toThrow("1 of the store's 2 objects are not in second: use first");
  }
  expect(trial.engine.getHeld('here')?.outside).toBe(undefined);
  await first.tier.collectGarbage();
  copied.objects.set(...one!);
  expect((await second.tier.migrate(0)).values).toBe(1);
  expect(await codeOf(first.tier.migrate(0))).toBe('TIERING_WRONG_LOCATION');
});

test('a store that does not know its location refuses one with none of its objects', async () => {
  const other = await tierOver(trial.engine, at('empty'));
  expect(await codeOf(other.tier.reach())).toBe('TIERING_WRONG_LOCATION');
  await store.clear();
  await other.tier.migrate();
  expect(await codeOf(store.tier.migrate())).toBe('done');
});

test('settings that were given hold for a program that gives none', async () => {
  await tierOver(trial.engine, { keep: ['config/'], keepGarbageMs: Infinity });
  const other = await tierOver(trial.engine, { valueBytesMin: undefined });
  await other.clear();
  await other.putMany([
    ['config/a', 'value'],
    ['short', 'value'],
  ]);
  expect((await other.tier.migrate(0)).values).toBe(1);
  expect(trial.engine.getString('config/a')).toBe('value');
  await collect(other);
  expect(trial.objectCount).toBe(2);
});

test('values that moved before `keep` had their prefix come back', async () => {
  const { tier } = await tierOver(trial.engine, { keep: ['key 1'] });
  await tier.migrate();
  expect(trial.engine.values({ prefix: 'key 1' }).toArray()).toHaveLength(11);
  expect((await tier.status()).values).toBe(9);
});

test('over weeks beside copies and backups, the owner keeps every value, and each backup for 35 days', () =>
  forSeeds('weeks with copies', 20, async (seed) => {
    let draws = 0;
    const below = (end: number): number => numberOf(`${seed} ${(draws += 1)}`) % end;
    await store.clear();
    const model = new Map<string, string>();
    const others: { tiered: TieredStore; values: string[]; madeAt: number }[] = [];
    const sorted = (): string[] =>
      [...model].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, value]) => value);
    const valuesOf = async (tiered: TieredStore): Promise<string[]> =>
      (await tiered.values().toArray()).map((value) => new TextDecoder().decode(value));
    for (let step = 0; step < 30; step += 1) {
      const key = `key ${below(8)}`;
      if (below(10) < 7) await store.put(key, model.set(key, `value ${step}`).get(key)!);
      else if (model.delete(key)) await store.delete(key);
      if (below(10) === 0) {
        others.push({
          tiered: await another(below(2) === 0 ? 'copy' : 'backup'),
          values: sorted(),
          madeAt: trial.now,
        });
      }
      await store.tier.migrate(0);
      await store.tier.collectGarbage();
      for (const { tiered, values, madeAt } of others) {
        if (trial.now - madeAt < 35 * DAY) expect(await valuesOf(tiered)).toEqual(values);
        if (below(10) === 0) await tiered.tier.fetchAll().catch(() => undefined);
        expect(await codeOf(tiered.tier.collectGarbage())).toBe('TIERING_PREFIX_TAKEN');
      }
      expect(await valuesOf(store)).toEqual(sorted());
      trial.now += below(6) * DAY;
    }
    for (const each of opened.splice(1).reverse()) await each[Symbol.asyncDispose]();
  }));
