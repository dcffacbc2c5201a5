/**
 * A collection beside better-sqlite3 with the same two indexes: the figures of `docs/reference/documents.md`.
 *
 * `pnpm bench:documents [ROUNDS]`, by default five rounds. The stores take turns, each round on a new one. It prints the median
 * processor time of the whole process, so background threads count and waiting does not. All stores must give the same results.
 */
import { deepEqual } from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { collection } from '@htkv/documents';
import { SingleNodeEngine } from '@htkv/engine';
import Database from 'better-sqlite3';

import { describeMachine } from './machine.ts';
import { median } from './rounds.ts';

interface User {
  readonly id: string;
  readonly email: string;
  readonly name: string;
  readonly joined: Date;
  readonly about: string;
}

/** A write survives the end of the process when its call has settled. */
interface Users {
  put(user: User): unknown;
  since(joined: Date): User[] | Promise<User[]>;
  byEmail(email: string): User | undefined | Promise<User | undefined>;
  countSince(joined: Date): number | Promise<number>;
  close(): unknown;
}

const rounds = Number(process.argv[2] ?? 5);
if (!Number.isSafeInteger(rounds) || rounds < 1) throw new RangeError('expected a number of rounds from 1');

const USERS = 20_000;
const PAGE = 20;
const CALLERS = 64;

/** Spreads consecutive numbers over all users. */
const scattered = (serial: number): number => (serial * 7_919) % USERS;
const joinedAt = (number: number): Date =>
  new Date(1_700_000_000_000 + ((number * 104_729) % USERS) * 60_000);

/** The first puts insert every user, and the others change the address of each. */
function userOf(serial: number): User {
  const number = scattered(serial);
  return {
    id: `user-${number}`,
    email: `user${serial}@example.com`,
    name: `User ${number}`,
    joined: joinedAt(number),
    about: 'Writes programs. '.repeat(7),
  };
}

const CALLS: Readonly<
  Record<string, [count: number, call: (users: Users, serial: number) => unknown, callers?: number]>
> = {
  put: [2 * USERS, (users, serial) => users.put(userOf(serial))],
  [`query of ${PAGE}`]: [5_000, (users, serial) => users.since(joinedAt(serial))],
  'get by unique term': [
    USERS,
    (users, serial) => users.byEmail(`user${USERS + scattered(serial)}@example.com`),
  ],
  [`count of ${USERS / 2}`]: [
    200,
    (users) => users.countSince(new Date(1_700_000_000_000 + (USERS / 2) * 60_000)),
  ],
  [`put, ${CALLERS} callers`]: [USERS, (users, serial) => users.put(userOf(2 * USERS + serial)), CALLERS],
};

async function openCollection(dataDir: string, isEncrypted: boolean): Promise<Users> {
  const engine = await SingleNodeEngine.open({ dataDir, durability: 'os' });
  const users = await collection(engine, 'users', {
    key: (user: User) => user.id,
    indexes: { email: { of: (user) => user.email, unique: true }, joined: (user) => user.joined },
    compression: isEncrypted,
    encryption: isEncrypted ? { masterKey: new Uint8Array(32) } : undefined,
  });
  return {
    put: (user) => users.put(user),
    since: async (gte) => (await users.by.joined.page({ gte, limit: PAGE })).items,
    byEmail: (email) => users.by.email.get(email),
    countSince: (gte) => users.by.joined.count({ gte }),
    close: () => engine.close(),
  };
}

/** Documents as JSON beside their indexed columns, with the settings of `stores/sqlite.ts`. */
function openSqlite(directory: string): Users {
  const database = new Database(join(directory, 'data.sqlite'));
  database.exec(`
    pragma locking_mode = exclusive;
    pragma journal_mode = wal;
    pragma synchronous = normal;
    pragma cache_size = 65536;
    pragma wal_autocheckpoint = 65536;
    pragma mmap_size = ${2 ** 31};
    create table users (id text primary key, email text not null unique, joined integer not null, document text not null) without rowid;
    create index users_by_joined on users (joined);
  `);
  const select = <Row>(sql: string): Database.Statement<unknown[], Row> =>
    database.prepare<unknown[], Row>(`select ${sql}`).pluck();
  const put = database.prepare(`
    insert into users values (?, ?, ?, ?)
    on conflict (id) do update set email = excluded.email, joined = excluded.joined, document = excluded.document
  `);
  const since = select<string>(`document from users where joined >= ? order by joined, id limit ${PAGE}`);
  const byEmail = select<string>('document from users where email = ?');
  const countSince = select<number>('count(*) from users where joined >= ?');
  const parse = (text: string): User => {
    const user = JSON.parse(text) as Omit<User, 'joined'> & { joined: number | Date };
    user.joined = new Date(user.joined);
    return user as User;
  };
  return {
    put(user) {
      const joined = user.joined.getTime();
      put.run(user.id, user.email, joined, JSON.stringify({ ...user, joined }));
    },
    since: (joined) => since.all(joined.getTime()).map(parse),
    byEmail: (email) => parse(byEmail.get(email)!),
    countSince: (joined) => countSince.get(joined.getTime())!,
    close: () => database.close(),
  };
}

const STORES: Readonly<Record<string, (directory: string) => Users | Promise<Users>>> = {
  'better-sqlite3': openSqlite,
  collection: (directory) => openCollection(directory, false),
  'compressed, encrypted': (directory) => openCollection(directory, true),
};

const times = new Map<string, number[]>();
const results = new Map<string, unknown>();

async function measure(store: string): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'htkv-bench-'));
  const users = await STORES[store]!(directory);
  for (const [name, [count, call, callers = 1]] of Object.entries(CALLS)) {
    let [serial, result]: [number, unknown] = [0, undefined];
    const work = async (): Promise<void> => {
      while (serial < count) result = await call(users, (serial += 1) - 1);
    };
    const before = process.cpuUsage();
    await Promise.all(Array.from({ length: callers }, work));
    const { user, system } = process.cpuUsage(before);
    times.set(`${store} ${name}`, [...(times.get(`${store} ${name}`) ?? []), (user + system) / count]);
    if (!name.startsWith('put')) deepEqual(result, results.get(name) ?? results.set(name, result).get(name));
  }
  await users.close();
  rmSync(directory, { recursive: true });
}

console.log(describeMachine(tmpdir()));
for (let round = 0; round < rounds; round += 1) for (const store of Object.keys(STORES)) await measure(store);
for (const name of Object.keys(CALLS)) {
  for (const store of Object.keys(STORES)) {
    const [time, peer] = [store, 'better-sqlite3'].map((each) => median(times.get(`${each} ${name}`)!)) as [
      number,
      number,
    ];
    console.log(
      `${name.padEnd(20)}${store.padEnd(24)}${time.toFixed(1).padStart(8)} us${(time / peer).toFixed(2).padStart(7)} x`,
    );
  }
}
