/**
 * Proves with real processes that a program which has not closed its store ends by itself, without waiting for anything, and with everything on disk: one
 * that has nothing left to do, one that calls `process.exit`, and one that fails.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { someOf } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { has } from '@htkv/development/platform';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';

const program = fileURLToPath(new URL('./ending-program.ts', import.meta.url));

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'htkv-ends-'));
});

afterEach(() => {
  rmSync(directory, { recursive: true });
});

/** Runs the program, which ends with `exitCode`, or is killed if that is `null`; resolves with what it has printed. */
async function run(ending: string, dataDir: string, exitCode: number | null): Promise<string> {
  const child = spawn(process.execPath, [program, ending, dataDir], {
    stdio: ['ignore', 'pipe', exitCode === 0 ? 'inherit' : 'ignore'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  let printed = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => (printed += chunk));
  await once(child, 'close');
  const killed = has('signals') ? [null, 'SIGKILL'] : [1, null];
  expect([child.exitCode, child.signalCode], 'how the program ended').toEqual(
    exitCode === null ? killed : [exitCode, null],
  );
  return printed;
}

/** The number of keys that a program has left in the store. */
function keysIn(dataDir: string): number {
  const engine = SingleNodeEngine.openSync({ dataDir });
  try {
    return engine.size;
  } finally {
    engine.closeSync();
  }
}

test.each(
  someOf<[string, number]>(
    'endings',
    [
      ['opened', 0],
      ['awaited', 9],
      ['not awaited', 9],
      ['without a commit thread', 9],
      ['with a snapshot and an iterator open', 9],
      ['in a thread of its own', 9],
      ['with a thread that has joined', 9],
      ['after a refused write', 9],
    ],
    2,
  ),
)('a program with nothing left to do waits for nothing, and ends: %s', async (ending, keys) => {
  const dataDir = join(directory, 'store');
  expect(await run(ending, dataDir, 0)).toBe('[]');
  expect(keysIn(dataDir)).toBe(keys);
});

test.each(
  someOf<[string, number]>(
    'endings',
    [
      ['process.exit', 0],
      ['process.exit with a commit under way', 0],
      ['process.exit, and another listener writes', 0],
      ['process.exit in a thread of its own', 0],
      ['process.exit in a thread that has joined', 0],
      ['an uncaught error', 1],
      ['an uncaught error in a thread of its own', 0],
    ],
    2,
  ),
)('what was written a moment before the end is there: %s', async (ending, exitCode) => {
  const dataDir = join(directory, 'store');
  await run(ending, dataDir, exitCode);
  expect(keysIn(dataDir)).toBe(9);
});

test('a write that is younger than the last turn of the event loop survives a kill, once the interval has passed', async () => {
  const dataDir = join(directory, 'store');
  await run('killed while it computes', dataDir, null);
  expect(keysIn(dataDir)).toBe(9);
});
