/**
 * Proves for every encoding and every writing call, with values of all kinds from a seed, that what is written comes
 * back, or the write is a `TypeError` and nothing has changed; and that no call deletes what it cannot decode.
 */
import { deepStrictEqual } from 'node:assert';
import { runInNewContext } from 'node:vm';

import { errorOf } from '@htkv/development/results';
import { numberOf, RUN_SEED, scaled } from '@htkv/development/trials';
import type { SingleNodeEngine } from '@htkv/engine';
import { DistantStore } from '@htkv/engine/testing';
import { encoded, type EncodedStore, type Encoding, type KvStore } from '@htkv/store';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

type AnyStore = EncodedStore<KvStore, unknown, unknown, unknown, unknown>;

let engine: SingleNodeEngine;

beforeEach(() => {
  engine = openEngine({ durability: 'memory' });
});

afterEach(() => engine.closeSync());

function storeWith(key: string, value: string | Encoding<unknown>, below: KvStore = engine): AnyStore {
  return encoded(below, { key, value } as never);
}

class Secret {
  readonly #cents = 5;

  get cents(): number {
    return this.#cents;
  }
}

const leaf = fc.oneof(
  { weight: 4, arbitrary: fc.string({ unit: 'binary', maxLength: 5 }) },
  { weight: 4, arbitrary: fc.double() },
  fc.constantFrom(null, true, 0, -0, Number.NaN, Infinity, '\ud83d', 'a\udc00'),
  fc.bigInt(),
  fc.uint8Array({ maxLength: 3 }),
  fc.constantFrom<unknown>(
    Promise.resolve(1),
    new Map([[1, 2]]),
    new Set([1]),
    /a/,
    new Error('e'),
    new Secret(),
  ),
  fc.constantFrom<unknown>(
    new ArrayBuffer(1),
    new Float32Array(1),
    new WeakMap(),
    Object(1),
    Symbol('s'),
    () => 1,
  ),
  fc.constantFrom<unknown>({ [Symbol('s')]: 1 }, 'a'.match(/a/), [undefined], Array.from({ length: 2 })),
  fc.constantFrom<unknown>(new Date(Number.NaN), [1].values()),
);
const { anything } = fc.letrec((tie) => ({
  anything: fc.oneof(
    { maxDepth: 3 },
    leaf,
    fc.array(tie('anything'), { maxLength: 3 }),
    fc.dictionary(fc.constantFrom('a', 'b', '__proto__', 'then', 'toJSON'), leaf, {
      noNullPrototype: true,
      maxKeys: 2,
    }),
    fc.record({ inner: tie('anything') }, { noNullPrototype: true }),
  ),
}));

const WRITES: Readonly<Record<string, (store: AnyStore, value: unknown) => Promise<unknown>>> = {
  put: (store, value) => store.put('key', value),
  putMany: (store, value) => store.putMany([['key', value]]),
  update: (store, value) => store.update('key', () => value),
  transaction: (store, value) => store.transaction((transaction) => transaction.put('key', value)),
};
const FIRST_VALUES = { bytes: Uint8Array.of(1), text: 'first', json: 'first', tuple: ['first'] };
const runs = { numRuns: scaled(4000), seed: numberOf(RUN_SEED) };

/** What the manual says comes back: text as bytes, one zero in tuples, and the result of `toJSON`. */
function expected(encoding: string, value: unknown): unknown {
  if (encoding === 'bytes' && typeof value === 'string') return new TextEncoder().encode(value);
  return encoding === 'tuple' ? (value as unknown[]).map((part) => (part === 0 ? 0 : part)) : value;
}

function hasToJson(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return typeof (value as { toJSON?: unknown }).toJSON === 'function'
    ? !(value instanceof Date)
    : Object.values(value).some(hasToJson);
}

test.for(Object.entries(FIRST_VALUES))('a value comes back, or is refused: %s', async ([encoding, first]) => {
  const store = storeWith('text', encoding);
  const outcomes = new Set<boolean>();
  let skipped = 0;
  await fc.assert(
    fc.asyncProperty(anything, fc.constantFrom(...Object.values(WRITES)), async (value, write) => {
      skipped += Number(hasToJson(value));
      fc.pre(!hasToJson(value));
      await store.put('key', first);
      const error: unknown = await write(store, value).then(
        () => undefined,
        (thrown: unknown) => thrown,
      );
      outcomes.add(error === undefined);
      if (error !== undefined) expect(error).toBeInstanceOf(TypeError);
      deepStrictEqual(await store.get('key'), error === undefined ? expected(encoding, value) : first);
    }),
    runs,
  );
  expect(outcomes.size).toBe(2);
  expect(skipped, 'skipped values').toBeLessThan(runs.numRuns / 4);
});

test.for(['text', 'tuple'])('a key comes back, or is refused: %s', async (encoding) => {
  const store = storeWith(encoding, 'text');
  await fc.assert(
    fc.asyncProperty(anything, async (key) => {
      const error: unknown = await store.put(key, '').then(
        () => undefined,
        (thrown: unknown) => thrown,
      );
      if (error !== undefined) expect(error).toBeInstanceOf(TypeError);
      deepStrictEqual(await store.keys().toArray(), error === undefined ? [expected(encoding, key)] : []);
      await store.clear();
    }),
    runs,
  );
});

test.for([
  [{ prices: new Map() }, 'an instance of Map at prices'],
  [{ lines: [{ 'unit price': Number.NaN }] }, 'NaN at lines[0]["unit price"]'],
  [{ photo: Buffer.from('a') }, 'bytes at photo'],
  [{ user: { total: 1n } }, 'a bigint at user.total'],
  [{ user: Promise.resolve() }, 'a promise at user'],
  [{ price: { toJSON: () => Number.NaN } }, 'NaN at price'],
] as const)('the error names the member, as key and as value: %$', async ([given, named]) => {
  const store = storeWith('json', 'json');
  await expect(store.put('key', given)).rejects.toThrow(named);
  await expect(store.put(given, 'value')).rejects.toThrow(named);
});

test('what JSON is known to convert stays as it is', async () => {
  const store = storeWith('json', 'json');
  class User {
    name = 'Ada';
  }
  const foreign: unknown = runInNewContext('({ empty: {}, list: [1] })');
  await store.put(-0, {
    at: new Date(0),
    gone: undefined,
    url: new URL('file:///a'),
    user: new User(),
    foreign,
  });
  const stored = { at: '1970-01-01T00:00:00.000Z', url: 'file:///a', user: { name: 'Ada' } };
  expect(await store.get(0)).toStrictEqual({ ...stored, foreign: { empty: {}, list: [1] } });
});

test("an encoding of the program's own never gets a promise, and cannot store half a character", async () => {
  const own = { encode: String, decode: (bytes: Uint8Array) => new TextDecoder().decode(bytes) };
  const store = storeWith('text', own);
  await store.put('key', 'first');
  await expect(store.update('key', async () => 'second')).rejects.toThrow('is a promise');
  await expect(store.put('key', '\ud83d')).rejects.toThrow('well-formed');
  expect(await store.get('key')).toBe('first');
});

test.for([false, true])(
  'consume leaves what it cannot decode, and serves one caller; distant: %s',
  async (isDistant) => {
    const store = storeWith('text', 'json', isDistant ? new DistantStore(engine) : engine);
    await engine.putMany([
      ['bad', 'plain text'],
      ['good', '1'],
    ]);
    await expect(store.consume('bad')).rejects.toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
    const got = await Promise.all([1, 2, 3].map(() => store.consume('good')));
    expect([got.filter((value) => value === 1).length, engine.has('bad'), engine.has('good')]).toEqual([
      1,
      true,
      false,
    ]);
  },
);

test('a range says at which key it met what it cannot decode, but not to a log', () => {
  engine.putManySync([
    ['a', '1'],
    ['private', 'plain text'],
  ]);
  const store = encoded(engine, { key: 'text', value: 'json' });
  for (const range of [store.entries(), store.values()]) {
    const error = errorOf(() => range.toArray());
    expect((error as { key?: Uint8Array }).key).toEqual(new TextEncoder().encode('private'));
    expect(Object.keys(error)).not.toContain('key');
  }
});

test("the prefix of 'json' keys is text", async () => {
  const store = encoded(engine, { key: 'json', value: 'text' });
  await store.putMany([
    ['user:1', ''],
    ['users', ''],
    [['user:2'], ''],
  ]);
  expect(store.keys({ prefix: 'user:' }).toArray()).toEqual(['user:1']);
  expect(() => store.keys({ prefix: ['user:2'] })).toThrow(TypeError);
});

test.for([
  ['text', Buffer.from('Müller', 'latin1')],
  ['json', Buffer.from('"Müller"', 'latin1')],
  ['json', Buffer.from('{"id":12345678901234567891}')],
] as const)('update and consume leave a value that reading would round: %s %$', async ([encoding, bytes]) => {
  const store = storeWith('text', encoding);
  await engine.put('key', bytes);
  await expect(store.update('key', (value) => value)).rejects.toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  await expect(store.consume('key')).rejects.toMatchObject({ code: 'ENGINE_NOT_DECODABLE' });
  expect(engine.get('key')).toEqual(Uint8Array.from(bytes));
  const exact = encoding === 'text' ? '\ufffd' : [2 ** 64, 1 / 3, '12345678901234567891'];
  await store.put('key', exact);
  expect(await store.consume('key')).toEqual(exact);
});
