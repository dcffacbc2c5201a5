/** An engine in a directory of its own, for one test, with a clock that the test moves, and the codes of errors and warnings. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { errorCode, SingleNodeEngine } from '@htkv/engine';
import { onTestFinished, vi } from 'vitest';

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

export function codeOf(call: unknown): Promise<unknown> {
  return Promise.resolve(call).then(() => 'done', errorCode);
}

/** The codes of the process warnings from now on, which are not printed. */
export function warningsOfTest(): unknown[] {
  const codes: unknown[] = [];
  const spy = vi
    .spyOn(process, 'emitWarning')
    .mockImplementation((warning, options) => void codes.push(errorCode(options ?? warning)));
  onTestFinished(() => spy.mockRestore());
  return codes;
}
