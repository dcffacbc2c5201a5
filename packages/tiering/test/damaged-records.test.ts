/** Proves that a flipped bit in the local log costs the jobs of a tier only the keys that cannot be read. */
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { TrialTier } from './trial-tier.ts';

const text = new TextDecoder();

test.for([
  ['in the log', 20_000, 200],
  ['in a file of its own', 600_000, 5],
] as const)('a damaged value %s is named, and the others move', async ([, bytes, count]) => {
  const trial = new TrialTier({ maxSegmentSize: 2 ** 20 });
  onTestFinished(() => trial.close());
  const keys = Array.from({ length: count }, (_, key) => `key ${key}`);
  for (const key of keys)
    await trial.engine.put(key, `value of ${key}.`.padEnd(bytes), { durability: 'memory' });
  await trial.engine.checkpoint();
  await trial.engine.close();
  const dataDir = join(trial.directory, 'store');
  for (const path of globSync(join(dataDir, '**')).filter((each) => statSync(each).isFile())) {
    const file = readFileSync(path);
    const offset = file.indexOf('value of key 3.');
    if (offset >= 0) writeFileSync(path, file.fill('X', offset, offset + 1));
  }
  await using engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 20, workerThreads: 0 });
  await using store = await trial.open({}, engine);
  const namedBy = (error: unknown): unknown =>
    (error as { keys: Uint8Array[] }).keys.map((key) => text.decode(key));
  expect(await store.tier.migrate(0).catch(namedBy)).toEqual(['key 3']);
  expect((await store.tier.status()).values).toBe(count - 1);
  expect(store.tier.stats()).toMatchObject({ values: count - 1, failure: { code: 'STORAGE_CORRUPT' } });
  expect(await store.get('key 4')).toHaveLength(bytes);
});

test('no object is removed while damage may hide a key from the scan', async () => {
  const trial = new TrialTier();
  onTestFinished(() => trial.close());
  const { engine } = trial;
  await using store = await trial.open();
  await store.put('key', 'value'.padEnd(5000));
  await store.tier.migrate(0);
  // As with an ordered index that lacks the key, which a check has found.
  const finding = {
    path: trial.directory,
    offset: 0,
    expected: '1 key',
    actual: '0',
    affectedKeys: 0,
    foundBy: 'scrub',
    foundAt: 0,
  } as const;
  const stats = engine.stats();
  const heads = engine.heads.bind(engine);
  const spies = [
    vi.spyOn(engine, 'heads').mockImplementation(() => heads({ prefix: 'other' })),
    vi.spyOn(engine, 'stats').mockReturnValue({ ...stats, damage: { findings: [finding] } }),
  ];
  await expect(store.tier.erase()).rejects.toMatchObject({ code: 'STORAGE_CORRUPT' });
  for (const spy of spies) spy.mockRestore();
  expect(await store.get('key')).toHaveLength(5000);
});
