/** The process of one store in the table `further`: `program.ts STORE DIRECTORY COUNT`. It prints its {@link Figures} as JSON. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { userOf } from '../open/documents.ts';

/** For each further store, except `threads`. Only Linux has the counts. */
export interface Figures {
  readonly cpuMs: number;
  readonly mebibytes: number;
  readonly reopenedMebibytes: number;
  readonly descriptors: number | undefined;
  readonly threads: number | undefined;
}

interface SmallStore {
  put(key: string, value: object): unknown;
  close(): unknown;
}

/** The allocator reuses the memory of closed stores, which shows only after several rounds. */
const REOPENINGS = 3;
const PAUSE_MS = 100;
/** A process that uses less processor time in a pause is idle. */
const IDLE_CPU_MS = 10;

/** A process loads only the store that it measures. Each write waits for a sync. */
const STORES: Readonly<Record<string, (path: string) => Promise<SmallStore>>> = {
  htkv: async (path) => (await import('@htkv/open')).open(path),

  async lmdb(path) {
    const root = (await import('lmdb')).open({ path, overlappingSync: false });
    return { put: (key, value) => root.putSync(key, value), close: () => root.close() };
  },

  async SQLite(path) {
    const { default: Database } = await import('better-sqlite3');
    const database = new Database(path);
    database.exec(`
      pragma journal_mode = wal;
      pragma synchronous = full;
      create table if not exists data (key text primary key, value text) without rowid;
    `);
    const upsert = database.prepare('insert or replace into data values (?, ?)');
    return { put: (key, value) => upsert.run(key, JSON.stringify(value)), close: () => database.close() };
  },
};

const [store, directory, given] = process.argv.slice(2);
const count = Number(given);

const first = await written('first', 0);
const before = await usageWhenIdle();
let further = await writtenFurther(0);
const opened = await usageWhenIdle();
for (let round = 1; round <= REOPENINGS; round += 1) {
  for (const each of further) await each.close();
  further = await writtenFurther(round);
}
const reopened = await usageWhenIdle();
for (const each of [first, ...further]) await each.close();

const figures: Figures = {
  cpuMs: (opened.cpuMs - before.cpuMs) / count,
  mebibytes: (opened.mebibytes - before.mebibytes) / count,
  reopenedMebibytes: (reopened.mebibytes - before.mebibytes) / count,
  descriptors: opened.descriptors && (opened.descriptors - before.descriptors!) / count,
  threads: opened.threads,
};
console.log(JSON.stringify(figures));

async function written(name: string, round: number): Promise<SmallStore> {
  const small = await STORES[store!]!(join(directory!, name));
  await small.put('user', userOf(round, 1000));
  return small;
}

async function writtenFurther(round: number): Promise<SmallStore[]> {
  const stores: SmallStore[] = [];
  while (stores.length < count) stores.push(await written(`further-${stores.length}`, round));
  return stores;
}

/** Threads may still be starting, or compiling. */
async function usageWhenIdle(): Promise<Omit<Figures, 'reopenedMebibytes'>> {
  for (let last = -Infinity; cpuMs() - last > IDLE_CPU_MS; await sleep(PAUSE_MS)) last = cpuMs();
  const mebibytes = process.memoryUsage.rss() / 2 ** 20;
  return { cpuMs: cpuMs(), mebibytes, descriptors: entriesOf('fd'), threads: entriesOf('task') };
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

function entriesOf(name: string): number | undefined {
  return existsSync('/proc/self') ? readdirSync(`/proc/self/${name}`).length : undefined;
}
