/**
 * Proves that entries which are read together, now or at an older sequence, are those that each key has by
 * itself there: whatever their lengths, values and histories, in memory and on disk.
 */
import { compareBytes, utf8 } from '@htkv/base';
import type { EntryHead, LogStore, StoreSnapshot } from '@htkv/storage/internal';
import { MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { crc32 } from '../../src/base/crc32.ts';
import { remove, set } from '../threads/repair-scripts.ts';
import { openTrialStore } from '../trial-store.ts';

const ALL = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };

type Reader = Pick<StoreSnapshot, 'entry'>;

function described(key: Uint8Array, value: Uint8Array, head: EntryHead): string {
  const { version, timestamp, expiresAt } = head;
  return `${crc32(key)} ${value.length} ${value[0]} ${version} ${timestamp} ${expiresAt}`;
}

/** Everything that a range gives, `step` keys at a time. `reader` has the values with files of their own. */
function inBulk(store: LogStore, reader: Reader, reverse: boolean, step: number, upTo?: number): string[] {
  const found: string[] = [];
  const query = { values: true, heads: true, ...(upTo === undefined ? {} : { upTo }) };
  let range: Parameters<LogStore['collectEntries']>[0] = ALL;
  for (;;) {
    const entries = store.collectEntries(range, reverse, step, query);
    for (let index = 0; index < entries.count; index += 1) {
      const key = entries.keys[index]!;
      const head = entries.headAt(index);
      expect(entries.expiresAt(index)).toBe(head.expiresAt ?? 0);
      found.push(described(key, entries.values[index] ?? reader.entry(key)!.value, head));
    }
    const { lastKey } = entries;
    if (lastKey === undefined) return found;
    range = reverse
      ? { ...ALL, upper: lastKey, upperInclusive: false }
      : { ...ALL, lower: lastKey, lowerInclusive: false };
  }
}

function oneByOne(reader: Reader, keys: readonly Uint8Array[]): string[] {
  return keys.flatMap((key) => {
    const entry = reader.entry(key);
    return entry === undefined || entry.deleted ? [] : [described(key, entry.value, entry)];
  });
}

test.for([
  ['in memory', { memoryBudget: 2 ** 24, maxSegmentSize: 2 ** 20 }],
  ['mostly on disk', { memoryBudget: 1, maxSegmentSize: 2 ** 22 }],
] as const)('%s', ([, options]) => {
  const random = new SeededRandom('entry collector');
  const store = openTrialStore({
    fileSystem: new MemoryFileSystem(),
    indexBytesMax: 2 ** 20,
    orderedBytesMax: 2 ** 22,
    ...options,
  });
  const keys = Array.from({ length: 300 }, (_, index) => utf8(`${index} ${'k'.repeat(random.below(90))}`));
  keys.push(utf8(''), utf8('x'.repeat(65_535)), utf8('y'.repeat(40_000)));
  keys.sort(compareBytes);
  const shots: StoreSnapshot[] = [];
  for (let version = 1; version < 3_000; version += 1) {
    const key = new TextDecoder().decode(keys[random.below(keys.length)]);
    const expiry = random.chance(0.2) ? 400 + random.below(200) : undefined;
    if (random.chance(0.3)) store.apply([remove(key, version)]);
    else store.apply([set(key, version, random.chance(0.01) ? 70_000 : random.below(900), expiry)]);
    if (random.chance(0.01)) store.commit(true);
    if (version % 700 === 0) shots.push(store.snapshot(0));
  }
  const reversed = [...keys].reverse();
  for (const [order, reverse] of [[keys, false] as const, [reversed, true] as const]) {
    expect(inBulk(store, store.view, reverse, 37)).toEqual(oneByOne(store.view, order));
    for (const shot of shots) {
      const expected = oneByOne(shot, order);
      expect(expected.length).toBeGreaterThan(100);
      expect(inBulk(store, shot, reverse, 100, shot.sequence)).toEqual(expected);
    }
  }
});
