/** Proves that the bytes of tuples have the order of the tuples, lead back to them, and begin with those of shorter ones. */
import { errorOf, resultOfSync } from '@htkv/development/results';
import { scaled } from '@htkv/development/trials';
import { encodings, type KeyPart } from '@htkv/store';
import { endOfParts, lendJoined, lendTuple, partOrTupleAt, tupleAt } from '@htkv/store/internal';
import fc from 'fast-check';
import { expect, test } from 'vitest';

type Tuple = readonly KeyPart[];

const bytesOf = (tuple: Tuple): Uint8Array => encodings.tuple.encode(tuple) as Uint8Array;

const text = fc.string({
  unit: fc.constantFrom('\0', '\u0001', '\u0002', 'a', 'b', 'é', '\uffff', '\u{10000}'),
});
const part: fc.Arbitrary<KeyPart> = fc.oneof(
  text,
  fc.constantFrom(null, false, true),
  fc.double({ noNaN: true }),
  fc.integer({ min: -3, max: 3 }),
  fc.bigInt(),
  fc.bigInt({ min: -300n, max: 300n }),
  fc.date({ noInvalidDate: true }),
  fc.uint8Array({ max: 3, maxLength: 5 }),
);
const tuple = fc.array(part, { maxLength: 4 });

/** The order that the documentation promises. */
function compare(left: Tuple, right: Tuple): number {
  for (const [index, one] of left.entries()) {
    const other = right[index];
    if (other === undefined) return 1;
    const order = rankOf(one) - rankOf(other) || compareParts(one, other);
    if (order !== 0) return order;
  }
  return left.length - right.length;
}

function rankOf(value: KeyPart): number {
  const ranks = ['null', 'boolean', 'number', 'bigint', 'date', 'string', 'bytes'];
  const objectKind = value instanceof Date ? 'date' : 'bytes';
  if (value === null) return 0;
  return ranks.indexOf(typeof value === 'object' ? objectKind : typeof value);
}

function compareParts(left: KeyPart, right: KeyPart): number {
  if (typeof left === 'string') return Buffer.compare(Buffer.from(left), Buffer.from(right as string));
  if (left instanceof Uint8Array) return Buffer.compare(left, right as Uint8Array);
  if (left === null || right === null) return 0;
  if (left < right) return -1;
  return left > right ? 1 : 0;
}

test('a tuple is read as it was written', () => {
  fc.assert(
    fc.property(tuple, (given) => {
      const once = given.map((each) => (each === 0 ? 0 : each));
      expect(encodings.tuple.decode(bytesOf(given))).toEqual(once);
    }),
  );
});

test('bytes are in the order of the tuples', () => {
  fc.assert(
    fc.property(tuple, tuple, (left, right) => {
      expect(Math.sign(Buffer.compare(bytesOf(left), bytesOf(right)))).toBe(Math.sign(compare(left, right)));
    }),
    { numRuns: scaled(1_000) },
  );
});

test('bytes begin with those of another tuple only if the tuple does', () => {
  fc.assert(
    fc.property(tuple, tuple, (left, right) => {
      const [short, long] = [bytesOf(left), bytesOf(right)];
      const begins = Buffer.compare(short, long.subarray(0, short.length)) === 0;
      expect(begins).toBe(compare(left, right.slice(0, left.length)) === 0);
    }),
  );
});

test('numbers count, and extremes are in order', () => {
  const ordered = [-Infinity, -1e300, -10, -2, -0.5, 0, 5e-324, 2, 10, 2 ** 53, Infinity].map((each) => [
    each,
  ]);
  const shuffled = ordered
    .toReversed()
    .toSorted((left, right) => Buffer.compare(bytesOf(left), bytesOf(right)));
  expect(shuffled).toEqual(ordered);
});

test('what is no tuple is refused', () => {
  const untyped: readonly unknown[] = [
    'user',
    [undefined],
    [{}],
    [['user']],
    [Number.NaN],
    [new Date(Number.NaN)],
    ['\ud83d'],
  ];
  for (const given of untyped) {
    expect(errorOf(() => encodings.tuple.encode(given as Tuple))).toMatchObject({ code: 'VALIDATION_TYPE' });
  }
  expect(errorOf(() => encodings.tuple.encode([2n ** 1_016n]))).toMatchObject({ code: 'VALIDATION_RANGE' });
});

test('any bytes are a tuple, or no tuple by name', () => {
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 20 }), (bytes) => {
      const result = resultOfSync(() => encodings.tuple.decode(bytes));
      if (result !== 'ENGINE_NOT_DECODABLE') expect(result).toBeInstanceOf(Array);
    }),
    { numRuns: scaled(2_000) },
  );
});

test('a tuple between other bytes is written, measured and read like one alone', () => {
  // Some prefixes outgrow the memory that is reused.
  const around = fc.oneof(fc.uint8Array({ maxLength: 8 }), fc.uint8Array({ minLength: 240, maxLength: 260 }));
  fc.assert(
    fc.property(around, tuple, around, (prefix, parts, rest) => {
      const own = bytesOf(parts);
      const whole = Uint8Array.from([...prefix, ...own, 0, ...rest]);
      const [start, end] = [prefix.length, prefix.length + own.length];
      expect(lendTuple(prefix, parts, true)).toEqual(whole.slice(0, end + 1));
      expect(lendJoined(prefix, whole, start, end)).toEqual(whole.slice(0, end));
      expect(endOfParts(whole, start, whole.length)).toBe(end);
      const decoded = encodings.tuple.decode(own);
      expect(tupleAt(whole, start, end)).toEqual(decoded);
      expect(partOrTupleAt(whole, start, end)).toEqual(decoded.length === 1 ? decoded[0] : decoded);
    }),
    { numRuns: scaled(500) },
  );
});
