/** Proves that a range that was cleared by mistake comes back from a continuous backup, although compaction has removed its values. */
import { continuousBackup } from '@htkv/backup';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const entries = (prefix: string, count: number): [string, string][] =>
  Array.from({ length: count }, (_, index) => [prefix + index, String(index).padEnd(200, 'x')]);

test('keys that are a day old come back with their versions raised, and later writes stay', async () => {
  const [dataDir, to] = [freshDirectory(), freshDirectory()];
  let now = Date.UTC(2025, 5);
  const engine = await SingleNodeEngine.open({
    dataDir,
    clock: () => now,
    maxSegmentSize: 2 ** 20,
    memoryBudget: 2 ** 24,
  });
  const backup = await continuousBackup(engine, { to });
  for (let part = 0; part < 10; part += 1) await engine.putMany(entries(`order/${part}/`, 1000));
  const orders = engine.entries({ prefix: 'order/' }).toArray();
  await backup.flush();
  now += 86_400_000;
  await engine.putMany(entries('other/', 5000));
  const before = new Date(now).toISOString();
  now += 1;
  await engine.clear({ prefix: 'order/' });
  now += 1000;
  await engine.put('later', '');
  await backup.close();
  await engine.runCompactionNow({ whole: true });
  const version = engine.latestVersion();
  await engine.close();
  const records = await runCommand(['inspect', 'record', '-d', dataDir, '--key', 'order/0/1', '--json']);
  expect(records.stdout).not.toContain('"type":"set"');

  const { stderr } = await runCommand([
    'restore',
    '--from',
    to,
    '--at',
    before,
    '--key-prefix',
    'order/',
    '-y',
    dataDir,
  ]);
  expect(stderr).toBe(`10000 entries written as of ${before}, on disk\n`);
  await using repaired = await SingleNodeEngine.open({ dataDir, memoryBudget: 2 ** 24 });
  const text = (all: typeof orders): string => Buffer.concat(all.flat()).toString();
  expect(text(repaired.entries({ prefix: 'order/' }).toArray())).toBe(text(orders));
  expect(repaired.size).toBe(15_001);
  expect(repaired.getEntry('order/0/1')!.version).toBeGreaterThan(version);
});
