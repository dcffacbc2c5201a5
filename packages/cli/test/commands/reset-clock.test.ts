/** Proves that `stats` shows a store whose time is ahead, and that `reset-clock` sets it back. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

import { runCommand } from '../captured-io.ts';

test('an entry that only the wrong time had expired is there again', async () => {
  const dataDir = freshDirectory();
  const engine = await SingleNodeEngine.open({ dataDir, clock: () => Date.UTC(2400, 0) });
  await engine.put('token', 'secret', { expiresAt: Date.UTC(2300, 0) });
  await engine.close();
  expect((await runCommand(['stats', dataDir])).stdout).toMatch(/time ahead of the clock .* see reset-clock/);
  expect((await runCommand(['reset-clock', dataDir])).stdout).toMatch(/is set back by [\d,]+ ms/);
  expect(JSON.parse((await runCommand(['stats', '--json', dataDir])).stdout)).toMatchObject({
    keys: 1,
    clockAheadMs: 0,
  });
  expect((await runCommand(['reset-clock', '--json', dataDir])).stdout).toBe('{"setBackMs":0}\n');
});
