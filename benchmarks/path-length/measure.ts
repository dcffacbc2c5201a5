/** The length of the path of each call through `open`. It is counted instead of timed, so the machine's load does not change it. */
import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import type { Row, Table } from '../report/results.ts';

const PROGRAM = join(import.meta.dirname, 'program.ts');
const KEYS = 4000;

/** If `explained` is the title of a row, the functions that it enters most often are printed. */
export function measurePathLength(directory: string, explained = ''): Table {
  try {
    const printed = execFileSync(
      process.execPath,
      [...process.execArgv, PROGRAM, directory, String(KEYS), explained],
      {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'inherit'],
      },
    );
    return { keys: KEYS, rounds: 1, rows: JSON.parse(printed) as Row[], isUnranked: true };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
