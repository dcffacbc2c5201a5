/** Sizes and timeouts. */
import { randomBytes } from 'node:crypto';

import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { until } from '@htkv/development/real-time';
import { resultOf } from '@htkv/development/results';
import { open } from '@htkv/open';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX, VERSION_MAX } from '@htkv/postgres/internal';
import { realTime } from '@htkv/store/internal';
import pg from 'pg';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { newPlace, Observer } from './observed.ts';

/** Moves the monotonic clock of the store. */
function skewClock(): { byMs: number } {
  const [skew, { now }] = [{ byMs: 0 }, realTime];
  const spy = vi.spyOn(realTime, 'now').mockImplementation(() => now() + skew.byMs);
  onTestFinished(() => spy.mockRestore());
  return skew;
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('the largest key, value and version are stored, and a larger one fails only its own call', async () => {
    const store = await (await newPlace()).openStore();
    const [key, value] = [randomBytes(KEY_BYTES_MAX + 1), randomBytes(VALUE_BYTES_MAX + 1)];
    const large = { type: 'set', key: 'key', value: value.subarray(1) } as const;
    const results = await Promise.all(
      [
        store.put(key.subarray(1), value.subarray(1)),
        store.put(key, ''),
        store.put('key', value),
        store.submit({ type: 'set', key: 'key', value: '', version: VERSION_MAX + 1 }),
        store.commit([large, large, large, large]),
        store.delete(key),
        store.submit({ type: 'set', key: 'key', value: '', version: VERSION_MAX }),
      ].map((call) => resultOf<unknown>(call)),
    );
    const refused = ['VALIDATION_RANGE', 'VALIDATION_RANGE', 'VALIDATION_RANGE', 'STORAGE_BATCH_TOO_LARGE'];
    expect(results).toEqual(['applied', ...refused, 'removed', 'applied']);
    expect([await store.get(key), value.subarray(1).equals((await store.get(key.subarray(1)))!)]).toEqual([
      undefined,
      true,
    ]);
    const { versions } = await store.commit([{ type: 'delete', key: key.subarray(1) }]);
    expect(versions).toEqual([VERSION_MAX + 1]);
  });

  test('large documents are read in several replies, by key, in a range and through an index', async () => {
    const observer = new Observer();
    await using db = await open((await newPlace()).url, observer.options);
    const files = await db.collection('files', {
      key: ({ id }: { id: number; body: string }) => id,
      indexes: { size: ({ body }) => body.length },
    });
    const ids = [1, 2, 3, 4, 5];
    await files.putMany(ids.map((id) => ({ id, body: 'x'.repeat(1_500_000 + id) })));
    const reads = [
      () => files.getMany([0, ...ids.toReversed(), 6]).then((found) => found.toReversed()),
      () => files.values().toArray(),
      () => files.by.size.values().toArray(),
    ];
    for (const read of reads) {
      const sent = await observer.during(async () =>
        expect((await read()).flatMap((file) => file?.id ?? [])).toEqual(ids),
      );
      expect(sent.length).toBeGreaterThan(1);
    }
  });

  test('a document whose index entry is too long is refused as a whole', async () => {
    await using db = await open((await newPlace()).url);
    const pages = await db.collection('pages', {
      key: ({ id }: { id: number; url: string }) => id,
      indexes: { url: ({ url }) => url },
    });
    await expect(pages.add({ id: 1, url: 'x'.repeat(KEY_BYTES_MAX) })).rejects.toThrow(
      'index entry must be at most 2600 bytes',
    );
    expect(await pages.count()).toBe(0);
  });

  test('a commit from a machine that was suspended is applied once', async () => {
    const observer = new Observer();
    const store = await (await newPlace()).openStore(observer.options);
    skewClock().byMs = -3_600_000;
    const sent = await observer.during(() =>
      store.commit([{ type: 'set', key: 'key', value: '', ifAbsent: true }]),
    );
    expect([sent, await store.count()]).toEqual([['commit', 'check', 'commit'], 1]);
  });

  test('behind a commit that times out, each waits only for its own timeout, and none that has failed is sent later', async () => {
    const observer = new Observer();
    const place = await newPlace();
    const timeoutMs = observer.options.timeoutMs!;
    const store = await place.openStore(observer.options);
    const skew = skewClock();
    const cut = Promise.withResolvers<void>();
    observer.before = (routine) => routine === 'commit' && new Promise(() => cut.resolve());
    const first = resultOf(store.put('first', ''));
    await cut.promise;
    const early = ['a', 'b'].map((key) => resultOf(store.put(key, 'x'.repeat(600_000))));
    skew.byMs = timeoutMs / 2;
    const late = resultOf(store.put('late', ''));
    skew.byMs = 1.25 * timeoutMs;
    observer.before = undefined;
    await until(async () => {
      const ended = await place.server.query(
        `select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid() and query like $1`,
        [`%${place.schema}%`],
      );
      return ended.length > 0;
    });
    const results = await Promise.all([first, ...early, late]);
    expect(results).toEqual(['CLIENT_COMMIT_UNKNOWN', 'CLIENT_UNREACHABLE', 'CLIENT_UNREACHABLE', 'applied']);
    expect(await store.count()).toBe(1);
  });

  test('unknown parameters are refused, except harmless ones', async () => {
    const { server, url } = await newPlace();
    for (const name of ['shema', 'Schema', 'scheme', 'currentSchema', 'search_path'])
      await expect(open(`${server.url}?${name}=tenant`)).rejects.toThrow('write schema=NAME');
    await expect(open(url.replace('://', ':/'))).rejects.toThrow('invalid PostgreSQL URL');
    for (const query of [
      'sslMode=verify-full',
      'ssl_mode=require',
      'sslaccept=strict',
      'tls=true',
      'channel_binding=require',
    ])
      await expect(open(`${url}&${query}`)).rejects.toThrow('write sslmode=verify-full');
    for (const query of [
      'dbname=other',
      'hostaddr=127.0.0.1',
      'gssencmode=require',
      'target_session_attrs=standby',
    ])
      await expect(open(`${url}&${query}`)).rejects.toMatchObject({
        code: 'VALIDATION_RANGE',
        message: expect.stringContaining(query.split('=')[0]!),
      });
    await (
      await open(
        `${url}&application_name=shop&target_session_attrs=primary&pgbouncer=true&connection_limit=1`,
      )
    ).close();
    // The parameters are accepted, and the test's server has no TLS.
    await expect(open(`${url}&sslmode=verify-full&channel_binding=require`)).rejects.toMatchObject({
      code: 'POSTGRES_REFUSED',
    });
  });

  test("the application's defaults for pg do not affect the store", async () => {
    pg.defaults.binary = true;
    onTestFinished(() => void (pg.defaults.binary = false));
    await using db = await open((await newPlace()).url, new Observer().options);
    await db.put('key', 1);
    expect(await db.get('key')).toBe(1);
  });

  test('options of other locations are refused by name', async () => {
    const { url } = await newPlace();
    await expect(open(url, { backup: './backup' })).rejects.toThrow("use PostgreSQL's own backups");
    await (await open(url, { durability: 'os', historyMs: 0 })).close();
    await expect(open(url, { memoryBudget: 2 ** 24 })).rejects.toThrow('memoryBudget requires a directory');
    await expect(open(url, { token: 'x' })).rejects.toThrow("token requires a server's URL");
    await expect(open(':memory:', { connectionsMax: 1 })).rejects.toThrow(
      'connectionsMax requires a postgres:// URL',
    );
    await expect(open(url, { historyMs: -1 })).rejects.toThrow('historyMs must be between');
  });
});
