/** The process of the table `beside`: `program.ts DIRECTORY DOCUMENTS`. It prints its {@link Figures} as JSON. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { continuousBackup, type ContinuousBackup } from '@htkv/backup';
import { SingleNodeEngine } from '@htkv/engine';
import { openLocation } from '@htkv/object-store/internal';
import { open, type Database } from '@htkv/open';
import { TieredStore } from '@htkv/tiering';
import Sqlite from 'better-sqlite3';

import { userOf, type User } from '../open/documents.ts';
import { batchesOf, rangeOf } from '../open/workloads.ts';
import { median, timed } from '../rounds.ts';
import { runBeside, runIdle } from './thread.ts';

/** By row and column, in milliseconds. */
export type Figures = Record<string, Record<string, number>>;

/** Enough for the code of most calls to be compiled. */
const REPETITIONS = 101;
const POLL_MS = 20;
const HOUR_MS = 3_600_000;
/** A directory has no timeouts. */
const LOCATION = {
  s3: undefined,
  dataDir: undefined,
  timeouts: { readTimeoutMs: HOUR_MS, writeTimeoutMs: HOUR_MS },
};

const [directory = '', given] = process.argv.slice(2);
const records = Number(given);
const dataDir = join(directory, 'data');
const offset = Math.floor(0.7 * records);
const figures: Figures = {};

await measureCalls();
await measureSqlite();
await measureEngineJobs();
await job('first backup', async (run) => {
  const engine = await SingleNodeEngine.open({ dataDir });
  const started = backupOf(engine, `backup-${run}`);
  return { work: started.flush, store: started };
});
await job('shipping of half as many values', async (run) => {
  const engine = await SingleNodeEngine.open({ dataDir: join(directory, `shipped-${run}`) });
  const started = backupOf(engine, `shipped-backup-${run}`);
  await started.flush();
  fill(engine, records / 2);
  return { work: started.flush, store: started };
});
await job('offloading of half as many values', async (run) => {
  const engine = await SingleNodeEngine.open({ dataDir: join(directory, `tiered-${run}`) });
  fill(engine, records / 2);
  const bucket = join(directory, `bucket-${run}`);
  mkdirSync(bucket);
  const tiered = await TieredStore.open(engine, { objects: await openLocation(bucket, LOCATION) });
  const close = (): Promise<void> => tiered.close().then(() => engine.close());
  return { work: () => tiered.tier.migrate(0), store: { close } };
});
await job('index build', async (run) => {
  const db = await open(dataDir);
  const work = async (): Promise<unknown> => {
    const { by } = await usersOf(db, run + 1);
    return (by as Record<string, typeof by.team>)[`joined${run}`]!.count();
  };
  return { work, store: db };
});
await job('expiry sweep of a tenth as many keys', async (run) => {
  let now = Date.now();
  const options = { clock: () => now, expirySweepIntervalMs: POLL_MS };
  const engine = await SingleNodeEngine.open({ dataDir: join(directory, `expiring-${run}`), ...options });
  const count = Math.ceil(records / 10);
  for (const ids of batchesOf(rangeOf(0, count)))
    await engine.putMany(
      ids.map((id) => [String(id), '']),
      { ttl: 1 },
    );
  now += HOUR_MS;
  return { work: () => until(() => engine.stats().sweep.keysSwept >= count), store: engine };
});
await using db = await open(dataDir, { durability: 'os' });
const users = await usersOf(db, 2);
await call('clear of a tenth', () => users.clear({ lt: records / 10 }));
console.log(JSON.stringify(figures));

/** With so many further indexes. */
function usersOf(database: Database, further = 0) {
  const added = rangeOf(0, further).map((each) => [`joined${each}`, (user: User) => user.joined]);
  const indexes = { team: (user: User) => user.team, ...(Object.fromEntries(added) as object) };
  return database.collection('users', { key: (user: User) => user.id, indexes });
}

/** The backup begins with the first `flush`. `close` closes the engine too. */
function backupOf(engine: SingleNodeEngine, name: string) {
  let backup: ContinuousBackup | undefined;
  return {
    flush: async () => (backup ??= await continuousBackup(engine, { to: join(directory, name) })).flush(),
    close: () => backup!.close().then(() => engine.close()),
  };
}

/** The event loop does not run meanwhile. Each value has two documents. */
function fill(engine: SingleNodeEngine, count: number): void {
  const valueOf = (id: number): string => JSON.stringify([userOf(id, records), userOf(id + 1, records)]);
  for (const ids of batchesOf(rangeOf(0, Math.ceil(count))))
    engine.putManySync(
      ids.map((id) => [String(id), valueOf(id)]),
      { durability: 'memory' },
    );
}

async function measureCalls(): Promise<void> {
  await using database = await open(dataDir, { durability: 'os' });
  const all = await usersOf(database);
  for (const ids of batchesOf(rangeOf(0, records))) await all.putMany(ids.map((id) => userOf(id, records)));
  await database.put('session', '', { ttl: HOUR_MS });
  await call('first page after the load', () => all.by.team.page());
  await shortCall('count', () => all.count());
  await shortCall('index page at an offset of 70%', () => all.by.team.page({ offset }));
  await call('loop', () => loop(all.values()));
  await call('loop over an index', () => loop(all.by.team.values()));
  await call('loop in a transaction', () => database.transaction((tx) => loop(all.in(tx).values())));
  await call('toArray', () => all.values().toArray());
}

async function measureSqlite(): Promise<void> {
  const database = new Sqlite(join(directory, 'sqlite'));
  database.exec('create table users (id integer primary key, team integer, document text)');
  const insert = database.prepare('insert into users values (?, ?, ?)');
  database.transaction(() => {
    for (let id = 0; id < records; id += 1) {
      const user = userOf(id, records);
      insert.run(id, user.team, JSON.stringify(user));
    }
  })();
  database.exec('create index team on users (team)');
  for (const [row, query] of Object.entries({
    count: 'select count(*) from users',
    'index page at an offset of 70%': `select document from users order by team limit 100 offset ${offset}`,
  }))
    figures[row]!['SQLite'] = await medianMs(() => database.prepare(query).all());
  database.close();
}

async function measureEngineJobs(): Promise<void> {
  const works: Record<string, (engine: SingleNodeEngine) => unknown> = {
    'compaction of the whole log': (engine) => engine.runCompactionNow({ whole: true }),
    checkpoint: (engine) => engine.checkpoint(),
  };
  for (const [title, work] of Object.entries(works))
    await job(title, async () => {
      const engine = await SingleNodeEngine.open({ dataDir });
      await engine.put('opened', title);
      return { work: () => work(engine), store: engine };
    });
}

async function call(title: string, work: () => unknown): Promise<void> {
  const { idleMs, stallMs } = await runIdle(work);
  figures[title] = { idle: idleMs, 'longest stall': stallMs };
}

/** Its stall is that of the first call. */
async function shortCall(title: string, work: () => unknown): Promise<void> {
  await call(title, work);
  figures[title]!['idle'] = await medianMs(work);
}

async function medianMs(work: () => unknown): Promise<number> {
  const times: number[] = [];
  while (times.length < REPETITIONS) times.push(await timed(work));
  return median(times);
}

/** `prepare` is called for each of the two runs. */
async function job(
  title: string,
  prepare: (run: number) => Promise<{ work: () => unknown; store: { close(): Promise<void> } }>,
): Promise<void> {
  const idle = await prepare(0);
  await call(title, idle.work);
  await idle.store.close();
  const busy = await prepare(1);
  figures[title]!['beside turns of 20 ms'] = await runBeside(busy.work);
  await busy.store.close();
}

async function loop(items: AsyncIterable<unknown>): Promise<void> {
  let count = 0;
  for await (const _ of items) count += 1;
  if (count !== records) throw new Error(`a loop has returned ${count} of ${records} documents`);
}

async function until(isDone: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isDone())) await sleep(POLL_MS);
}
