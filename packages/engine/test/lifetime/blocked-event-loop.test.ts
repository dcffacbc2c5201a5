/**
 * Proves with a real commit thread that it commits each write of a thread whose timers never fire, whichever path the
 * write takes, and also if the commit thread had gone to sleep before it.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jitter, systemTime } from '@htkv/development/real-time';
import { nodeEnvironment, SingleNodeEngine } from '@htkv/engine';
import { expect, onTestFinished, test } from 'vitest';

/** The number of keys that another process finds. */
function writtenKeys(dataDir: string): number {
  const reader = SingleNodeEngine.openSync({ dataDir, readOnly: true });
  try {
    return reader.size;
  } finally {
    reader.closeSync();
  }
}

test.for([
  ['the fast path', 0],
  ['the slow path', 1],
] as const)('a write on %s wakes the commit thread', async ([, stepMs]) => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-blocked-'));
  // For the writer the interval never ends.
  let now = systemTime();
  const engine = SingleNodeEngine.openSync(
    { dataDir },
    { ...nodeEnvironment(), systemTime: () => now, later: () => () => undefined },
  );
  onTestFinished(() => {
    engine.closeSync();
    rmSync(dataDir, { recursive: true });
  });
  engine.putSync('key 0', 'value');
  await expect.poll(() => engine.stats().commitThread.state).toBe('running');
  for (let keys = 2; keys <= 5; keys += 1) {
    now += stepMs;
    engine.putSync(`key ${keys}`, 'value');
    await expect.poll(() => writtenKeys(dataDir)).toBe(keys);
    // With nothing to do, the commit thread goes to sleep.
    await jitter(50);
  }
});
