/**
 * Proves that a prefixed view of a store is a store: it passes the suite, beside keys of others that it must neither show nor change,
 * and over an engine it reads synchronously.
 */
import { errorOf } from '@htkv/development/results';
import { text, textEntries, texts } from '@htkv/development/text';
import type { SingleNodeEngine } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import { prefixed, type KvStore, type SyncStore } from '@htkv/store';
import { beforeEach, describe, expect, expectTypeOf, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

/** Keys around those of the prefixed view `app/`. */
const OTHERS = ['', 'app', 'app.', 'app0', 'b', '\u{10ffff}'];

let engine: SingleNodeEngine;

beforeEach(() => {
  engine = openEngine();
  engine.putManySync(OTHERS.map((key) => [key, 'of others']));
});

/** Registers a test, after which the keys of others have to be as they were. */
function testBesideOthers(name: string, body: () => Promise<void>): void {
  test(`beside others, ${name}`, async () => {
    await body();
    expect(texts(engine.keys()).filter((key) => !key.startsWith('app/'))).toEqual(OTHERS);
    expect(engine.getMany(OTHERS).map((value) => text(value))).toEqual(OTHERS.map(() => 'of others'));
  });
}

describe('a prefixed view of an engine', () => {
  storeSuite(() => prefixed(engine, 'app/'), testBesideOthers);
});

describe('a view of a view', () => {
  storeSuite(() => prefixed(prefixed(engine, 'app/'), new Uint8Array([0, 255])), testBesideOthers);
});

describe('a prefixed view of a store whose reads are promises', () => {
  storeSuite(() => prefixed(slow(engine), 'app/'), testBesideOthers);
});

/** The engine, as a store that responds asynchronously. */
function slow(store: KvStore): KvStore {
  const later = new Set(['get', 'getEntry', 'getMany', 'has', 'hasMany', 'count']);
  return new Proxy(store, {
    get(target, name) {
      if (name === 'supports') return { ...target.supports, synchronous: false };
      const value: unknown = Reflect.get(target, name, target);
      if (typeof value !== 'function') return value;
      return (...parameters: unknown[]): unknown => {
        const result: unknown = Reflect.apply(value, target, parameters);
        return later.has(name as string) ? Promise.resolve(result) : result;
      };
    },
  });
}

test('a prefixed view of an engine has its synchronous reads', () => {
  const part = prefixed(engine, 'app/');
  expectTypeOf(part).toExtend<SyncStore>();
  engine.putSync('app/a', '1');
  engine.putSync(`app/${'long'.repeat(100)}`, '2');
  engine.putSync('app/ключ', '3');
  expect(part.getString('a')).toBe('1');
  expect(part.getString('long'.repeat(100))).toBe('2');
  expect(part.getString('ключ')).toBe('3');
  expect(part.getInto('a', new Uint8Array(1))).toBe(1);
  expect(part.size).toBe(3);
  expect(textEntries(part.getPrefix('a'))).toEqual([['a', '1']]);
  expect([...part.keys({ limit: 1 })].map((key) => text(key))).toEqual(['a']);
  expect(part.keys().count()).toBe(3);
});

test.each([{ reverse: false }, { reverse: true }])(
  'long ranges of a view continue where they were: %o',
  ({ reverse }) => {
    const names = Array.from({ length: 600 }, (_, index) => String(index).padStart(3, '0'));
    engine.putManySync(names.map((name) => [`app/${name}`, name]));
    const part = prefixed(engine, 'app/');
    const expected = reverse ? names.toReversed() : names;
    expect(texts(part.keys({ reverse }).toArray())).toEqual(expected);
    const seen: (string | undefined)[] = [];
    for (const key of part.keys({ reverse })) {
      seen.push(text(key));
      // A key that was read and not returned yet is looked up again.
      if (seen.length === 20) engine.deleteSync(`app/${expected[30]}`);
    }
    expect(seen).toEqual(expected.filter((name) => name !== expected[30]));
    // With an expiry time, records are read for the keys alone too.
    engine.putSync('app/100', 'v', { expiresAt: 1 });
    const left = expected.filter((name) => name !== '100' && name !== expected[30]);
    expect(texts(part.keys({ reverse }).toArray())).toEqual(left);
  },
);

test('a prefix of any length is one, up to that of a key', () => {
  const long = '/'.repeat(65_000);
  const part = prefixed(engine, long);
  engine.putSync(`${long}a`, '1');
  expect(part.getString('a')).toBe('1');
  expect(errorOf(() => part.get(new Uint8Array(536)))).toMatchObject({ code: 'VALIDATION_RANGE' });
  expect(errorOf(() => prefixed(engine, 5 as never))).toMatchObject({ code: 'VALIDATION_TYPE' });
  expect(prefixed(engine, '').size).toBe(engine.size);
});

test('a submitted command with digests of ranges is refused by name', async () => {
  const command = { type: 'batch', commands: [], ranges: [{ digest: '0'.repeat(16) }] } as const;
  await expect(prefixed(engine, 'app/').submit(command)).rejects.toMatchObject({
    code: 'ENGINE_UNSUPPORTED',
  });
});
