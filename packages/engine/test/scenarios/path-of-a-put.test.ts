/** Proves that the paths of a write stay short enough to read, by counting the functions that run. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';

const program = fileURLToPath(new URL('./path-of-a-put.ts', import.meta.url));

let ran: Readonly<Record<'putSync' | 'awaitedPut', string[][]>>;

beforeAll(() => {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-path-'));
  // From the sources, also where the other tests run built packages.
  const options = { encoding: 'utf8', env: { ...process.env, NODE_OPTIONS: '' } } as const;
  ran = JSON.parse(execFileSync(process.execPath, [program, dataDir], options)) as typeof ran;
  return () => rmSync(dataDir, { recursive: true });
});

test('a warm putSync that commits nothing, while the clock stands still, runs at most 80 functions in 25 files', () => {
  expect(ran.putSync.flat()).toContain('putSync');
  expect(ran.putSync.flat().length).toBeLessThanOrEqual(80);
  expect(ran.putSync.length).toBeLessThanOrEqual(25);
});

test('an awaited put with a commit of its own runs at most 225 functions on the calling thread', () => {
  expect(ran.awaitedPut.flat()).toContain('put');
  expect(ran.awaitedPut.flat().length).toBeLessThanOrEqual(225);
});
