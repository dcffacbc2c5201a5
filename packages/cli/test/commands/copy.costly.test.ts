/** Proves that `copy` moves a whole store between any two places, and what it refuses. `moving.costly.test.ts` of the binary has kills and load. */
import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { run } from '@htkv/cli';
import { freshDirectory } from '@htkv/development/fresh-directory';
import { HAS_POSTGRES, sharedPostgres } from '@htkv/development/postgres-server';
import { FOLLOWER_ONLY } from '@htkv/engine/internal';
import { SingleNodeEngine, type KvStore } from '@htkv/engine';
import { StorageManager } from '@htkv/namespaces';
import { open, type Database } from '@htkv/open';
import { openPostgres } from '@htkv/postgres';
import { BACKUP_KEYS, FOR_COPY, RECEIPT_KEYS, SHARD_KEYS, TIER_KEYS } from '@htkv/store/internal';
import { TieredStore } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';
import { describe, expect, test } from 'vitest';

import { runCommand, type Completed } from '../captured-io.ts';
import { startCommand, type RunningCommand } from '../running-command.ts';
import { storeOf } from '../store-of.ts';

type Kind = 'directory' | 'postgres';

const KINDS: readonly Kind[] = HAS_POSTGRES ? ['directory', 'postgres'] : ['directory'];
const WAYS = KINDS.flatMap((from) => KINDS.map((to) => [from, to] as const));

async function newPlace(kind: Kind): Promise<string> {
  return kind === 'directory' ? join(freshDirectory(), 'data') : (await sharedPostgres()).newStoreUrl();
}

async function withDb<Result>(place: string, use: (db: Database) => Promise<Result>): Promise<Result> {
  await using db = await open(place);
  return await use(db);
}

/** Opens an unfinished target too, as a release before the mark does. */
async function openAnyway(place: string, readOnly: boolean): Promise<KvStore & AsyncDisposable> {
  const options = { readOnly, [FOR_COPY]: true };
  return place.startsWith('postgres')
    ? openPostgres(place, options)
    : SingleNodeEngine.open({ ...options, dataDir: place });
}

async function intrude(place: string): Promise<void> {
  await using store = await openAnyway(place, false);
  await store.put('key/0', 'of another program');
}

/** Every entry with all its fields, without the copy's own. It reads a directory that is locked, too. */
async function contentOf(place: string): Promise<string[]> {
  await using store = await openAnyway(place, true);
  const lines: string[] = [];
  for (const space of [store, store.system('namespaces'), store.system('mine')])
    for await (const [key, { value, version, timestamp, expiresAt }] of space.fullEntries())
      lines.push(
        [
          Buffer.from(key).toString('hex'),
          Buffer.from(value).toString('base64'),
          version,
          timestamp,
          expiresAt,
        ].join(' '),
      );
  return lines;
}

function copy(...words: string[]): Promise<Completed> {
  return runCommand(['copy', ...words]);
}

async function following(from: string, to: string): Promise<RunningCommand> {
  const command = startCommand(['copy', '--follow', '--json', from, to]);
  await command.until(() => command.stdout() === '{"state":"caught-up"}\n');
  return command;
}

function failure(code: string, text: string | RegExp): object {
  return {
    stdout: '',
    stderr: expect.stringMatching(
      new RegExp(`${typeof text === 'string' ? text : text.source}.*\\(${code}\\)\n$`),
    ) as string,
  };
}

async function fill(store: KvStore, count: number): Promise<void> {
  await store.putMany(
    Array.from({ length: count }, (_, index) => [`key/${index}`, `value ${index}`] as const),
  );
}

describe.for(WAYS)('from %s to %s', ([fromKind, toKind]) => {
  const places = (): Promise<[string, string]> => Promise.all([newPlace(fromKind), newPlace(toKind)]);

  test('everything arrives, except the records of the place, and tokens grow', async () => {
    const [from, to] = await places();
    const token = await withDb(from, async (db) => {
      await fill(db.store, 12_000);
      await db.store.putMany([
        ['', ''],
        [Uint8Array.of(0xff, 0), new Uint8Array(5 * 2 ** 20).fill(7)],
      ]);
      await db.put('session', 1, { ttl: 3_600_000 });
      await db.put('gone', 1, { ttl: 1 });
      await db.queue('mails').add('later', { delay: 3_600_000 });
      await db.store.system('mine').put('k', 'v');
      for (const { system } of [BACKUP_KEYS, RECEIPT_KEYS, TIER_KEYS])
        await db.store.system(system).put('k', 'v');
      await using storage = await StorageManager.open({ store: db.store });
      await (await storage.createNamespace('app')).set('k', 'v');
      // Far above the versions that a database's clock would give.
      await db.store.commit([{ type: 'delete', key: 'k', version: 2 ** 52 }]);
      await using lock = await db.lock('leader');
      return lock.token;
    });
    const { code, stdout, stderr } = await copy('--json', '--finish', from, to);
    expect({ code, stderr }).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('it is safe to start the application') as string,
    });
    expect(JSON.parse(stdout)).toMatchObject({ state: 'equal' });
    expect(await contentOf(to)).toEqual(await contentOf(from));
    expect(JSON.parse((await copy('--json', from, to)).stdout)).toMatchObject({ writes: 0 });
    await withDb(to, async (db) => {
      for (const { system } of [BACKUP_KEYS, RECEIPT_KEYS, TIER_KEYS])
        expect(await db.store.system(system).count()).toBe(0);
      expect(await db.queue('mails').counts()).toMatchObject({ delayed: 1 });
      await using storage = await StorageManager.open({ store: db.store });
      expect(await storage.namespace('app').exists('k')).toBe(true);
      await using lock = await db.lock('leader');
      expect(lock.token).toBeGreaterThan(token);
    });
  });

  test("the target refuses the source's positions, also once it has had as many writes", async () => {
    const [from, to] = await places();
    const write = async ({ store }: Database, count: number): Promise<number | string> => {
      for (let index = 0; index < count; index += 1) await store.put('key', '');
      return (await store.commit([])).sequence;
    };
    // The sequences of this engine begin at 0.
    if (fromKind === 'directory') await (await SingleNodeEngine.open({ dataDir: from })).close();
    const since = await withDb(from, (db) => write(db, 10));
    await copy(from, to);
    await withDb(to, async (db) => {
      await write(db, 15);
      await expect(db.watch({ since }).next()).rejects.toMatchObject({ code: 'ENGINE_SEQUENCE_COMPACTED' });
    });
  });

  test('it follows, lets the application restart, and continues after an interruption', async () => {
    const [from, to] = await places();
    await withDb(from, (db) => fill(db.store, 10));
    const command = await following(from, to);
    const isLevel = async (): Promise<boolean> =>
      (await contentOf(to)).join() === (await contentOf(from)).join();
    await withDb(from, (db) => db.store.delete('key/1'));
    await command.until(isLevel);
    await withDb(from, (db) => db.store.system('mine').put('k', 'v'));
    await command.until(isLevel);
    expect(await command.interrupt()).toBe(130);
    expect(command.stderr()).not.toContain('all keys are compared again');
    await withDb(from, (db) =>
      db.store.commit([
        { type: 'set', key: 'key/1', value: 'back' },
        { type: 'delete', key: 'key/2' },
      ]),
    );
    expect(JSON.parse((await copy('--json', from, to)).stdout)).toEqual({
      state: 'equal',
      keys: 9,
      systemKeys: 1,
      writes: 2,
    });
    expect(await isLevel()).toBe(true);
  });

  test('a target that has other data, or that an application has written to, stays as it is', async () => {
    const [[from, to], [other, used]] = await Promise.all([places(), places()]);
    for (const place of [from, other, used]) await withDb(place, (db) => fill(db.store, 3));
    expect(await copy(from, used)).toMatchObject(failure('CLI_TARGET_TAKEN', 'is not empty'));
    await withDb(used, (db) => db.store.clear());
    expect(await copy(from, used)).toMatchObject(failure('CLI_TARGET_TAKEN', 'has been written to'));
    expect(await copy('--follow', '--once', from, to)).toMatchObject({ code: 0 });
    expect(await copy(other, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'a copy of another store'));
    await intrude(to);
    const content = await contentOf(to);
    expect(await copy(from, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'written by another program'));
    expect(await contentOf(to)).toEqual(content);
  });

  test('after the switch, it tells whether writes were left behind', async () => {
    const [from, to] = await places();
    await withDb(from, (db) => db.put('a', 1));
    await copy(from, to);
    await withDb(to, (db) => db.put('b', 2));
    expect(await copy(from, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'nothing is left to copy'));
    await withDb(from, (db) => db.put('c', 3));
    expect(await copy(from, to)).toMatchObject(failure('CLI_COPY_CHANGED', 'the target lacks writes'));
  });

  test('it fails if the source is written meanwhile', async () => {
    const [from, to] = await places();
    await using db = await open(from);
    await fill(db.store, 3);
    await copy(from, to);
    // A terminal gets progress, which the command waits for.
    let messages = '';
    const stderr = {
      isTTY: true,
      write: (chunk: Uint8Array, onWritten: () => void): boolean => {
        messages += Buffer.from(chunk).toString();
        void db.store.increment('writes').then(() => onWritten());
        return true;
      },
      on: () => undefined,
      off: () => undefined,
    };
    expect(await run(['copy', from, to], { env: {}, stdin: [], stdout: stderr, stderr }, '1.2.3')).toBe(1);
    expect(messages).toContain('CLI_COPY_CHANGED');
    expect(await copy(from, to)).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/warning: .* open; before you switch/) as string,
    });
  });
});

describe.for(KINDS)('from a directory to %s', (kind) => {
  test('it repairs the target when the history is gone', async () => {
    const [from, to] = [await newPlace('directory'), await newPlace(kind)];
    await withDb(from, (db) => fill(db.store, 3000));
    expect(await copy('--follow', '--once', from, to)).toMatchObject({ code: 0 });
    {
      await using engine = await SingleNodeEngine.open({ dataDir: from, tombstoneGraceMs: 0 });
      await engine.clear({ prefix: 'key/1' });
      await engine.putMany([
        ['key/2', 'changed'],
        ['new', 'v'],
      ]);
      await engine.runCompactionNow({ whole: true });
    }
    const command = await following(from, to);
    expect(command.stderr()).toContain('all keys are compared again');
    expect(await contentOf(to)).toEqual(await contentOf(from));
    await withDb(from, (db) => db.store.put('key/1', 'back'));
    await command.until(async () => (await contentOf(to)).length === (await contentOf(from)).length);
  });

  test('--finish waits for the application to close the source', async () => {
    const [from, to] = [await newPlace('directory'), await newPlace(kind)];
    await withDb(from, async () => {
      expect(await copy('--finish', from, to)).toMatchObject({
        code: 4,
        ...failure('STORAGE_LOCKED', 'could still write'),
      });
    });
    expect(await copy('--finish', from, to)).toMatchObject({ code: 0 });
  });

  test('it continues neither from a copy of the files, nor from an earlier state', async () => {
    const [from, twin, to] = [await storeOf([['a', '1']]), await newPlace('directory'), await newPlace(kind)];
    cpSync(from, twin, { recursive: true });
    await withDb(from, (db) => db.store.put('b', '2'));
    await copy(from, to);
    expect(await copy(twin, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'a copy of another store'));
    rmSync(from, { recursive: true });
    cpSync(twin, from, { recursive: true });
    expect(await copy(from, to)).toMatchObject(failure('CLI_COPY_DIFFERS', /differs: b\nerror: /));
    expect(await contentOf(to)).toHaveLength(2);
  });
});

test('an interrupted pass continues, and is followed by another if changes were missed', async () => {
  const large = 'v'.repeat(5 * 2 ** 20);
  const from = await storeOf([
    ['a', 'old'],
    ['b', large],
    ['c', large],
    ['d', 'v'],
  ]);
  const [to, other] = [await newPlace('directory'), await newPlace('directory')];
  for (const target of [to, other]) {
    expect(await runCommand(['copy', from, target], { isInterrupted: true })).toMatchObject({ code: 130 });
    expect(await contentOf(target)).toHaveLength(2);
  }
  expect(JSON.parse((await copy('--json', from, other)).stdout)).toMatchObject({ keys: 4, writes: 2 });
  {
    await using engine = await SingleNodeEngine.open({ dataDir: from, tombstoneGraceMs: 0 });
    await engine.delete('a');
    await engine.runCompactionNow({ whole: true });
  }
  expect((await copy('--follow', '--once', from, to)).stderr).toContain('all keys are compared again');
  expect(await contentOf(to)).toEqual(await contentOf(from));
});

test('a source that cannot move whole is refused before the target exists', async () => {
  const to = await newPlace('directory');
  const changed = async (change: (engine: SingleNodeEngine) => Promise<unknown>): Promise<string> => {
    const dataDir = await storeOf([['k', 'v'.repeat(1000)]]);
    await using engine = await SingleNodeEngine.open({ dataDir });
    await change(engine);
    return dataDir;
  };
  const folder = freshDirectory();
  for (const name of ['0', '1']) cpSync(await storeOf([]), join(folder, name), { recursive: true });
  const sources = {
    'one shard': await changed((engine) => engine.system(SHARD_KEYS.system).put(SHARD_KEYS.identity, '')),
    'cluster node': await changed((engine) => engine.system(FOLLOWER_ONLY.system).put(FOLLOWER_ONLY.key, '')),
    'tier fetch': await changed(async (engine) => {
      await using store = await TieredStore.open(engine, { objects: new MemoryObjects(), intervalMs: 0 });
      await store.tier.migrate(0);
    }),
    'folder of namespaces': folder,
    'part of one': join(folder, '1'),
  };
  for (const [reason, from] of Object.entries(sources))
    expect(await copy(from, to)).toMatchObject(failure('CLI_COPY_UNSUPPORTED', reason));
  expect(existsSync(to)).toBe(false);
});

test('wrong places are refused', async () => {
  const [from, empty, to] = [await storeOf([['k', 'v']]), await storeOf([]), await newPlace('directory')];
  expect(await copy(empty, empty)).toMatchObject(failure('CLI_USAGE', 'the same store'));
  expect(await copy(from, 'http://127.0.0.1:8080')).toMatchObject(
    failure('CLI_USAGE', 'TO must be a directory'),
  );
  expect(await copy(from, join(from, 'inner'))).toMatchObject(
    failure('CLI_TARGET_TAKEN', 'inside the store'),
  );
  expect(await copy(to, from)).toMatchObject(failure('STORAGE_NOT_FOUND', ''));
  mkdirSync(to);
  writeFileSync(join(to, 'notes.txt'), '');
  expect(await copy(from, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'is not empty'));
  expect(readdirSync(to)).toEqual(['notes.txt']);
});

describe.runIf(HAS_POSTGRES)('PostgreSQL', () => {
  test('entries that are too large are named before the schema exists', async () => {
    const [from, to] = [await newPlace('directory'), await newPlace('postgres')];
    await withDb(from, async (db) => {
      const notes = await db.collection('my notes', {
        key: (note: { id: number; text: string }) => note.id,
        indexes: { text: (note) => note.text },
      });
      await notes.put({ id: 7, text: 'x'.repeat(3000) });
      await db.store.putMany([
        ['k'.repeat(2600), 'fits'],
        ['l'.repeat(2601), ''],
        ['large', new Uint8Array(2 ** 24 + 1)],
      ]);
      await db.store.system('mine').put('s'.repeat(2600), '');
    });
    const { stderr } = await copy('--quiet', from, to);
    expect(stderr.split('\n')).toEqual([
      expect.stringMatching(
        /^key of 3,0\d\d bytes \(at most 2,600\): collection "my notes", index "text", document 7$/,
      ),
      'value of 16,777,217 bytes (at most 16,777,216): large',
      `key of 2,601 bytes (at most 2,600): ${'l'.repeat(60)}...`,
      `key of 2,605 bytes (at most 2,600): ${'s'.repeat(60)}... (system key of mine)`,
      expect.stringMatching(/^error: .* 4 entries are too large .*\(CLI_COPY_UNSUPPORTED\)$/),
      '',
    ]);
    expect((await runCommand(['count', '--url', to])).stderr).toContain('STORAGE_NOT_FOUND');
  });

  test('a key that becomes too long later keeps the copy from finishing until it is deleted', async () => {
    const [from, to, key] = [await storeOf([['k', 'v']]), await newPlace('postgres'), 'l'.repeat(3000)];
    await copy(from, to);
    await withDb(from, (db) => db.store.put(key, ''));
    expect(await copy(from, to)).toMatchObject(failure('CLI_COPY_UNSUPPORTED', '1 entry is too large'));
    await withDb(from, (db) => db.store.delete(key));
    expect(await copy(from, to)).toMatchObject({ code: 0 });
  });

  test('following stops when an application writes to the target', async () => {
    const [from, to] = [await storeOf([['k', 'v']]), await newPlace('postgres')];
    const command = await following(from, to);
    await intrude(to);
    expect(await command.exit).toBe(1);
    expect(command.stderr()).toContain('written by another program');
  });

  test('the comparison finds a value that has changed in the table', async () => {
    const [from, to] = [await storeOf([['k', 'v']]), await newPlace('postgres')];
    await copy(from, to);
    const schema = new URL(to).searchParams.get('schema')!;
    await (await sharedPostgres()).query(`update "${schema}".htkv_entries set value = 'w' where value = 'v'`);
    expect(await copy(from, to)).toMatchObject(failure('CLI_COPY_DIFFERS', /differs: k\nerror: /));
  });

  test('a schema that was dropped and created again is another source', async () => {
    const [from, to] = [await newPlace('postgres'), await newPlace('directory')];
    await withDb(from, (db) => db.put('a', 1));
    await copy(from, to);
    await (
      await sharedPostgres()
    ).query(`drop schema "${new URL(from).searchParams.get('schema')!}" cascade`);
    await withDb(from, (db) => db.put('b', 1));
    expect(await copy(from, to)).toMatchObject(failure('CLI_TARGET_TAKEN', 'a copy of another store'));
  });
});
