/**
 * What a job costs, beside a queue in better-sqlite3: the figures of `docs/reference/queues.md`.
 *
 * `pnpm bench:queue [ROUNDS]`, by default three rounds; medians are printed. A job of 230 bytes is added, claimed and finished, each in
 * a commit of its own, by eight callers and with an empty handler. Each round has a new store.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { openQueue } from '@htkv/coordination';
import { prefixed, SingleNodeEngine } from '@htkv/engine';
import Database from 'better-sqlite3';

import { describeMachine } from './machine.ts';
import { median } from './rounds.ts';

interface Setting {
  readonly durability: 'os' | 'disk';
  readonly backlog: number;
  readonly workers: number;
}

interface Contestant {
  fill(jobs: number): unknown;
  add(): unknown;
  /** Resolves when at least so many jobs are finished, with their number. */
  drain(jobs: number): Promise<number> | number;
  counts(): unknown;
  close(): unknown;
}

const rounds = Number(process.argv[2] ?? 3);
if (!Number.isSafeInteger(rounds) || rounds < 1) throw new RangeError('expected a number of rounds from 1');

const CALLERS = 8;
const MAIL = { to: 'ada@example.com', subject: 'Your order', text: 'It is on its way. '.repeat(10) };
const SETTING: Setting = { durability: 'os', backlog: 0, workers: 1 };

/** With `areApart`, each worker has a view of its own, and so shares nothing with the others, as if it were a process. */
async function openHtkv(
  dataDir: string,
  { durability, workers }: Setting,
  areApart = false,
): Promise<Contestant> {
  const engine = await SingleNodeEngine.open({ dataDir, durability });
  const queue = openQueue(engine, 'mails');
  return {
    async fill(jobs) {
      for (let first = 0; first < jobs; first += 1_000) {
        await engine.transaction((tx) => {
          for (let job = 0; job < 1_000; job += 1)
            void queue.in(tx).add(MAIL, { delay: job % 2 === 0 ? 0 : 3_600_000 });
        });
      }
    },
    add: () => queue.add(MAIL),
    async drain(jobs) {
      const { promise: drained, resolve } = Promise.withResolvers<void>();
      let done = 0;
      const handle = (): void => void ((done += 1) === jobs && resolve());
      const all = Array.from({ length: workers }, () =>
        (areApart ? openQueue(prefixed(engine, ''), 'mails') : queue).work(handle, {
          concurrency: Math.ceil(CALLERS / workers),
        }),
      );
      await drained;
      await Promise.all(all.map((worker) => worker.close()));
      return done;
    },
    counts: () => queue.counts(),
    close: () => engine.close(),
  };
}

/** One index finds due jobs and leases that have run out. It has one caller, who neither waits for jobs nor renews leases. */
function openSqlite(dataDir: string, { durability }: Setting): Contestant {
  const database = new Database(join(dataDir, 'jobs.db'));
  database.exec(`
    pragma journal_mode = wal;
    pragma synchronous = ${durability === 'disk' ? 'full' : 'normal'};
    create table jobs (id integer primary key, due integer, attempts integer default 0, leased integer default 0, data text);
    create index by_due on jobs (due, leased);
  `);
  const insert = database.prepare('insert into jobs (due, data) values (?, ?)');
  const claim = database.prepare<number[], { id: number; attempts: number; data: string }>(`
    update jobs set due = ?, leased = 1, attempts = attempts + 1
    where id = (select id from jobs where due <= ? order by due limit 1) returning id, attempts, data`);
  const finish = database.prepare('delete from jobs where id = ? and attempts = ?');
  const count = database.prepare(
    'select sum(due <= @now), sum(due > @now and not leased), sum(leased) from jobs',
  );
  return {
    fill: database.transaction((jobs: number) => {
      for (let job = 0; job < jobs; job += 1)
        insert.run(Date.now() + (job % 2) * 3_600_000, JSON.stringify(MAIL));
    }),
    add: () => insert.run(Date.now(), JSON.stringify(MAIL)),
    drain(jobs) {
      for (let done = 0; done < jobs; done += 1) {
        const { id, attempts, data } = claim.get(Date.now() + 30_000, Date.now())!;
        JSON.parse(data);
        finish.run(id, attempts);
      }
      return jobs;
    },
    counts: () => count.get({ now: Date.now() }),
    close: () => database.close(),
  };
}

type Open = (dataDir: string, setting: Setting) => Contestant | Promise<Contestant>;

const ROWS: readonly (readonly [name: string, open: Open, setting: Partial<Setting>])[] = [
  ['openQueue, os', openHtkv, {}],
  ['better-sqlite3, NORMAL', openSqlite, {}],
  ['openQueue, disk', openHtkv, { durability: 'disk' }],
  ['better-sqlite3, FULL', openSqlite, { durability: 'disk' }],
  ['openQueue, backlog of a million', openHtkv, { backlog: 1_000_000 }],
  ['better-sqlite3, backlog of a million', openSqlite, { backlog: 1_000_000 }],
  ['openQueue, 100 workers', openHtkv, { workers: 100 }],
  [
    'openQueue, 100 workers that contend',
    (dataDir, setting) => openHtkv(dataDir, setting, true),
    { workers: 100 },
  ],
];

/** Microseconds of wall time and of processor time for a job, and milliseconds for the counts. */
async function measure(open: Open, setting: Setting): Promise<number[]> {
  const dataDir = mkdtempSync(join(tmpdir(), 'htkv-bench-'));
  const contestant = await open(dataDir, setting);
  const jobs = setting.durability === 'disk' ? 2_000 : 20_000;
  await contestant.fill(setting.backlog);
  // The first range after a load sorts the new keys.
  await contestant.counts();
  const [start, startCpu] = [performance.now(), process.cpuUsage()];
  const add = async (): Promise<void> => {
    for (let job = 0; job < jobs / CALLERS; job += 1) await contestant.add();
  };
  await Promise.all(Array.from({ length: CALLERS }, add));
  const done = await contestant.drain(jobs);
  const [drained, { user, system }] = [performance.now(), process.cpuUsage(startCpu)];
  await contestant.counts();
  const countsMs = performance.now() - drained;
  await contestant.close();
  rmSync(dataDir, { recursive: true });
  return [(1_000 * (drained - start)) / done, (user + system) / done, countsMs];
}

console.log(describeMachine(tmpdir()));
console.log(
  `${''.padEnd(40)}${['us a job', 'us of CPU', 'counts, ms'].map((title) => title.padStart(12)).join('')}`,
);
// Lets the compiler warm up.
await measure(openHtkv, SETTING);
for (const [name, open, setting] of ROWS) {
  const results: number[][] = [];
  for (let round = 0; round < rounds; round += 1)
    results.push(await measure(open, { ...SETTING, ...setting }));
  const medians = [0, 1, 2].map((column) => median(results.map((result) => result[column]!)));
  console.log(name.padEnd(40) + medians.map((figure) => figure.toFixed(1).padStart(12)).join(''));
}
