/**
 * Proves what the database does with options that are not its own, and that iterators over a prefixed view
 * read a snapshot.
 */
import { HtkvLevel } from '@htkv/adapters/level';
import { prefixed } from '@htkv/engine';
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

import { freshDirectory, smallEngine } from '../fresh-engine.ts';

const engine = smallEngine(freshDirectory());
afterAll(() => engine.close());
beforeEach(() => engine.clearSync());

function warnings(): unknown[][] {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return warn.mock.calls;
}

test('an iterator over a prefixed view does not see what is written meanwhile', async () => {
  await using db = new HtkvLevel(prefixed(engine, 'part/'));
  await db.batch(Array.from({ length: 50 }, (_, index) => ({ type: 'put', key: `a${index}`, value: 'x' })));
  for await (const [key, value] of db.iterator()) await db.put(`b${key}`, value);
  expect(engine.size).toBe(100);
});

test('what abstract-level passes by itself gives no warning', async () => {
  const given = warnings();
  await using db = new HtkvLevel(engine, { valueEncoding: 'json', createIfMissing: true });
  const sub = db.sublevel<Uint8Array>('sub', { keyEncoding: 'view' });
  await db.open({ passive: true });
  await sub.put(new Uint8Array([1]), 'a');
  await db
    .batch()
    .put('a', 'b', { sublevel: db.sublevel('other') })
    .write();
  await db.batch([{ type: 'del', key: 'absent' }], { sublevel: db.sublevel('other') } as object);
  await using snapshot = db.snapshot();
  await sub.getMany([new Uint8Array([1])], { snapshot });
  await sub.keys({ limit: 1, signal: new AbortController().signal }).all();
  await sub.values({ reverse: true }).all();
  await sub.clear({ snapshot });
  expect([engine.size, given]).toEqual([1, []]);
});

test('a hook can have an option that the database only warns of; clear refuses a prefix', async () => {
  const given = warnings();
  await using db = new HtkvLevel(engine);
  const sub = db.sublevel('sub');
  sub.hooks.prewrite.add((operation: { ttl?: number }, batch) => {
    batch.add({ type: 'put', key: 'ttl', value: String(operation.ttl) });
  });
  await sub.put('a', '1', { ttl: 5 } as object);
  expect([await sub.get('ttl'), given.length]).toEqual(['5', 1]);
  await expect(db.clear({ prefix: 'x' } as object)).rejects.toThrow(TypeError);
  expect(() => new HtkvLevel(engine, { prefix: 'x' } as object)).toThrow(TypeError);
  expect(() => new HtkvLevel(engine, { errorIfExists: true })).toThrow(TypeError);
  expect(engine.size).toBe(2);
});

test('conditions and selections that the database cannot honour are refused, and change nothing', async () => {
  await using db = new HtkvLevel(engine);
  await db.put('a', '1');
  const calls = [
    () => db.put('a', '2', { ifAbsent: true } as object),
    () => db.del('a', { ifVersion: 1 } as object),
    () => db.batch([{ type: 'del', key: 'a', ...({ ifVersion: 1 } as object) }]),
    () =>
      db
        .batch()
        .put('a', '2', { ifAbsent: true } as object)
        .write(),
    () => db.keys({ prefix: 'z' } as object).all(),
    () => db.iterator({ start: 'z' } as object).all(),
    () =>
      db
        .sublevel('opening')
        .values({ prefix: 'z' } as object)
        .all(),
    () => db.clear({ start: 'x', end: 'y' } as object),
    () => db.sublevel('sub').clear({ end: 'y' } as object),
  ];
  for (const call of calls) await expect(call(), String(call)).rejects.toThrow('does not support the option');
  expect(await db.iterator().all()).toEqual([['a', '1']]);
});
