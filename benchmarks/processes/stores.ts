/** The stores of the table `processes`, set up so that several processes can open them and each read sees the latest write. */
import { join } from 'node:path';

import { valueKeyOf, type User } from '../open/documents.ts';

export interface SharedUsers {
  /** Stores each user as a value, and as a document with a unique index. */
  load(users: readonly User[]): unknown;
  put(key: string, user: User): unknown;
  get(key: string): User | undefined | Promise<User | undefined>;
  byEmail(email: string): User | undefined | Promise<User | undefined>;
  close(): unknown;
}

/** A process loads only the store that it measures. */
export const SHARED_STORES: Readonly<Record<string, (directory: string) => Promise<SharedUsers>>> = {
  async htkv(directory) {
    const database = await (await import('@htkv/open')).open(directory, { durability: 'os' });
    const users = await database.collection('users', {
      key: (user: User) => user.id,
      indexes: { email: { of: (user) => user.email, unique: true } },
    });
    return {
      async load(list) {
        await database.putMany(list.map((user) => [valueKeyOf(user.id), user]));
        await users.putMany(list);
      },
      put: (key, user) => database.put(key, user),
      get: (key) => database.get<User>(key),
      byEmail: (email) => users.by.email.get(email),
      close: () => database.close(),
    };
  },

  async lmdb(path) {
    const root = (await import('lmdb')).open({ path, overlappingSync: false, noSync: true });
    const sharedStructuresKey = Symbol.for('structures');
    const values = root.openDB<User, string>({ name: 'values', sharedStructuresKey });
    const users = root.openDB<User, number>({ name: 'users', sharedStructuresKey });
    const emails = root.openDB<number, string>({ name: 'emails' });
    return {
      load: (list) =>
        root.transactionSync(() => {
          for (const user of list) {
            values.putSync(valueKeyOf(user.id), user);
            users.putSync(user.id, user);
            emails.putSync(user.email, user.id);
          }
        }),
      put: (key, user) => values.putSync(key, user),
      // Without the reset, lmdb reads from a snapshot that lasts until the next turn of the event loop.
      get(key) {
        root.resetReadTxn();
        return values.get(key);
      },
      byEmail(email) {
        root.resetReadTxn();
        return users.get(emails.get(email)!);
      },
      close: () => root.close(),
    };
  },

  async SQLite(directory) {
    const { default: Database } = await import('better-sqlite3');
    const database = new Database(join(directory, 'data.sqlite'));
    database.exec(`
      pragma journal_mode = wal;
      pragma synchronous = normal;
      pragma cache_size = -262144;
      pragma mmap_size = ${2 ** 31};
      create table if not exists data (key text primary key, value text) without rowid;
      create table if not exists users (id integer primary key, email text unique, value text);
    `);
    const select = (sql: string): ((key: string) => User) => {
      const statement = database.prepare<[string], string>(`select value from ${sql}`).pluck();
      return (key) => JSON.parse(statement.get(key)!) as User;
    };
    const upsert = database.prepare(
      'insert into data values (?, ?) on conflict do update set value = excluded.value',
    );
    const insert = database.prepare('insert into users values (?, ?, ?)');
    const put = (key: string, user: User): unknown => upsert.run(key, JSON.stringify(user));
    return {
      load: database.transaction((list: readonly User[]) => {
        for (const user of list) {
          put(valueKeyOf(user.id), user);
          insert.run(user.id, user.email, JSON.stringify(user));
        }
      }),
      put,
      get: select('data where key = ?'),
      byEmail: select('users where email = ?'),
      close: () => database.close(),
    };
  },
};
