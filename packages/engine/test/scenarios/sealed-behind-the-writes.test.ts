/**
 * Proves that segments get sections and footers only where keys are looked up through them: in a store whose index has a memory
 * budget, also in the segments from before it had one.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { AT_MEMORY } from '@htkv/development/durability';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

const SEGMENT_BYTES = 2 * 1024 * 1024;
const KEYS = 70_000;

function statesOf(engine: SingleNodeEngine): readonly string[] {
  return engine.stats().segments.map(({ state }) => state);
}

test('segments are sealed once the index has a memory budget, also those from before', async () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-sealing-'));
  const config = { dataDir, maxSegmentSize: SEGMENT_BYTES };
  try {
    const engine = SingleNodeEngine.openSync(config);
    for (let key = 0; key < KEYS; key += 1) engine.putSync(`${key}`, new Uint8Array(), AT_MEMORY);
    expect(statesOf(engine)).toEqual(['cut', 'cut', 'active']);
    engine.closeSync();
    const again = SingleNodeEngine.openSync({ ...config, indexMemoryBudget: 2 ** 20 });
    await expect.poll(() => statesOf(again)).toEqual(['sealed', 'sealed', 'active']);
    for (let key = 0; key < KEYS; key += 1) again.putSync(`more ${key}`, new Uint8Array(), AT_MEMORY);
    expect(statesOf(again)).not.toContain('cut');
    expect(statesOf(again).length).toBeGreaterThan(4);
    expect((await again.verify()).findings).toEqual([]);
    await again.close();
  } finally {
    rmSync(dataDir, { recursive: true });
  }
});
