/**
 * The resident memory of a process that has made a few awaited writes to a small store, and rests. Each program is plain
 * JavaScript, since loading TypeScript takes more memory than some of the stores.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';

import type { Row, Table, Unit } from './report/results.ts';
import { alternate, mediansOf } from './rounds.ts';

/** Each opens a store in `path`, and defines `put`. */
const PROGRAMS: Readonly<Record<string, string>> = {
  htkv: `import { open } from '@htkv/open';
    const store = await open(path), put = (key, value) => store.put(key, value);`,
  lmdb: `import { open } from 'lmdb';
    const store = open({ path, encoding: 'string' }), put = (key, value) => store.put(key, value);`,
  'classic-level': `import { ClassicLevel } from 'classic-level';
    const store = new ClassicLevel(path), put = (key, value) => store.put(key, value, { sync: true });`,
  SQLite: `import Database from 'better-sqlite3';
    const store = new Database(path + '/data.sqlite');
    store.exec('pragma journal_mode = wal; create table data (key text primary key, value text) without rowid');
    const insert = store.prepare('insert into data values (?, ?)'), put = (key, value) => insert.run(key, value);`,
};

/** Too few for V8 to optimise any code, which takes memory that the process keeps. */
const FEW = 20;

export async function measureIdle(directory: string, keys = 1000, rounds = 3): Promise<Table> {
  const runs = await alternate(rounds, Object.keys(PROGRAMS), (name) => {
    const program = `const path = process.argv[1];
      ${PROGRAMS[name]}
      await put('first', 'value');
      const ready = performance.now();
      const atRest = async (from, to) => {
        for (let key = from; key < to; key += 1) await put('user:' + key, JSON.stringify({ key }).padEnd(200));
        await new Promise((done) => setTimeout(done, 500));
        return process.memoryUsage.rss() / 2 ** 20;
      };
      console.log(JSON.stringify([await atRest(1, ${FEW}), await atRest(${FEW}, ${keys}), ready]));
      await store.close();`;
    mkdirSync(directory);
    const words = ['--input-type=module', '--eval', program, directory];
    const printed = execFileSync(process.execPath, words, { cwd: import.meta.dirname, encoding: 'utf8' });
    rmSync(directory, { recursive: true });
    return JSON.parse(printed) as number[];
  });
  const rowOf = (title: string, unit: Unit, index: number): Row => ({
    title,
    unit,
    figures: mediansOf(runs, (run) => run[index]!),
  });
  const rows = [
    rowOf(`resident memory after ${FEW} writes`, 'MiB', 0),
    rowOf('resident memory after all writes', 'MiB', 1),
    rowOf('start of Node to the first write', 'ms', 2),
  ];
  return { keys, rounds, rows };
}
