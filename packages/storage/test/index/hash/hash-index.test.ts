/**
 * Proves that the index holds what a map holds, through random insertions, replacements and removals, while it grows,
 * with hashes that collide, up to the last cell it may have.
 */
import { errorCode } from '@htkv/base';
import { SeededRandom } from '@htkv/storage/testing';
import { afterEach, describe, expect, test, vi } from 'vitest';

import { HashIndex, type KeyMatcher } from '../../../src/index/hash/hash-index.ts';
import { indexMemoryIn } from './index-memory-in.ts';

/** Keys are numbers; the record at an address holds the key that `keys` says. */
class Trial implements KeyMatcher {
  readonly index: HashIndex;
  readonly keys: Map<number, number> = new Map<number, number>();
  lookup = 0;
  readonly #hashes: number;

  constructor(
    loadFactor: number,
    hashes: number,
    words = 2 ** 18 + 512,
    countKeys?: () => number,
    growsToLog2?: number,
  ) {
    const memory = indexMemoryIn(new ArrayBuffer(words * 4));
    this.index = new HashIndex(memory, loadFactor, countKeys, undefined, growsToLog2);
    this.#hashes = hashes;
  }

  matches(address: number): boolean {
    return this.keys.get(address) === this.lookup;
  }

  hash(key: number): number {
    return (Math.imul(key % this.#hashes, 0x9e3779b1) | 1) === -1
      ? 1
      : Math.imul(key % this.#hashes, 0x9e3779b1) | 1;
  }

  find(key: number): number {
    this.lookup = key;
    return this.index.find(this.hash(key), this);
  }

  insert(key: number, address: number): boolean {
    this.lookup = key;
    this.keys.set(address, key);
    return this.index.insert(this.hash(key), address, this);
  }
}

describe.for([
  ['few collisions', 0.7, 2 ** 31],
  ['many collisions', 0.7, 200],
  ['a sparse table', 0.1, 2 ** 31],
  ['a dense table', 0.9, 2 ** 31],
] as const)('with %s', ([, loadFactor, hashes]) => {
  test('it holds what a map holds', () => {
    const random = new SeededRandom(`hash index ${loadFactor} ${hashes}`);
    const trial = new Trial(loadFactor, hashes);
    const model = new Map<number, number>();
    const keys = hashes < 1000 ? 600 : 6000;
    let address = 0x8000_0000;
    for (let step = 0; step < keys * 3; step += 1) {
      const key = 1 + random.below(keys);
      const known = model.get(key) ?? 0;
      expect(trial.find(key)).toBe(known);
      address += 1;
      if (known === 0) {
        expect(trial.insert(key, address)).toBe(true);
        model.set(key, address);
      } else if (random.chance(0.2)) {
        expect(trial.index.replace(trial.hash(key), known, 0)).toBe(true);
        model.delete(key);
      } else {
        trial.keys.set(address, key);
        expect(trial.index.replace(trial.hash(key), known, address)).toBe(true);
        model.set(key, address);
      }
    }
    expect(new Set(trial.index.addresses())).toEqual(new Set(model.values()));
    for (const [key, expected] of model) expect(trial.find(key)).toBe(expected);
  });
});

test('a key that is there is not added again, and one that is not there is not replaced', () => {
  const trial = new Trial(0.7, 10);
  expect(trial.insert(3, 100)).toBe(true);
  trial.keys.set(200, 3);
  trial.lookup = 3;
  expect(trial.index.insert(trial.hash(3), 200, trial)).toBe(false);
  expect(trial.index.replace(trial.hash(3), 999, 300)).toBe(false);
  expect(trial.find(3)).toBe(100);
  expect(trial.find(13)).toBe(0);
});

test('addresses of all 32 bits are kept as they are', () => {
  const trial = new Trial(0.7, 2 ** 31);
  for (const [index, address] of [1, 0x7fffffff, 0x80000000, 0xfffffffe].entries()) {
    trial.insert(index + 1, address);
    expect(trial.find(index + 1)).toBe(address);
  }
});

test.for([0.1, 0.7, 0.9])(
  'keys that come and go take no more memory, at a load factor of %d',
  (loadFactor) => {
    const random = new SeededRandom(`come and go ${loadFactor}`);
    const model = new Map<number, number>();
    const trial = new Trial(loadFactor, 2 ** 31, 2 ** 14 + 512, () => model.size);
    let key = 0;
    const add = (): void => {
      key += 1;
      model.set(key, key);
      if (!trial.insert(key, key)) throw new Error(`key ${key} was there`);
    };
    const drop = (gone: number): void => {
      if (!trial.index.replace(trial.hash(gone), gone, 0)) throw new Error(`key ${gone} was not there`);
      model.delete(gone);
      trial.keys.delete(gone);
    };
    for (let round = 0; round < 9; round += 1) {
      while (trial.index.hasRoomFor(1)) add();
      expect(model.size).toBe(Math.ceil(2 ** 12 * loadFactor) - 1);
      // From time to time so few are left that a smaller table is enough.
      const left = round % 3 === 0 ? 5 : random.below(model.size);
      for (const known of model.keys()) if (model.size > left) drop(known);
      for (let times = 0; times < 5000; times += 1) {
        add();
        drop(random.chance(0.5) ? key : model.keys().next().value!);
      }
      expect(new Set(trial.index.addresses())).toEqual(new Set(model.values()));
      expect([...model.keys()].map((known) => trial.find(known))).toEqual([...model.values()]);
    }
    expect(trial.index.bytes).toBe((2 ** 14 + 512) * 4);
  },
);

test('it reports in time that it is full, and never exceeds its limit', () => {
  const words = 2 ** 14;
  const trial = new Trial(0.7, 2 ** 31, words);
  let key = 0;
  while (trial.index.hasRoomFor(1)) {
    key += 1;
    trial.insert(key, key);
  }
  expect(key).toBeGreaterThan(1000);
  expect(trial.index.bytes).toBeLessThanOrEqual(words * 4);
  for (let known = 1; known <= key; known += 1) expect(trial.find(known)).toBe(known);
});

test('inserting without checking for space is refused, with everything still there', () => {
  const trial = new Trial(0.7, 2 ** 31, 2 ** 14);
  let key = 0;
  let failure: unknown;
  while (failure === undefined) {
    key += 1;
    try {
      trial.insert(key, key);
    } catch (error) {
      failure = error;
    }
  }
  expect(errorCode(failure)).toBe('STORAGE_FULL');
  for (let known = 1; known < key; known += 1) expect(trial.find(known)).toBe(known);
});

describe('an index that one thread has', () => {
  const SMALLEST = 2 ** 12 + 512;

  afterEach(() => void vi.unstubAllGlobals());

  function fill(trial: Trial, from: number, to: number): void {
    for (let key = from; key < to; key += 1) trial.insert(key, key);
  }

  function expectKeys(trial: Trial, count: number): void {
    for (let key = 1; key < count; key += 1) if (trial.find(key) !== key) throw new Error(`no key ${key}`);
    expect([...trial.index.addresses()]).toHaveLength(count - 1);
  }

  test('begins small, and has memory for the keys that it holds', () => {
    const trial = new Trial(0.7, 2 ** 31, SMALLEST, undefined, 17);
    for (let key = 1; key < 50_000; key += 1) {
      expect(trial.index.hasRoomFor(1)).toBe(true);
      trial.insert(key, key);
    }
    expectKeys(trial, 50_000);
    expect(trial.index.bytes).toBeLessThan(50_000 * 33);
  });

  test('has memory for a batch before it begins, also while it is rebuilt', () => {
    const trial = new Trial(0.7, 2 ** 31, SMALLEST, undefined, 17);
    fill(trial, 1, 730);
    for (const [from, to] of [
      [730, 40_000],
      [40_000, 80_000],
    ] as const) {
      expect(trial.index.hasRoomFor(to - from)).toBe(true);
      // From here on there is no more.
      vi.stubGlobal('Int32Array', undefined);
      fill(trial, from, to);
      vi.unstubAllGlobals();
    }
    expectKeys(trial, 80_000);
  });

  test('reports in time that the system gives no more memory', () => {
    const trial = new Trial(0.7, 2 ** 31, SMALLEST, undefined, 17);
    vi.stubGlobal('Int32Array', function refuse() {
      throw new RangeError('Array buffer allocation failed');
    });
    let key = 1;
    for (; trial.index.hasRoomFor(1); key += 1) trial.insert(key, key);
    vi.unstubAllGlobals();
    expect(key).toBe(Math.ceil(2 ** 10 * 0.7));
    expectKeys(trial, key);
    expect(trial.index.hasRoomFor(1)).toBe(true);
  });

  test.for([0, 10, 60])('keeps working when it is shared, %i insertions into a rebuild', (insertions) => {
    const trial = new Trial(0.7, 2 ** 31, SMALLEST, undefined, 17);
    const begin = Math.ceil(2 ** 14 * 0.7);
    fill(trial, 1, begin + insertions);
    const buffers = trial.index.share((bytes) => new SharedArrayBuffer(bytes), 2 ** 20);
    expect([buffers.first.byteLength, buffers.second.byteLength]).toEqual([2 ** 19, 2 ** 19]);
    let key = begin + insertions;
    for (; trial.index.hasRoomFor(1); key += 1) trial.insert(key, key);
    expect(key).toBeGreaterThan(2 ** 16 * 0.69);
    expectKeys(trial, key);
  });

  test('does not share memory that the system refuses', () => {
    const trial = new Trial(0.7, 2 ** 31, SMALLEST, undefined, 17);
    fill(trial, 1, 10_000);
    const refuse = (): never => {
      throw new RangeError('Array buffer allocation failed');
    };
    expect(() => trial.index.share(refuse, 2 ** 20)).toThrow(
      expect.objectContaining({ code: 'STORAGE_NO_MEMORY' }),
    );
    fill(trial, 10_000, 20_000);
    expectKeys(trial, 20_000);
  });
});
