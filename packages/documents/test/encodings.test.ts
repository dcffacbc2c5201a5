/** Proves that structured, compressed and encrypted values come back as they were or are refused, and that keys rotate. */
import { isDeepStrictEqual } from 'node:util';

import { numberOf, RUN_SEED, scaled } from '@htkv/development/trials';
import { compressed, encrypted, reencode, structured } from '@htkv/documents';
import { encoded, errorCode } from '@htkv/engine';
import fc from 'fast-check';
import { expect, test } from 'vitest';

import { trialEngine } from './trial-engine.ts';

const [OLD, NEW] = [new Uint8Array(32).fill(1), new Uint8Array(32).fill(2)];
const ENCODED_FLOAT16_ARRAY = Uint8Array.of(0xd8, 0x54, 0x42, 0, 0);
const runs = { seed: numberOf(RUN_SEED), numRuns: scaled(3_000) };

const { value: anything } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.oneof(fc.double(), fc.integer(), fc.maxSafeInteger(), fc.bigInt(), fc.bigInt(-3n, 3n), fc.boolean()),
    fc.oneof(
      fc.string({ unit: 'binary', size: 'large' }),
      fc.constantFrom(null, undefined, -0, '\ufeff'.repeat(70)),
    ),
    fc.oneof(fc.date({ noInvalidDate: true, min: new Date(-2e15), max: new Date(2e15) }), fc.uint8Array()),
    fc.uint8Array().map((bytes) => bytes.slice().buffer),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.array(tie('value'), { maxLength: 3 }).map((items) => new Set(items)),
    fc.array(fc.tuple(tie('value'), tie('value')), { maxLength: 3 }).map((pairs) => new Map(pairs)),
    fc.dictionary(
      fc
        .oneof(fc.string(), fc.constantFrom('toJSON', 'constructor', 'length', '1', 'hasOwnProperty'))
        .filter((name) => name !== '__proto__'),
      tie('value'),
      { maxKeys: 4, noNullPrototype: true },
    ),
  ),
}));

test('every structured value comes back as it was, also compressed and encrypted', () => {
  const all = encrypted(compressed(structured()), { masterKey: OLD });
  fc.assert(
    fc.property(anything, fc.boolean(), (value, isWrapped) => {
      const encoding = isWrapped ? all : structured();
      const back = encoding.decode(Uint8Array.from(encoding.encode(value) as Uint8Array));
      expect(isDeepStrictEqual(back, value)).toBe(true);
    }),
    runs,
  );
});

test('a text that begins with a byte order mark is not written at the start of a string, where a decoder may drop it', () => {
  const text = `\ufeff${'a'.repeat(100)}`;
  const value = { [text]: new Set([text, text.slice(1)]), 1: new Map([[text, [new Date(5), -0]]]) };
  const bytes = Buffer.from(structured().encode(value));
  expect([bytes.includes(' \ufeff'), bytes.includes('\x67\ufeff'), structured().decode(bytes)]).toEqual([
    true,
    false,
    value,
  ]);
});

test('any bytes decode or are refused with a code', () => {
  fc.assert(
    fc.property(
      fc.uint8Array({ maxLength: 40 }),
      fc.constantFrom(structured(), compressed('bytes')),
      (bytes, encoding) => {
        let [code, message]: [unknown, string] = ['ENGINE_NOT_DECODABLE', ''];
        try {
          encoding.decode(bytes);
        } catch (error) {
          [code, message] = [errorCode(error), String(error)];
        }
        const meetsMissingClass =
          !('Float16Array' in globalThis) && message.includes('a Float16Array, which this runtime lacks');
        expect(code).toBe(meetsMissingClass ? 'ENGINE_UNSUPPORTED' : 'ENGINE_NOT_DECODABLE');
      },
    ),
    { ...runs, examples: [[ENCODED_FLOAT16_ARRAY, structured()]] },
  );
  expect(structured().decode(structured().encode({ a: new Map() }) as Uint8Array)).toEqual({ a: new Map() });
});

const cycle: unknown[] = [];
cycle.push(cycle);

test.for<[string, unknown]>([
  ['a function', { a: () => 1 }],
  ['a symbol', [Symbol('a')]],
  ['an instance of URL', new Map([[1, new URL('file:///a')]])],
  ['an instance of Promise', { a: Promise.resolve() }],
  ['an instance of Vector', new (class Vector extends Float32Array {})(1)],
  ['an instance of DataView', new DataView(new ArrayBuffer(1))],
  ['an invalid or out-of-range Date', new Set([new Date(Number.NaN)])],
  ['out-of-range', new Date(4_457_033_022_846_771)],
  ['toWellFormed()', { a: '\ud800' }],
  ['a property', JSON.parse('{"__proto__":1}')],
  ['a circular reference', cycle],
])('%s is refused, and nothing is written', async ([what, value]) => {
  const engine = trialEngine();
  await expect(encoded(engine, { value: compressed(structured()) }).put('k', value)).rejects.toThrow(what);
  expect(engine.size).toBe(0);
});

test('long values shrink, short ones grow by a byte, and plain ones are not misread', async () => {
  const engine = trialEngine();
  const texts = encoded(engine, { key: 'text', value: compressed('text') });
  await texts.putMany([
    ['long', 'ab'.repeat(5_000)],
    ['short', 'ab'],
  ]);
  await engine.put('plain', 'ab');
  expect([engine.get('long')!.length < 100, engine.get('short')!.length]).toEqual([true, 3]);
  expect(texts.getMany(['long', 'short'])).toEqual(['ab'.repeat(5_000), 'ab']);
  expect(() => texts.get('plain')).toThrow('cannot be decompressed');
});

test('a rotation leaves no value that needs the old key, and keeps expiry times', async () => {
  const engine = trialEngine();
  const open = (masterKey: Parameters<typeof encrypted>[1]['masterKey'], context?: string) =>
    encoded(engine, { key: 'text', value: encrypted('text', { masterKey, context }) });
  await open(OLD).putMany(
    Array.from({ length: 100 }, (_, key) => [`${key}`, 'secret']),
    { ttl: 5_000 },
  );
  const { value, expiresAt } = engine.getEntry('7')!;
  expect(Buffer.from(value).includes('secret')).toBe(false);
  expect(() => open(NEW).get('7')).toThrow(expect.objectContaining({ code: 'CRYPTO_KEY_UNKNOWN' }));
  expect(() => open(OLD, 'other').get('7')).toThrow(
    expect.objectContaining({ code: 'CRYPTO_DECRYPT_FAILED' }),
  );
  expect(await reencode(open({ writing: NEW, reading: [OLD] }))).toBe(100);
  expect(open(NEW).getEntry('7')).toMatchObject({ value: 'secret', expiresAt });
  expect(open(NEW).values().toArray()).toHaveLength(100);
});

test('wrong arguments are refused at once', () => {
  expect(() => compressed(undefined as never)).toThrow(TypeError);
  expect(() => encrypted('text', { key: OLD } as never)).toThrow('key');
  expect(() => encrypted('text', { masterKey: OLD.subarray(1) })).toThrow(
    expect.objectContaining({ code: 'CRYPTO_KEY_INVALID' }),
  );
});
