/** A held state is read from the entries and from those that later groups have replaced. */
import { randomOf } from '@htkv/development/damage';
import { HAS_POSTGRES } from '@htkv/development/postgres-server';
import { systemTime, until } from '@htkv/development/real-time';
import { forSeeds } from '@htkv/development/trials';
import { schemaSql } from '@htkv/postgres';
import { FORMAT_STEPS, openInFormat } from '@htkv/postgres/internal';
import type { KvStore, RangeOptions, SingleInput } from '@htkv/store';
import { holdState, skipKeys } from '@htkv/store/internal';
import { describe, expect, test } from 'vitest';

import { newPlace, Observer } from './observed.ts';

const HOUR = 3_600_000;
const LOST = { code: 'ENGINE_SNAPSHOT_LOST' };
/** Several steps of `htkv_past_range`. */
const KEYS = 2_500;

const keyOf = (number: number): string => String(number).padStart(4, '0');
const textOf = (bytes: Uint8Array | undefined): string | undefined => bytes && Buffer.from(bytes).toString();

/** Takes it at once. */
async function stateOf(store: KvStore): Promise<KvStore> {
  const state = holdState(store)!;
  await state.has('any');
  return state;
}

describe.runIf(HAS_POSTGRES)('in PostgreSQL', () => {
  test('each state keeps its entries through later writes, in every kind of read', async () => {
    await forSeeds('past states', 3, async (seed) => {
      const [random, store] = [randomOf(seed), await (await newPlace()).openStore()];
      const below = (count: number): number => random.below(count);
      const model = new Map<string, string>();
      const states: [KvStore, [string, string][]][] = [];
      for (let round = 0; round < 6; round += 1) {
        const [first, count, every] = round === 0 ? [0, KEYS, 1] : [below(KEYS), below(KEYS), 1 + below(2)];
        const deletes = round > 0 && below(2) === 0;
        const commands = Array.from({ length: count / every }, (_, at): SingleInput => {
          const key = keyOf((first + at * every) % (KEYS + 200));
          if (deletes) model.delete(key);
          else model.set(key, `${round} ${key}`);
          return deletes ? { type: 'delete', key } : { type: 'set', key, value: model.get(key)! };
        });
        await store.commit(commands);
        states.push([await stateOf(store), [...model].toSorted(([one], [other]) => (one < other ? -1 : 1))]);
      }
      for (const [state, all] of states) {
        const [gte, reverse, limit] = [keyOf(below(500)), below(2) === 0, 1 + below(KEYS)];
        const range: RangeOptions = { gte, reverse };
        const within = all.filter(([key]) => key >= gte);
        if (reverse) within.reverse();
        const entries = await state.entries(range).toArray();
        expect(entries.map((entry) => entry.map(textOf)).join()).toBe(within.join());
        expect(await state.count(range)).toBe(within.length);
        const { count, last } = await skipKeys(state, { ...range, limit });
        expect([count, textOf(last)]).toEqual([Math.min(limit, within.length), within[limit - 1]?.[0]]);
        const [keys, stored] = [Array.from({ length: 300 }, () => keyOf(below(KEYS + 200))), new Map(all)];
        expect((await state.getMany(keys)).map(textOf)).toEqual(keys.map((key) => stored.get(key)));
      }
    });
  });

  test('a read that fits in one reply takes one statement, and a longer one holds no connection', async () => {
    const observer = new Observer();
    const { openStore, server, schema } = await newPlace();
    const store = await openStore(observer.options);
    await store.putMany(Array.from({ length: 1_001 }, (_, at) => [keyOf(at), '']));
    expect(await observer.during(() => store.entries({ limit: 1_000 }).toArray())).toEqual(['page']);
    const sent = await observer.during(async () => {
      for await (const key of store.keys()) {
        if (textOf(key) !== '0000') continue;
        expect(
          await server.query(
            `select from pg_stat_activity where state like 'idle in%' and query like '%${schema}%'`,
          ),
        ).toEqual([]);
      }
    });
    expect(sent).toEqual(['keys', 'state', 'past_keys', 'past_keys']);
  });

  test('replaced entries are removed with their groups, and a state that needs them is lost', async () => {
    const { openStore, sql } = await newPlace();
    const store = await openStore();
    await store.putMany([
      ['kept', 'old'],
      ['deleted', 'old'],
    ]);
    const old = await stateOf(store);
    await store.put('kept', 'new');
    await store.delete('deleted');
    await sql(`update htkv_groups set committed_at = committed_at - ${2 * HOUR}`);
    const recent = await stateOf(store);
    await store.put('kept', 'newest');
    await until(async () => {
      await store.put(String(systemTime()), '', { ifAbsent: true });
      return (await sql('select from htkv_replaced')).length === 1;
    });
    await expect(old.get('kept')).rejects.toMatchObject(LOST);
    expect(textOf(await recent.get('kept'))).toBe('new');
  });

  test('a state that is older than the history is lost, because its expired entries may be gone', async () => {
    const { openStore, sql, schema } = await newPlace();
    await (await openStore()).put('key', '');
    const count = (ageMs: number): Promise<unknown> =>
      sql(
        `select * from htkv_past_count('${schema}', '', '\\xff', null, (select max(sequence) from htkv_groups), ${systemTime() - ageMs})`,
      );
    expect(await count(HOUR / 2)).toMatchObject([{ key_count: '1' }]);
    await expect(count(2 * HOUR)).rejects.toMatchObject({ code: 'HT003' });
  });

  test('a role that writes in format 1 keeps writing during the upgrade, and its writes keep the states', async () => {
    const { server, url, schema, openStore } = await newPlace();
    const steps = FORMAT_STEPS.slice(0, 1);
    await (await openInFormat(steps, url, {})).close();
    await server.query(`create role ${schema} login; grant usage on schema ${schema} to ${schema};
      grant select, insert, update, delete on all tables in schema ${schema} to ${schema}`);
    await using old = await openInFormat(steps, Object.assign(new URL(url), { username: schema }).href, {});
    await old.put('key', 'before');
    await server.query(schemaSql(schema));
    const state = await stateOf(await openStore());
    await old.put('key', 'after');
    expect(textOf(await state.get('key'))).toBe('before');
  });
});
