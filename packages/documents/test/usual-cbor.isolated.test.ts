/**
 * Proves that the fast writer and reader of structured values agree with cbor-x: in bytes, values and errors. It is
 * isolated because dates leave the fast path if an earlier file has loaded the encoder under fake timers.
 */
import { isDeepStrictEqual } from 'node:util';
import { runInNewContext } from 'node:vm';

import { numberOf, RUN_SEED, scaled } from '@htkv/development/trials';
import { structured } from '@htkv/documents';
import { errorCode } from '@htkv/engine';
import fc from 'fast-check';
import { expect, test } from 'vitest';

import { readGeneral, writeGeneral } from '../src/encodings/general-cbor.ts';
import { check, noFindings } from '../src/encodings/storable.ts';
import { readUsual, UNUSUAL } from '../src/encodings/usual-cbor-reader.ts';
import { writeUsual } from '../src/encodings/usual-cbor-writer.ts';

const seed = numberOf(RUN_SEED);
const { encode, decode } = structured() as {
  encode: (value: unknown) => Uint8Array;
  decode: (bytes: Uint8Array) => unknown;
};

/** Where a head grows, or another routine takes over. */
const SIZES = [0, 1, 7, 8, 11, 12, 23, 24, 31, 32, 33, 64, 65, 85, 86, 127, 128, 255, 256];
const NUMBERS = [0, 24, 2 ** 8, 2 ** 16, 2 ** 31, 2 ** 32, 2 ** 53, 0.5, Infinity, Number.NaN]
  .flatMap((edge) => [edge - 1, edge, edge + 1])
  .flatMap((number) => [number, 0 - number]);
const LETTERS = [
  'a',
  '\0',
  '\x7f',
  '\x80',
  'é',
  '\u07ff',
  '\u0800',
  '語',
  '\ud7ff',
  '\ue000',
  '\uffff',
  '😀',
];
const TEXTS = LETTERS.flatMap((letter) => SIZES.map((size) => letter.repeat(size)));
const DATES = [
  0,
  1,
  -1,
  1_000,
  -1_000,
  1.7e12,
  1.7e12 + 1,
  2 ** 32 * 1_000 - 1_000,
  2 ** 32 * 1_000,
  8.64e15,
].map((time) => new Date(time));

const cycle: Record<string, unknown> = {};
cycle['self'] = [cycle];

/** Left to cbor-x, or refused. */
const ODDITIES: readonly unknown[] = [
  [-0, 0n, -1n, 2n ** 64n - 1n, -(2n ** 63n), 2n ** 64n, Symbol('a'), () => 1, new URL('file:///a'), cycle],
  [new Map<unknown, unknown>([[{ a: 1 }, new Map([[1, {}]])]]), new Set([1, [2]]), new Float32Array(1)],
  [
    new Date(Number.NaN),
    new Date(4_457_033_022_846_771),
    Object.create(Date.prototype),
    Object.create(Array.prototype),
  ],
  ['\ufeff', '\ud800', '\udc00\ud800', '\ufffd'].flatMap((start) =>
    [start, start + 'a'.repeat(70)].flatMap((text) => [text, { [text]: 1 }]),
  ),
  [JSON.parse('{"__proto__":1}'), { constructor: 'a' }, { constructor: 'a', [Symbol.toStringTag]: 'Blob' }],
  [
    { [Symbol.iterator]: undefined },
    { [Symbol.asyncIterator]: 1 },
    Object.assign(Object.create(null), { a: 1 }),
  ],
  [
    Object.assign([1], { constructor: 'a' }),
    Object.assign([1], { [Symbol.iterator]: () => [Symbol('a')].values() }),
  ],
  [
    runInNewContext('({ a: [new Date(1000)] })'),
    runInNewContext('new Uint8Array(2)'),
    new Proxy(new Uint8Array(1), {}),
  ],
].flat();

const usualText = fc.oneof(
  fc.string(),
  fc.string({ unit: fc.constantFrom(...LETTERS) }),
  fc.constantFrom(...TEXTS),
);
const usualLeaf = fc.oneof(
  usualText,
  fc.oneof(
    fc.constantFrom(...NUMBERS),
    fc.integer(),
    fc.double().map((number) => number + 0),
  ),
  fc.constantFrom(true, false, null, undefined, ...DATES),
  fc.date({ noInvalidDate: true, min: new Date(-2e15), max: new Date(2e15) }),
  fc.uint8Array({ maxLength: 30 }),
);
const usualValue = treesOf(usualLeaf);
const anyValue = treesOf(
  fc.oneof(
    { arbitrary: usualLeaf, weight: 3 },
    { arbitrary: fc.nat(ODDITIES.length - 1).map((index) => ODDITIES[index]), weight: 1 },
  ),
);

test('usual values take the fast path, with the bytes and results of cbor-x', () => {
  fc.assert(fc.property(usualValue, expectUsual), { seed, numRuns: scaled(1_500) });
});

test('so do values at the limits of heads, blocks and nesting', () => {
  const lists = [23, 24, 255, 256, 5_000].map((length) => Array.from({ length }, (_, index) => index));
  for (const value of [
    ...NUMBERS,
    ...TEXTS,
    ...DATES,
    ...lists,
    ...lists.map((list) => ['before', Object.fromEntries(list.map((index) => [`name ${index}`, index]))]),
    ...[65_535, 65_536].flatMap((size) => ['a'.repeat(size), 'é'.repeat(size >> 1), Buffer.alloc(size, 1)]),
    Object.assign([], { 2: 'after holes', extra: 1 }),
    Object.defineProperty({ b: 1, 2: 1, 1: 1, [Symbol('a')]: 1 }, 'hidden', { value: 1 }),
    new Proxy({ a: new Proxy([1], {}) }, {}),
    nested(256),
  ])
    expectUsual(value);
});

test('all other values get the same bytes or the same error', () => {
  for (const value of [...ODDITIES, nested(257)]) expectSameWriting([DATES, value, 1]);
  fc.assert(fc.property(anyValue, expectSameWriting), { seed, numRuns: scaled(1_000) });
});

test('every truncation gives the coded error', () => {
  const values = [
    ...fc.sample(usualValue, { seed, numRuns: scaled(40) }),
    [1n, new Map([[1, new Set([0.5])]])],
  ];
  for (const bytes of values.map(encode)) {
    // The missing bytes are still in the reader's copy.
    decode(bytes);
    for (let length = 0; length < bytes.length; length += 1)
      expect(outcome(() => decode(bytes.subarray(0, length)), errorCode)).toEqual({
        error: 'ENGINE_NOT_DECODABLE',
      });
  }
});

test('damaged bytes give the value that cbor-x reads, or the coded error', () => {
  const changes = fc.array(fc.tuple(fc.nat(), fc.nat(255), fc.nat(2)), { minLength: 1, maxLength: 2 });
  const damages = fc.array(fc.noBias(changes), { minLength: 10, maxLength: 10 });
  fc.assert(
    fc.property(usualValue, damages, (value, list) => {
      const intact = encode(value);
      for (const damage of list) {
        const bytes = [...intact];
        for (const [place, byte, removed] of damage) bytes.splice(place % bytes.length, removed, byte);
        expectSameReading(Uint8Array.from(bytes));
      }
    }),
    { seed, numRuns: scaled(400) },
  );
});

test('so does any byte in any place of a document', () => {
  const intact = encode({ é: [new Date(5), 1n], ab: new Map([['語', new Set([300])]]) });
  for (let place = 0; place < intact.length; place += 1)
    for (let byte = 0; byte < 256; byte += 1) expectSameReading(new Uint8Array(intact).with(place, byte));
});

test('valid and invalid UTF-8 is read as cbor-x reads it', () => {
  const leads = [0x7f, 0x80, 0xbf, 0xc0, 0xc1, 0xc2, 0xdf, 0xe0, 0xed, 0xef, 0xf0, 0xf1, 0xf4, 0xf5];
  const others = [0x7f, 0x80, 0x9f, 0xa0, 0xbb, 0xbf, 0xc0];
  const triples = leads.flatMap((lead) =>
    others.flatMap((second) => others.map((third) => [lead, second, third])),
  );
  for (const triple of triples)
    for (const size of [1, 2, 3, 40, 70]) {
      const text = Buffer.alloc(size, 'a');
      text.set(triple.slice(0, size));
      // The empty array after the string looks like a continuation byte.
      expectSameReading(Uint8Array.of(0x82, 0x78, size, ...text, 0x80));
    }
});

test('a string with a byte order mark is left to cbor-x, which drops the mark unless it has its native addon', () => {
  expect(readUsual(Buffer.from(`7849efbbbf${'61'.repeat(70)}`, 'hex'), 0)).toBe(UNUSUAL);
});

test.for<[string, string]>([
  ['a __proto__ property', `a169${Buffer.from('__proto__').toString('hex')}a0`],
  ['a name in Latin-1 whose UTF-8 form has the same cache slot', '82a163c3a16801a162e16801'],
  ['repeated and numeric names', 'a36161016161020103'],
  ['an encoded surrogate', '63eda080'],
  ['a count of four billion', 'd90103baffffffff00'],
  ['nested heads that each claim the rest', '999c40'.repeat(200) + '00'.repeat(40_000)],
  ['nesting without end', '81'.repeat(100_000)],
])('%s is read as cbor-x reads it', ([, hex]) => {
  expectSameReading(Buffer.from(hex, 'hex'));
});

test.for<[string, unknown, number]>([
  ['a usual value', 1, 1],
  ['a value for cbor-x', new Set(), 2],
  ['a refused value', Symbol('a'), 1],
])('a getter before %s runs no more often than in a check followed by cbor-x', ([, last, expected]) => {
  let calls = 0;
  const value = {
    get first(): number {
      calls += 1;
      return 1;
    },
    last,
  };
  outcome(() => encode(value), String);
  expect(calls).toBe(expected);
});

test('a getter can encode and decode other values', () => {
  const kinds = [{ b: new Date(1_000) }, new Set([new Date(1_000)])];
  for (const inner of kinds)
    for (const after of kinds) {
      let calls = 0;
      const value = {
        before: 'a',
        get inner(): unknown {
          calls += 1;
          return decode(encode(inner));
        },
        after,
      };
      expect([...encode(value)]).toEqual([...encode({ before: 'a', inner, after })]);
      expect(calls).toBeLessThanOrEqual(2);
    }
});

test('results survive later calls, and the transfer of an earlier result', () => {
  const transferred = encode('a').buffer as ArrayBuffer;
  structuredClone(transferred, { transfer: [transferred] });
  const values = [3, 5_000, 3, 20_000, 3].map((size, index) => ({
    bytes: new Uint8Array(size).fill(index + 1),
  }));
  const written = values.map(encode);
  const read = written.map(decode) as typeof values;
  for (const bytes of written) bytes.fill(0);
  expect(isDeepStrictEqual(read, values)).toBe(true);
  for (const { bytes } of read) expect(bytes.buffer.byteLength).toBe(bytes.length);
});

function treesOf(leaf: fc.Arbitrary<unknown>): fc.Arbitrary<unknown> {
  const name = fc
    .oneof(usualText, fc.constantFrom('toJSON', 'length', '0', '10', '-1', 'hasOwnProperty', 'a1bc', 'a2bc'))
    .filter((text) => text !== '__proto__' && text !== 'constructor');
  return fc.letrec((tie) => ({
    tree: fc.oneof(
      { maxDepth: 3 },
      leaf,
      fc.array(tie('tree'), { maxLength: 4 }),
      fc.dictionary(name, tie('tree'), { maxKeys: 4, noNullPrototype: true }),
    ),
  })).tree;
}

function nested(depth: number): unknown {
  return depth === 0 ? 1 : depth % 2 === 0 ? [nested(depth - 1)] : { a: nested(depth - 1) };
}

function expectUsual(value: unknown): void {
  const bytes = writeUsual(value, noFindings(value));
  expect(bytes !== undefined && readUsual(bytes, 0) !== UNUSUAL).toBe(true);
  expectSameWriting(value);
}

function expectSameWriting(value: unknown): void {
  const expected = outcome(() => {
    const found = noFindings(value);
    check(value, 0, found);
    return Buffer.from(writeGeneral(value, found)).toString('hex');
  }, String);
  expect(outcome(() => Buffer.from(encode(value)).toString('hex'), String)).toEqual(expected);
  if (expected.value !== undefined) expectSameReading(Buffer.from(expected.value, 'hex'));
}

function expectSameReading(bytes: Uint8Array): void {
  const actual = outcome(() => decode(bytes), errorCode);
  const expected = outcome(
    () => readGeneral(bytes, 0),
    () => 'ENGINE_NOT_DECODABLE',
  );
  // The first comparison is faster, but before Node 24 it finds two invalid dates unequal.
  if (!isDeepStrictEqual(actual, expected)) expect(actual).toStrictEqual(expected);
}

function outcome<Value>(
  call: () => Value,
  summarize: (error: unknown) => unknown,
): { value?: Value; error?: unknown } {
  try {
    return { value: call() };
  } catch (error) {
    return { error: summarize(error) };
  }
}
