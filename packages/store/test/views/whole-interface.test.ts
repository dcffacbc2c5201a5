/** Proves the typed calls beyond reads and single writes: bounds, commits, watches, snapshots, and transactions over several stores. */
import { DistantStore } from '@htkv/engine/testing';
import { encoded, json, prefixed, tuple, type KvStore } from '@htkv/store';
import { describe, expect, expectTypeOf, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

const eventsIn = (store: KvStore) =>
  encoded(prefixed(store, 'event/'), {
    key: tuple<[day: string, isOpen: boolean]>(),
    value: json<{ count: number }>(),
  });

describe.for(['an engine', 'a store that responds later'])('over %s', (kind) => {
  const open = (): KvStore => {
    const engine = openEngine({ durability: 'memory' });
    return kind === 'an engine' ? engine : new DistantStore(engine);
  };

  test('`through` and `startsWith` reach every key that begins so', async () => {
    const events = eventsIn(open());
    await events.putMany([
      [['mon', true], { count: 1 }],
      [['monday', false], { count: 2 }],
      [['tue', false], { count: 3 }],
    ]);
    const ranges = [
      { lte: ['mon'] },
      { through: ['mon'] },
      { prefix: ['mon'] },
      { startsWith: ['mon'] },
    ] as const;
    expect(await Promise.all(ranges.map(async (range) => events.count(range)))).toEqual([0, 1, 1, 2]);
    expectTypeOf(await events.keys().toArray()).toEqualTypeOf<[day: string, isOpen: boolean][]>();
    expect(() => events.keys({ lt: ['a'], through: ['a'] })).toThrow('cannot be used with');
  });

  test('concurrent updates insert once, and never see what another has made of `initial`', async () => {
    const events = eventsIn(open());
    const initial = { count: 0 };
    const add = (event: { count: number }) => Object.assign(event, { count: event.count + 1 });
    await Promise.all(Array.from({ length: 20 }, () => events.update(['mon', true], add, { initial })));
    expect([await events.get(['mon', true]), initial]).toEqual([{ count: 20 }, { count: 0 }]);
  });

  test('a commit has typed conditions, and returns versions', async () => {
    const events = eventsIn(open());
    const set = { type: 'set', key: ['mon', true], value: { count: 1 } } as const;
    const conditions = [{ key: set.key, version: undefined }];
    const [first, second] = [
      await events.commit([set], { conditions }),
      await events.commit([set], { conditions }),
    ];
    expect([first.applied, second.applied]).toEqual([true, false]);
    expect(await events.fullEntries().toArray()).toMatchObject([
      [set.key, { value: set.value, version: first.versions[0] }],
    ]);
    await expect(events.commit([{ ...set, ttl: 5 } as never])).rejects.toThrow('ttl');
  });

  test('one transaction spans several stores, and no others', async () => {
    const store = open();
    const [events, names] = [
      eventsIn(store),
      encoded(prefixed(store, 'name/'), { key: 'text', value: 'text' }),
    ];
    await events.put(['mon', true], { count: 1 });
    await names.transaction(async (tx) => {
      events.in(tx).put(['tue', true], { count: 2 });
      for await (const [[day], { count }] of events.in(tx).entries({ reverse: true }))
        tx.put(day, `${count}`);
    });
    expect(await names.entries().toArray()).toEqual([
      ['mon', '1'],
      ['tue', '2'],
    ]);
    await expect(open().transaction((tx) => events.in(tx))).rejects.toThrow('a different store');
    expect(() => events.in(store as never)).toThrow('a transaction');
  });
});

test('a snapshot and a watch have the keys and values of the program', async () => {
  const engine = openEngine({ durability: 'memory' });
  const events = eventsIn(engine);
  const changes = events.watch({ startsWith: ['m'] });
  await events.putMany([
    [['mon', true], { count: 1 }],
    [['tue', true], { count: 2 }],
  ]);
  using snapshot = events.snapshot();
  await events.delete(['mon', true]);
  await events.store.put('\x40m', 'no tuple');
  expect([snapshot.get(['mon', true]), snapshot.count(), events.has(['mon', true])]).toEqual([
    { count: 1 },
    2,
    false,
  ]);
  await engine.flush();
  expect([(await changes.next()).value, (await changes.next()).value]).toMatchObject([
    { type: 'set', key: ['mon', true], value: { count: 1 } },
    { type: 'delete', key: ['mon', true] },
  ]);
  await expect(changes.next()).rejects.toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  expect((await changes.next()).done).toBe(true);
  expect(() => eventsIn(new DistantStore(engine)).snapshot()).toThrow('snapshots');
});
