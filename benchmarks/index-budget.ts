/**
 * Memory and speed with `indexMemoryBudget`. Prints the table of `docs/reference/capacity.md`.
 *
 * `pnpm bench:index [KEYS]`. Default: 5,000,000 keys of 15 characters in random order, with values of 32 bytes.
 */
import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';

import { describeMachine } from './machine.ts';
import { amount } from './report/markdown.ts';
import { keyOf, seededRandom } from './workloads/data.ts';

const keys = Number(process.argv[2] ?? 5_000_000);
if (!Number.isSafeInteger(keys) || keys < 1000)
  throw new RangeError('KEYS must be an integer of at least 1000');

const indexMemoryBudget = 16 * 2 ** 20;
const SETTINGS: Readonly<Record<string, StoreConfig>> = {
  default: {},
  '16 MiB': { indexMemoryBudget },
  '16 MiB, `ordered: true`': { indexMemoryBudget, ordered: true },
};

console.log(`${describeMachine(tmpdir())}\n`);
console.log(
  '| `indexMemoryBudget` | index bytes per key | load | random gets | ranges of 50 | `count` of all keys |',
);
console.log('| --- | --: | --: | --: | --: | --: |');
for (const [name, config] of Object.entries(SETTINGS))
  console.log(`| ${[name, ...(await measure(config))].join(' | ')} |`);

async function measure(settings: StoreConfig): Promise<string[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'htkv-bench-'));
  const config = { ...settings, dataDir: folder.path, maxSegmentSize: 16 * 2 ** 20 };
  const loadMs = await timed(async () => {
    await using loading = await SingleNodeEngine.open(config);
    const value = new Uint8Array(32);
    for (let key = 0; key < keys; key += 1) {
      loading.putSync(keyOf(key, 'text'), value);
      if (key % 10_000 === 0) await loading.flush();
    }
  });
  await using engine = await SingleNodeEngine.open(config);
  const random = seededRandom(1);
  const rate = async (count: number, read: (key: string | Uint8Array) => unknown): Promise<string> => {
    const ms = await timed(() => {
      for (let done = 0; done < count; done += 1) assert.ok(read(keyOf(Math.floor(random() * keys), 'text')));
    });
    return amount((1000 * count) / ms, '/s');
  };
  const figures = [amount((1000 * keys) / loadMs, '/s'), await rate(keys / 25, (key) => engine.get(key))];
  if (engine.supports.ranges) {
    figures.push(await rate(keys / 1000, (gte) => [...engine.entries({ gte, limit: 50 })].length));
    figures.push(amount(await timed(() => assert.equal(engine.count({ prefix: 'user:' }), keys)), 'ms'));
  } else figures.push('', '');
  const { indexBytes, orderedBytes, coldIndex } = engine.stats();
  return [((indexBytes + orderedBytes + (coldIndex?.footerBytes ?? 0)) / keys).toFixed(1), ...figures];
}

async function timed(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
