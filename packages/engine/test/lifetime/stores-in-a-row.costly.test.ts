/**
 * Proves in processes of their own that a store takes address space for what it holds, that stores which are
 * closed give theirs back, so that the system can still start processes, and that little address space is
 * enough.
 */
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test } from 'vitest';

const execute = promisify(execFile);
/** Without types, because Node needs more address space to take them out than there is. */
const program = stripTypeScriptTypes(readFileSync(join(import.meta.dirname, 'stores-in-a-row.ts'), 'utf8'));
/** The memory budget for pages of the log, which a store reserves if address space is limited, in MiB. */
const BUDGET = 256;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'htkv-row-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

interface Outcome {
  readonly first: number;
  readonly most: number;
  readonly status: number;
  readonly keys: number;
}

/** Runs the program in a shell, after `limit`. */
async function run(limit: string, stores: number, field = 'VmSize'): Promise<Outcome> {
  const script = `${limit} exec "$0" "$@"`;
  const code = ['--input-type=module', '--eval', program];
  const parameters = ['program', join(directory, 'store'), `${stores}`, field];
  const { stdout } = await execute(
    'sh',
    ['-c', script, process.execPath, ...process.execArgv, ...code, ...parameters],
    // It imports what tests of this package can.
    { cwd: import.meta.dirname },
  );
  return JSON.parse(stdout) as Outcome;
}

test.runIf(process.platform === 'linux')(
  'stores that are opened and closed in a row leave address space for others, and for processes',
  async () => {
    // Else the C library reserves 128 MiB for a thread of Node, whenever that first takes memory.
    const limit = 'export MALLOC_ARENA_MAX=1; ulimit -v 16000000;';
    const { first, most, status, keys } = await run(limit, 15);
    // About 30 MiB up to Node 24, and 330 in Node 26.
    const { first: ofThread } = await run(limit, 0);
    expect(first - ofThread).toBeLessThan(BUDGET + 128);
    expect(most).toBeLessThan(1024 + 3 * BUDGET);
    expect([status, keys]).toEqual([0, 16]);
  },
);

// The system counts only writable memory when it decides whether to start a process.
test.runIf(process.platform === 'linux')(
  'without a limit, stores make little of their reservation writable',
  async () => {
    const { first, most, status, keys } = await run('export MALLOC_ARENA_MAX=1;', 15, 'VmData');
    expect(first).toBeLessThan(BUDGET / 2);
    expect(most).toBeLessThan(BUDGET);
    expect([status, keys]).toEqual([0, 16]);
  },
);

test.runIf(process.platform === 'linux')('two gigabytes of address space are enough', async () => {
  const { status, keys } = await run('ulimit -v 2000000;', 3);
  expect([status, keys]).toEqual([0, 4]);
});
