/**
 * The resident memory of a process that has made a few awaited writes to a small store, and rests. Each program is plain
 * JavaScript, since loading TypeScript takes more memory than some of the stores.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';

import type { Table } from './report/results.ts';
import { alternate, mediansOf } from './rounds.ts';

/** Each opens a store in `path`, and defines `put`. */
const PROGRAMS: Readonly<Record<string, string>> = {
  htkv: `import { SingleNodeEngine } from '@htkv/engine';
    const store = await SingleNodeEngine.open({ dataDir: path }), put = (key, value) => store.put(key, value);`,
  lmdb: `import { open } from 'lmdb';
    const store = open({ path, encoding: 'string' }), put = (key, value) => store.put(key, value);`,
  'classic-level': `import { ClassicLevel } from 'classic-level';
    const store = new ClassicLevel(path), put = (key, value) => store.put(key, value, { sync: true });`,
  SQLite: `import Database from 'better-sqlite3';
    const store = new Database(path + '/data.sqlite');
    store.exec('pragma journal_mode = wal; create table data (key text primary key, value text) without rowid');
    const insert = store.prepare('insert into data values (?, ?)'), put = (key, value) => insert.run(key, value);`,
};

export async function measureIdle(directory: string, keys = 1000, rounds = 3): Promise<Table> {
  const runs = await alternate(rounds, Object.keys(PROGRAMS), (name) => {
    const program = `const path = process.argv[1];
      ${PROGRAMS[name]}
      await put('first', 'value');
      const ready = performance.now();
      for (let key = 1; key < ${keys}; key += 1) await put('user:' + key, JSON.stringify({ key }).padEnd(200));
      await new Promise((done) => setTimeout(done, 1000));
      console.log(JSON.stringify([process.memoryUsage.rss() / 2 ** 20, ready]));
      await store.close();`;
    mkdirSync(directory);
    const words = ['--input-type=module', '--eval', program, directory];
    const printed = execFileSync(process.execPath, words, { cwd: import.meta.dirname, encoding: 'utf8' });
    rmSync(directory, { recursive: true });
    return JSON.parse(printed) as [number, number];
  });
  return {
    keys,
    rounds,
    rows: [
      { title: 'resident memory at rest', unit: 'MiB', figures: mediansOf(runs, ([memory]) => memory) },
      {
        title: 'start of Node to the first write',
        unit: 'ms',
        figures: mediansOf(runs, ([, ready]) => ready),
      },
    ],
  };
}
