/** Memory and speed with `indexMemoryBudget`, for keys of 15 characters in random order and values of 32 bytes. */
import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';

import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';

import type { Table } from './report/results.ts';
import { alternate, mediansOf, timed } from './rounds.ts';
import { keyOf, seededRandom } from './workloads/data.ts';

const indexMemoryBudget = 16 * 2 ** 20;
const SETTINGS: Readonly<Record<string, StoreConfig>> = {
  default: {},
  '16 MiB, ordered': { indexMemoryBudget, ordered: true },
  '16 MiB, unordered': { indexMemoryBudget },
};
const ROWS = [
  { name: 'memory', title: 'index memory per key', unit: 'B' },
  { name: 'load', title: 'load', unit: '/s' },
  { name: 'gets', title: 'uniform gets', unit: '/s' },
  { name: 'scans', title: 'scans of 50', unit: '/s' },
  { name: 'count', title: 'counting all keys', unit: 'ms' },
] as const;

/** An unordered store has no figures for ranges. */
type Figures = Partial<Record<(typeof ROWS)[number]['name'], number>>;

export async function measureIndexBudget(dataDir: string, keys = 5_000_000, rounds = 1): Promise<Table> {
  const runs = await alternate(rounds, Object.keys(SETTINGS), async (name) => {
    const figures = await measure({ ...SETTINGS[name], dataDir, maxSegmentSize: 16 * 2 ** 20 }, keys);
    rmSync(dataDir, { recursive: true });
    return figures;
  });
  const rows = ROWS.map(({ name, title, unit }) => {
    const measured = Object.entries(runs).filter(([, [first]]) => name in first!);
    return { title, unit, figures: mediansOf(Object.fromEntries(measured), (run) => run[name]!) };
  });
  return { keys, rounds, rows, isUnranked: true };
}

async function measure(config: StoreConfig, keys: number): Promise<Figures> {
  const loadMs = await timed(async () => {
    await using loading = await SingleNodeEngine.open({ ...config, durability: 'memory' });
    const value = new Uint8Array(32);
    for (let key = 0; key < keys; key += 1) {
      loading.putSync(keyOf(key, 'text'), value);
      if (key % 10_000 === 0) await loading.flush();
    }
  });
  await using engine = await SingleNodeEngine.open(config);
  const random = seededRandom(1);
  const rate = async (count: number, read: (key: string | Uint8Array) => unknown): Promise<number> => {
    const ms = await timed(() => {
      for (let done = 0; done < count; done += 1) assert.ok(read(keyOf(Math.floor(random() * keys), 'text')));
    });
    return (1000 * count) / ms;
  };
  const figures: Figures = {
    load: (1000 * keys) / loadMs,
    gets: await rate(keys / 25, (key) => engine.get(key)),
  };
  if (engine.supports.ranges) {
    figures.scans = await rate(keys / 1000, (gte) => [...engine.entries({ gte, limit: 50 })].length);
    figures.count = await timed(() => assert.equal(engine.count({ prefix: 'user:' }), keys));
  }
  const { indexBytes, orderedBytes, coldIndex } = engine.stats();
  return { ...figures, memory: (indexBytes + orderedBytes + (coldIndex?.footerBytes ?? 0)) / keys };
}
