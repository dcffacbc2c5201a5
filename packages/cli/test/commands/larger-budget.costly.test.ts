/** Proves that `stats` names a larger memory budget exactly for a log that the default does not hold. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

const MIB = 2 ** 20;

test('stats names a budget that holds the log, once the default does not', async () => {
  const dataDir = freshDirectory();
  const statsAfter = async (keys: number): Promise<string> => {
    const engine = await SingleNodeEngine.open({ dataDir, memoryBudget: 16 * MIB });
    const value = new Uint8Array(100_000);
    for (let key = 0; key < keys; key += 1) engine.putSync(`key ${key}`, value);
    await engine.close();
    return (await runCommand(['stats', dataDir])).stdout;
  };
  expect(await statsAfter(10)).not.toContain('memoryBudget');
  expect(await statsAfter(2700)).toMatch(/faster with a memoryBudget of +\d{3}(\.\d+)? MiB/);
  const { logBytes, memoryBudgetWanted } = JSON.parse(
    (await runCommand(['stats', '--json', dataDir])).stdout,
  );
  expect(memoryBudgetWanted).toBeGreaterThan(logBytes);
});
