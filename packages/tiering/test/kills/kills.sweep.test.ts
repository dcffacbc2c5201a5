/**
 * Proves that no value is lost, brought back or changed when a process is killed while values move: a third of them at any
 * moment, the others right before a step of a move that a crash can separate from the one before.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';

const PROGRAM = fileURLToPath(new URL('ledger-program.ts', import.meta.url));
const isLong = process.env['MODE'] === 'long';
const ROUNDS = Number(process.env['HTKV_KILLS'] ?? (isLong ? 500 : 24));
/** Each commit tries others. */
const FIRST = Number.parseInt(process.env['HTKV_SEED']?.slice(0, 6) ?? '', 16) || 0;

test.for(['an engine', 'shards'])(`${ROUNDS} kills of a tier over %s lose nothing`, async (below) => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-tier-kills-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (let round = FIRST + 1; round <= FIRST + ROUNDS; round += 1) {
    const isChosen = round % 3 !== 0;
    const endAt = isChosen ? 1 + ((round * 37) % 61) : 0;
    const child = spawn(process.execPath, [PROGRAM, directory, String(round), String(endAt), below], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    child.stdout.once('data', () => {
      setTimeout(() => child.kill('SIGKILL'), isChosen ? 3_000 : 5 + ((round * 53) % 300));
    });
    const [, signal] = (await once(child, 'exit')) as [number | null, string | null];
    const failures = join(directory, 'failures');
    expect(existsSync(failures) ? readFileSync(failures, 'utf8') : '').toBe('');
    expect(signal).toBe('SIGKILL');
  }
  const ends = new Set(readFileSync(join(directory, 'ends'), 'utf8').trim().split('\n'));
  expect(ends.size).toBeGreaterThan(ROUNDS > 100 ? 6 : 3);
});
