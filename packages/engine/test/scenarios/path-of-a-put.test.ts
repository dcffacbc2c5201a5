/**
 * Proves that the shortest path of a write stays short enough to read, by counting what runs. The commit that follows, and what the
 * first write of a millisecond does, are not counted.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const program = fileURLToPath(new URL('./path-of-a-put.ts', import.meta.url));

test('a warm putSync that commits nothing, while the clock stands still, runs at most 80 functions in 25 files', () => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-path-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  // From the sources, also where the other tests run built packages.
  const options = { encoding: 'utf8', env: { ...process.env, NODE_OPTIONS: '' } } as const;
  const files = JSON.parse(execFileSync(process.execPath, [program, dataDir], options)) as string[][];
  expect(files.flat()).toContain('putSync');
  expect(files.flat().length).toBeLessThanOrEqual(80);
  expect(files.length).toBeLessThanOrEqual(25);
});
