/** An engine in a directory of its own, for one test, with a clock that the test moves. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { SingleNodeEngine } from '@htkv/engine';
import { onTestFinished } from 'vitest';

export function trialEngine(clock = { now: 1_800_000_000_000 }): SingleNodeEngine {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-documents-'));
  const config = { memoryBudget: 2 ** 22, workerThreads: 0, durability: 'memory' } as const;
  const engine = SingleNodeEngine.openSync({ dataDir, clock: () => clock.now, ...config });
  onTestFinished(async () => {
    await engine.close();
    rmSync(dataDir, { recursive: true });
  });
  return engine;
}
