/** Writers remove history, tombstones and expired entries. The tests age the rows, instead of waiting. */
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { systemTime, until } from '@htkv/development/real-time';
import { text } from '@htkv/development/text';
import { describe, expect, test } from 'vitest';

import { newPlace, type Place } from './observed.ts';

const MINUTE = 60_000;

async function age({ sql }: Place, minutes: number): Promise<void> {
  await sql(`update htkv_groups set committed_at = committed_at - ${minutes * MINUTE}`);
}

async function rowsOf({ sql }: Place, table: string): Promise<number> {
  return Number((await sql(`select count(*) from htkv_${table}`))[0]!['count']);
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('a write removes what is old, in several steps, and nothing else', async () => {
    const place = await newPlace();
    const store = await place.openStore();
    const [old, recent] = [systemTime() - 6 * MINUTE, systemTime() - MINUTE];
    const first = await store.commit([{ type: 'set', key: 'first', value: '' }]);
    await store.commit(
      Array.from({ length: 2500 }, (_, index) => ({
        type: 'set',
        key: `old ${index}`,
        value: '',
        expiresAt: systemTime() - 61 * MINUTE,
      })),
    );
    const last = await store.commit([
      { type: 'set', key: 'recent', value: '', expiresAt: recent, version: 10 },
      // A state may still show it.
      { type: 'set', key: 'within the history', value: '', expiresAt: old },
      { type: 'delete', key: 'deleted long ago', version: 10, timestamp: old },
      { type: 'delete', key: 'deleted', version: 10, timestamp: recent },
    ]);
    await age(place, 61);
    await until(async () => {
      await store.put('new', '');
      return (await rowsOf(place, 'entries')) === 4 && (await rowsOf(place, 'tombstones')) === 1;
    });
    const oldest = async (): Promise<unknown> =>
      Number((await place.sql('select min(sequence) from htkv_groups'))[0]!['min']);
    await until(async () => (await store.put('new', ''), (await oldest()) === last.sequence));
    expect(await place.sql(`select from htkv_flushes where sequence <= ${last.sequence}`)).toEqual([]);
    const outcomes = ['recent', 'deleted', 'deleted long ago'].map((key) =>
      store.submit({ type: 'set', key, value: '', version: 5 }),
    );
    expect(await Promise.all(outcomes)).toEqual(['ignoredStale', 'ignoredStale', 'applied']);
    expect(text((await store.watch({ since: last.sequence }).next()).value?.key)).toBe('new');
    await expect(store.watch({ since: first.sequence }).next()).rejects.toMatchObject({
      code: 'ENGINE_SEQUENCE_COMPACTED',
    });
  });

  test('historyMs is remembered, so a process without the option keeps the history of one with it', async () => {
    const place = await newPlace();
    await (await place.openStore({ historyMs: 120 * MINUTE })).close();
    const store = await place.openStore();
    const { sequence } = await store.commit([{ type: 'set', key: 'first', value: '' }]);
    for (const key of ['second', 'third']) await store.put(key, '');
    const tidy = () =>
      until(
        async () => (
          await place.sql(`call htkv_tidy('${place.schema}', null)`),
          (await place.sql('select from htkv_flushes')).length === 1
        ),
      );
    await age(place, 119);
    await tidy();
    expect(text((await store.watch({ since: sequence }).next()).value?.key)).toBe('second');
    await age(place, 2);
    await until(async () => (await tidy(), (await rowsOf(place, 'groups')) === 1));
  });

  test('groups from a clock that was far ahead do not keep the history from shrinking', async () => {
    const place = await newPlace();
    const store = await place.openStore();
    for (const key of ['a', 'b', 'c']) await store.put(key, '');
    await age(place, -365 * 24 * 60);
    await until(async () => {
      await store.put('new', '');
      return (
        (await place.sql(`select from htkv_groups where committed_at > ${systemTime() + 60 * MINUTE}`))
          .length === 1
      );
    });
    expect(await store.count()).toBe(4);
  });
});
