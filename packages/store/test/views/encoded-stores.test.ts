/** Proves that a store can have keys and values of the program: types, ranges, and what is refused. */
import { errorOf } from '@htkv/development/results';
import type { SingleNodeEngine } from '@htkv/engine';
import { encoded, json, prefixed, type KvStore } from '@htkv/store';
import { beforeEach, expect, expectTypeOf, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

interface User {
  readonly name: string;
  readonly logins: number;
}

let engine: SingleNodeEngine;

beforeEach(() => {
  engine = openEngine();
});

test('values have the type of the program', async () => {
  const users = encoded(prefixed(engine, 'user/'), { key: 'text', value: json<User>() });
  expect(await users.put('1', { name: 'Ada', logins: 1 })).toBe('applied');
  await users.putMany([['2', { name: 'Grace', logins: 0 }]]);
  const user = users.get('1');
  expectTypeOf(user).toEqualTypeOf<User | undefined>();
  expect(user).toEqual({ name: 'Ada', logins: 1 });
  expect(engine.getString('user/1')).toBe('{"name":"Ada","logins":1}');
  expect(users.getMany(['2', '3'])).toEqual([{ name: 'Grace', logins: 0 }, undefined]);
  expect(users.entries({ gt: '1' }).toArray()).toEqual([['2', { name: 'Grace', logins: 0 }]]);
  expect([...users.keys({ reverse: true })]).toEqual(['2', '1']);
  const changed = await users.update('1', ({ name, logins }) => ({ name, logins: logins + 1 }));
  expect(changed.logins).toBe(2);
  expect(users.getEntry('1')).toMatchObject({ value: changed, version: expect.any(Number) });
  expect(await users.consume('1')).toEqual(changed);
  expect([users.has('1'), users.has('2'), users.count()]).toEqual([false, true, 1]);
});

test('a key of several parts has its natural order', async () => {
  const posts = encoded(engine, { key: 'tuple', value: 'text' });
  await posts.putMany([
    [['user', 10], 'tenth'],
    [['user', 2], 'second'],
    [['user\0', 1], 'of another'],
    [['team', 3], 'third'],
  ]);
  expect(posts.values({ prefix: ['user'] }).toArray()).toEqual(['second', 'tenth']);
  expect(posts.keys({ gte: ['user', 3] }).toArray()).toEqual([
    ['user', 10],
    ['user\0', 1],
  ]);
  expect(await posts.clear({ prefix: ['user'] })).toBe(2);
  expect(await posts.delete(['team', 3])).toBe('removed');
  expect(posts.count()).toBe(1);
});

test('a transaction has them too', async () => {
  const counts = encoded(engine as KvStore, { key: 'text', value: json<number>() });
  expectTypeOf(counts.get('a')).toEqualTypeOf<number | undefined | Promise<number | undefined>>();
  const add = (key: string) =>
    counts.transaction(async (transaction) => {
      transaction.put(key, ((await transaction.get(key)) ?? 0) + 1);
      transaction.delete('other');
    });
  await Promise.all([add('a'), add('a'), add('a')]);
  expect(await counts.get('a')).toBe(3);
});

test('what an encoding cannot say is refused, with nothing written', async () => {
  const values = encoded(engine, { value: 'json' });
  const circular: unknown[] = [];
  circular.push(circular);
  for (const value of [undefined, () => 1, 5n, circular]) {
    await expect(values.put('k', value)).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
  }
  expect(engine.size).toBe(0);
  engine.putSync('k', 'secret');
  const error = errorOf(() => values.get('k'));
  expect(error).toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  expect(`${error.message}${String(error.cause)}`).not.toContain('secret');
  const misuse: readonly object[] = [{ value: 'yaml' }, { value: 5 }, { values: 'json' }, { key: null }];
  for (const options of misuse) {
    expect(errorOf(() => encoded(engine, options))).toMatchObject({ code: 'VALIDATION_TYPE' });
  }
});

test('putMany takes what that of a store takes: expiry times of entries, and a buffer that is reused', async () => {
  const numbers = encoded(engine, { value: 'json' });
  await numbers.putMany([['own', 1, { expiresAt: 9_000_000_000_000 }]]);
  expect(numbers.getEntry('own')?.expiresAt).toBe(9_000_000_000_000);
  const buffer = new Uint8Array(1);
  const entries = function* (): Generator<[Uint8Array, number]> {
    for (const byte of [1, 2]) yield [buffer.fill(byte), byte];
  };
  await numbers.putMany(entries());
  expect(numbers.getMany([Uint8Array.of(1), Uint8Array.of(2)])).toEqual([1, 2]);
  for (const wrong of [5, ['ab']] as never[]) {
    await expect(numbers.putMany(wrong)).rejects.toMatchObject({ code: 'VALIDATION_TYPE' });
  }
});

test('concurrent updates return their own values, although the encoding reuses its buffer', async () => {
  const buffer = new Uint8Array(1);
  const value = { encode: (byte: number) => buffer.fill(byte), decode: (bytes: Uint8Array) => bytes[0]! };
  const numbers = encoded(engine, { value });
  await numbers.put('n', 0);
  expect(await Promise.all([1, 2].map((by) => numbers.update('n', (sum) => sum + by)))).toEqual([1, 3]);
});

test('a store that is still being opened is refused by name', () => {
  const opening = Promise.resolve(engine) as never;
  expect(() => prefixed(opening, 'a')).toThrow('must be an open store, received a promise');
  expect(() => encoded(opening, {})).toThrow('must be an open store, received a promise');
});
