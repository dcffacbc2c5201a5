/** What each further open store costs a process that already has one. */
import { execFile } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';

import type { Row, Table, Unit } from '../report/results.ts';
import { alternate, mediansOf } from '../rounds.ts';
import type { Figures } from './program.ts';

const PROGRAM = join(import.meta.dirname, 'program.ts');
const FURTHER_STORES = 20;

const ROWS: readonly (readonly [title: string, figure: keyof Figures, unit: Unit])[] = [
  ['processor time of each', 'cpuMs', 'ms'],
  ['resident memory of each', 'mebibytes', 'MiB'],
  ['the same after reopening all', 'reopenedMebibytes', 'MiB'],
  ['descriptors of each', 'descriptors', ''],
  // A store that starts none would have no ratio.
  ['threads of the whole process', 'threads', ''],
];

export async function measureFurther(
  directory: string,
  stores: readonly string[],
  rounds = 5,
): Promise<Table> {
  const results = await alternate(rounds, stores, async (store) => {
    mkdirSync(directory, { recursive: true });
    const command = [...process.execArgv, PROGRAM, store, directory, String(FURTHER_STORES)];
    const { stdout } = await promisify(execFile)(process.execPath, command);
    rmSync(directory, { recursive: true });
    return JSON.parse(stdout) as Figures;
  });
  const measured = ROWS.filter(([, figure]) => figure in results[stores[0]!]![0]!);
  const rows = measured.map(([title, figure, unit]): Row => ({
    title,
    unit,
    figures: mediansOf(results, (figures) => figures[figure]!),
  }));
  return { rounds, rows };
}
