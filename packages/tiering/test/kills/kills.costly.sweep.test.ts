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
import { forSeeds, numberOf, RUN_SEED } from '@htkv/development/trials';
import { jitter } from '@htkv/development/real-time';
import { expect, onTestFinished, test } from 'vitest';

const PROGRAM = fileURLToPath(new URL('ledger-program.ts', import.meta.url));

test.for(['an engine', 'shards'])('kills of a tier over %s lose nothing', async (below) => {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-tier-kills-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const first = numberOf(RUN_SEED) % 2 ** 24;
  const kills = await forSeeds('kills', 24, async (_, index) => {
    const round = first + index;
    const isChosen = round % 3 !== 0;
    const endAt = isChosen ? 1 + ((round * 37) % 61) : 0;
    const child = spawn(process.execPath, [PROGRAM, directory, String(round), String(endAt), below], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void child.kill('SIGKILL'));
    if (!isChosen)
      child.stdout.once(
        'data',
        () => void jitter(5 + ((round * 53) % 300)).then(() => child.kill('SIGKILL')),
      );
    const [, signal] = (await once(child, 'exit')) as [number | null, string | null];
    const failures = join(directory, 'failures');
    expect(existsSync(failures) ? readFileSync(failures, 'utf8') : '').toBe('');
    expect(signal).toBe('SIGKILL');
  });
  // A few kills may all come at the same kind of step.
  if (kills < 24) return;
  const ends = new Set(readFileSync(join(directory, 'ends'), 'utf8').trim().split('\n'));
  expect(ends.size).toBeGreaterThan(kills > 100 ? 6 : 3);
});
