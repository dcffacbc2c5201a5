/**
 * Proves that deletes and expired keys are counted, as records become the newest and cease to be,
 * whichever thread stages them, and that it counts again from nothing.
 */
import { expect, test } from 'vitest';

import { ExpiryTimes } from '../../../src/index/expiry/expiry-times.ts';
import {
  countedRecord,
  ExpiryChanges,
  KeyCounts,
  NO_KEYS,
  type CountedRecord,
  type Search,
} from '../../../src/index/expiry/key-counts.ts';
import { ControlBlock } from '../../../src/threads/control-block.ts';
import { EXPIRY_CHANGES } from '../../../src/threads/shared-memory.ts';
import { Field, STORE_FIELDS } from '../../../src/threads/store-fields.ts';

/** Newest records by address, counted by one of several censuses over one control block. */
class Counted {
  readonly control: ControlBlock = ControlBlock.alone(STORE_FIELDS);
  readonly #changes = new Float64Array(EXPIRY_CHANGES * 2);
  readonly #newest = new Map<number, CountedRecord>();
  searches = 0;

  counts(): KeyCounts {
    return new KeyCounts(this.control, new ExpiryChanges(this.#changes), () => this.#search());
  }

  /** The record at `address` replaces the one at `previous`; each undefined for none. */
  change(counts: KeyCounts, address: number, record: CountedRecord | undefined, previous = 0): void {
    counts.stage(address, record, previous, this.#newest.get(previous));
    this.control.publish();
    this.#newest.delete(previous);
    if (record !== undefined) this.#newest.set(address, record);
  }

  newest(): Iterable<CountedRecord> {
    return this.#newest.values();
  }

  #search(): Search {
    this.searches += 1;
    const found = new ExpiryTimes();
    for (const [address, { expiresAt }] of this.#newest) {
      if (expiresAt !== undefined) found.set(address, expiresAt);
    }
    return { found, step: () => false };
  }
}

const live = countedRecord(false, undefined, undefined);
const deleted = countedRecord(true, undefined, undefined);

function until(expiresAt: number): CountedRecord {
  return countedRecord(false, expiresAt, undefined);
}

test('it counts what is not simply live', () => {
  const counted = new Counted();
  const counts = counted.counts();
  counted.change(counts, 1, deleted);
  counted.change(counts, 2, until(100));
  counted.change(counts, 3, until(200));
  counted.change(counts, 4, live);
  expect([counts.keys, counted.control.get(Field.deletedKeys)]).toEqual([4, 1]);
  expect([99, 100, 199, 200].map((now) => counts.live(now, undefined))).toEqual([3, 2, 2, 1]);
  counted.change(counts, 5, live, 1);
  counted.change(counts, 6, live, 3);
  counted.change(counts, 0, undefined, 4);
  expect([counts.keys, counted.control.get(Field.deletedKeys)]).toEqual([3, 0]);
  expect([99, 1000].map((now) => counts.live(now, undefined))).toEqual([3, 2]);
  expect(counted.control.get(Field.keysWithExpiry)).toBe(1);
  // Four keys came, one was set again after its delete, and one was removed.
  expect([counted.control.get(Field.keyChanges), counted.searches]).toEqual([6, 0]);
});

test('it counts system keys by themselves', () => {
  const counted = new Counted();
  const counts = counted.counts();
  counted.change(counts, 1, countedRecord(false, undefined, true));
  counted.change(counts, 2, countedRecord(false, 100, true));
  counted.change(counts, 3, until(200));
  counted.change(counts, 4, live);
  const both = (now: number): number[] => [counts.live(now, undefined), counts.live(now, true)];
  expect([99, 100, 200].map(both)).toEqual([
    [2, 2],
    [2, 1],
    [1, 1],
  ]);
  counted.change(counts, 5, countedRecord(true, undefined, true), 1);
  expect(both(0)).toEqual([2, 1]);
});

test('a delete has no expiry time, whatever its record says', () => {
  const counted = new Counted();
  const counts = counted.counts();
  counted.change(counts, 1, countedRecord(true, 100, undefined));
  expect(counted.control.get(Field.deletedKeys)).toBe(1);
  expect([counts.live(1000, undefined), counted.control.get(Field.keysWithExpiry)]).toEqual([0, 0]);
});

test('what was staged and not published does not count', () => {
  const counted = new Counted();
  const counts = counted.counts();
  counted.change(counts, 1, live);
  counts.stage(2, deleted, 1, live);
  counted.control.drop();
  expect([counts.keys, counts.live(0, undefined)]).toEqual([1, 1]);
});

test('expiry times that another thread has changed are taken over, and not searched for', () => {
  const counted = new Counted();
  const [one, other] = [counted.counts(), counted.counts()];
  counted.change(one, 1, until(100));
  counted.change(other, 2, until(200));
  counted.change(other, 3, until(300), 1);
  for (const counts of [one, other]) {
    expect([100, 200, 300].map((now) => counts.live(now, undefined))).toEqual([2, 1, 0]);
  }
  counted.change(other, 4, until(400), 2);
  expect([200, 300].map((now) => one.live(now, undefined))).toEqual([2, 1]);
  expect(counted.searches).toBe(0);
});

test('a thread that has missed more changes than are kept scans for them, and one that follows misses nothing', () => {
  const counted = new Counted();
  const [writer, follower, sleeper] = [counted.counts(), counted.counts(), counted.counts()];
  for (let address = 1; address <= EXPIRY_CHANGES + 1; address += 1) {
    counted.change(writer, address, until(address), address <= 10 ? 0 : address - 10);
    follower.follow();
  }
  expect(follower.live(EXPIRY_CHANGES, undefined)).toBe(1);
  expect(counted.searches).toBe(0);
  expect(sleeper.live(EXPIRY_CHANGES, undefined)).toBe(1);
  expect(sleeper.live(EXPIRY_CHANGES - 5, undefined)).toBe(6);
  expect(counted.searches).toBe(1);
});

test('a thread that attaches to a store scans for them when asked, and follows from then on', () => {
  const counted = new Counted();
  const opener = counted.counts();
  opener.restore(NO_KEYS, new ExpiryTimes());
  const joined = counted.counts();
  counted.change(opener, 1, until(100));
  expect(opener.live(100, undefined)).toBe(0);
  expect(counted.searches).toBe(0);
  expect(joined.live(100, undefined)).toBe(0);
  expect(counted.searches).toBe(1);
  counted.change(opener, 2, until(200), 1);
  expect([joined.live(100, undefined), joined.live(200, undefined)]).toEqual([1, 0]);
  expect(counted.searches).toBe(1);
});

test('where no count is known any more, it counts again', () => {
  const counted = new Counted();
  const counts = counted.counts();
  counted.change(counts, 1, deleted);
  counted.change(counts, 2, until(100));
  counted.change(counts, 3, live);
  counted.control.set(Field.keys, 17);
  counted.control.set(Field.deletedKeys, 9);
  counted.control.set(Field.keysWithExpiry, 0);
  counts.recount(counted.newest());
  expect([counts.keys, counted.control.get(Field.deletedKeys)]).toEqual([3, 1]);
  expect([99, 100].map((now) => counts.live(now, undefined))).toEqual([2, 1]);
});
