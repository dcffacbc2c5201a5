/** How long calls and background jobs share the thread with their program. */
import { execFile } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import type { Row, Table } from '../report/results.ts';
import { mediansOf } from '../rounds.ts';
import type { Figures } from './program.ts';

const PROGRAM = join(import.meta.dirname, 'program.ts');

export async function measureBeside(directory: string, keys = 1_000_000, rounds = 1): Promise<Table> {
  const results: Figures[] = [];
  while (results.length < rounds) {
    mkdirSync(directory, { recursive: true });
    const command = [...process.execArgv, '--expose-gc', PROGRAM, directory, String(keys)];
    const { stdout } = await promisify(execFile)(process.execPath, command);
    rmSync(directory, { recursive: true });
    results.push(JSON.parse(stdout) as Figures);
  }
  const rows = Object.entries(results[0]!).map(([title, columns]): Row => {
    const byColumn = Object.keys(columns).map(
      (name) => [name, results.map((round) => round[title]![name]!)] as const,
    );
    return { title, unit: 'ms', figures: mediansOf(Object.fromEntries(byColumn), (ms) => ms) };
  });
  return { keys, rounds, rows, isUnranked: true };
}
