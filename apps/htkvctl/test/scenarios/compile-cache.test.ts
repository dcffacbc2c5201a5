/** Proves that the binary keeps its compiled code, and only where no other user can change it. */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { expect, onTestFinished, test } from 'vitest';

import { runBinary } from '../binary.ts';

const CASES: [name: string, prepare: (cache: string) => void, isUsed: boolean][] = [
  ['a new directory', () => undefined, true],
  ['a directory that others can write', (cache) => (mkdirSync(cache), chmodSync(cache, 0o777)), false],
  ['a link', (cache) => (mkdirSync(`${cache}-target`, 0o700), symlinkSync(`${cache}-target`, cache)), false],
];

test.runIf(process.platform !== 'win32').for(CASES)('the cache in %s', async ([, prepare, isUsed]) => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-compiled-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const cache = join(directory, `htkvctl-cache-${process.getuid!()}`);
  prepare(cache);
  const { code } = await runBinary(['--version'], { env: { TMPDIR: directory, NODE_COMPILE_CACHE: '' } });
  expect([code, readdirSync(cache).length > 0]).toEqual([0, isUsed]);
});
