/**
 * Proves that the ordered index knows every key however it came and went: before the first range query and
 * after it, from other threads, from pages that left memory, beside writes that were rolled back and records
 * that were moved; that a store without ranges does not pay for it; and that a store without one reports
 * that.
 */
import { errorCode, utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { describe, expect, test } from 'vitest';

import { SharedStoreTemplate } from '../../threads/shared-store.ts';
import { openTrialStore } from '../../trial-store.ts';

const EVERYTHING = { lower: undefined, lowerInclusive: true, upper: undefined, upperInclusive: true };
const ROOMY = { maxSegmentSize: 2 ** 22, indexBytesMax: 2 ** 20, orderedBytesMax: 2 ** 20 };

function set(name: string, bytes = 10): RecordWrite {
  return { type: 'set', key: utf8(name), value: new Uint8Array(bytes).fill(1), version: 1, timestamp: 0 };
}

function text(keys: readonly Uint8Array[]): string[] {
  return keys.map((key) => new TextDecoder().decode(key));
}

function listed(store: LogStore): string[] {
  return text(store.collectKeys(EVERYTHING, false, 100_000));
}

/** Keys and values by way of batches of a few, so that each ends somewhere in the middle. */
function entries(store: LogStore, reverse: boolean): Map<string, number> {
  const found = new Map<string, number>();
  let range: typeof EVERYTHING | object = EVERYTHING;
  for (;;) {
    const batch = store.collectEntries(range as typeof EVERYTHING, reverse, 7, true);
    batch.keys.forEach((key, index) => found.set(text([key])[0]!, batch.values[index]?.length ?? -1));
    if (batch.lastKey === undefined) return found;
    range = reverse
      ? { ...EVERYTHING, upper: batch.lastKey, upperInclusive: false }
      : { ...EVERYTHING, lower: batch.lastKey, lowerInclusive: false };
  }
}

function open(options: object = {}): LogStore {
  return openTrialStore({ ...ROOMY, fileSystem: new MemoryFileSystem(), ...options });
}

test('a store that is never asked for a range takes no memory for it', () => {
  const store = open();
  for (let index = 0; index < 100; index += 1) store.apply([set(`key ${index}`)]);
  store.commit(true);
  expect(store.stats().orderedBytes).toBe(0);
  listed(store);
  expect(store.stats().orderedBytes).toBeGreaterThan(400);
});

test('commits bring the ordered index nearer to the end of the log, in bursts', () => {
  const store = open();
  store.apply([set('first')]);
  listed(store);
  const { orderedBytes } = store.stats();
  for (let index = 0; index < 1200; index += 1) store.apply([set(`key ${index}`)]);
  expect(store.stats().orderedBytes).toBe(orderedBytes);
  store.commit(true);
  const afterBurst = store.stats().orderedBytes;
  expect(afterBurst).toBeGreaterThan(orderedBytes);
  expect(listed(store)).toHaveLength(1201);
  expect(store.stats().orderedBytes).toBeGreaterThanOrEqual(afterBurst);
});

test('commits leave the ordered index alone once no range was read for a while', () => {
  const store = open();
  store.apply([set('first')]);
  listed(store);
  const commits = (count: number): number => {
    for (let index = 0; index < count; index += 1) {
      for (let key = 0; key < 100; key += 1) store.apply([set(`key ${store.stats().lastSequence}`)]);
      store.commit(true);
    }
    return store.stats().orderedBytes;
  };
  const before = commits(20);
  expect(commits(20)).toBe(before);
  expect(listed(store)).toHaveLength(4001);
  expect(commits(1)).toBeGreaterThan(before);
});

test('without an ordered index, ranges are an error and everything else works', () => {
  const store = open({ orderedBytesMax: 0 });
  store.apply([set('a'), set('b')]);
  store.commit(true);
  const codeOf = (call: () => unknown): unknown => {
    try {
      return call();
    } catch (error) {
      return errorCode(error);
    }
  };
  expect(codeOf(() => listed(store))).toBe('STORAGE_NOT_ORDERED');
  expect(codeOf(() => store.collectEntries(EVERYTHING, false, 0, true))).toBe('STORAGE_NOT_ORDERED');
  expect(store.stats().orderedBytes).toBe(0);
  expect(text(store.allKeys()).toSorted()).toEqual(['a', 'b']);
  expect(store.read(utf8('a'))?.version).toBe(1);
});

describe.for([0, 40, 300])(
  'with %i pages that left memory before the ordered index followed them',
  (pages) => {
    test('keys from memory and disk are in order, with their values', () => {
      const store = open({ maxSegmentSize: 2 ** 20 });
      store.apply([set('first'), set('large', 100_000)]);
      expect(listed(store)).toEqual(['first', 'large']);
      const names = ['first', 'large'];
      for (let index = 0; index < pages * 4; index += 1) {
        const name = `key ${(index * 7) % 1201}`;
        if (!names.includes(name)) names.push(name);
        store.apply([set(name, 30_000)]);
        if (index % 50 === 0) store.apply([set(`small ${index}`), set('first')]);
        if (index % 50 === 0) names.push(`small ${index}`);
      }
      names.sort();
      expect(listed(store)).toEqual(names);
      for (const reverse of [false, true]) {
        const found = entries(store, reverse);
        expect([...found.keys()]).toEqual(reverse ? names.toReversed() : names);
        expect(found.get('large')).toBe(-1);
        for (const name of names) {
          if (name.startsWith('key')) expect(found.get(name)).toBe(30_000);
        }
      }
    });
  },
);

test('what was rolled back leaves nothing, whatever is written instead', () => {
  const random = new SeededRandom('rolled back in order');
  const disk = new FaultyFileSystem(new MemoryFileSystem());
  const store = openTrialStore({ ...ROOMY, fileSystem: disk });
  const committed = new Set<string>();
  let open = new Set<string>();
  for (let round = 0; round < 300; round += 1) {
    const names = Array.from({ length: 1 + random.below(4) }, () => `key ${random.below(400)}`);
    for (const name of names) open.add(name);
    store.apply(names.map((name) => set(name, random.below(300))));
    if (random.chance(0.5)) expect(listed(store)).toEqual([...new Set([...committed, ...open])].sort());
    if (!random.chance(0.3)) continue;
    if (random.chance(0.5)) {
      store.commit(true);
      for (const name of open) committed.add(name);
    } else {
      disk.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
      expect(() => store.commit(true)).toThrow('no space');
    }
    open = new Set();
    if (random.chance(0.5)) expect([...entries(store, false).keys()]).toEqual([...committed].sort());
  }
  expect([...entries(store, true).keys()]).toEqual([...new Set([...committed, ...open])].sort().reverse());
});

describe('an entry that was collected', () => {
  test('is current until its key is written, deleted or rolled back, and whatever others do', () => {
    const disk = new FaultyFileSystem(new MemoryFileSystem());
    const store = openTrialStore({ ...ROOMY, fileSystem: disk });
    store.apply([set('a'), set('b'), set('c')]);
    store.commit(true);
    const collect = (): boolean[] => [0, 1, 2].map((index) => batch.isCurrent(index));
    let batch = store.collectEntries(EVERYTHING, false, 10, true);
    expect(collect()).toEqual([true, true, true]);
    store.apply([set('d')]);
    expect(collect()).toEqual([true, true, true]);
    store.apply([set('b')]);
    store.apply([{ type: 'delete', key: utf8('c'), version: 2, timestamp: 0 }]);
    expect(collect()).toEqual([true, false, false]);
    batch = store.collectEntries(EVERYTHING, false, 10, true);
    expect(text(batch.keys)).toEqual(['a', 'b', 'd']);
    disk.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
    expect(() => store.commit(true)).toThrow('no space');
    // The same key may be at the same address again.
    store.apply([set('b')]);
    expect(batch.isCurrent(1)).toBe(false);
  });
});

describe('keys that are deleted', () => {
  const remove = (name: string): RecordWrite => ({
    type: 'delete',
    key: utf8(name),
    version: 2,
    timestamp: 0,
  });
  const live = (store: LogStore): string[] =>
    text(store.collectKeys(EVERYTHING, false, 100_000, Number.POSITIVE_INFINITY));

  test('leave at once, and are listed for older snapshots', () => {
    const store = open();
    const names = Array.from({ length: 2000 }, (_, index) => `job ${String(index).padStart(4, '0')}`);
    store.apply(names.map((name) => set(name)));
    expect(live(store)).toEqual(names);
    const sequences = names.map((name) => {
      store.apply([remove(name)]);
      // One key is looked at, however many were deleted before it.
      const { count, keys } = store.collectEntries(EVERYTHING, false, 1, false);
      expect([count, ...text(keys)]).toEqual(
        name === names.at(-1) ? [0] : [1, names[names.indexOf(name) + 1]],
      );
      return store.progress.lastSequence;
    });
    expect([live(store), listed(store)]).toEqual([[], names]);
    for (const index of [0, 1000, 1990, 1999]) {
      const found = text(store.collectKeys(EVERYTHING, false, 100_000, sequences[index]));
      expect(found).toEqual(expect.arrayContaining(names.slice(index + 1)));
    }
    // Recent snapshots need not scan all other deleted keys.
    expect(store.collectKeys(EVERYTHING, false, 100_000, sequences.at(-1)).length).toBeLessThan(300);
  });

  test('come back when they are set again, and leave for good with their deletes', () => {
    const store = open({ compaction: { garbageRatio: 0.1, tombstoneGraceMs: 0 } });
    store.apply([set('a'), set('b'), set('c')]);
    listed(store);
    store.apply([remove('a'), remove('b'), remove('never there')]);
    expect([live(store), listed(store)]).toEqual([['c'], ['a', 'b', 'c', 'never there']]);
    store.apply([set('a')]);
    expect([live(store), listed(store)]).toEqual([
      ['a', 'c'],
      ['a', 'b', 'c', 'never there'],
    ]);
    store.commit(true);
    const pass = store.compactor.begin(true);
    while (pass.step());
    expect(pass.report.keysDropped).toBe(2);
    expect([live(store), listed(store)]).toEqual([
      ['a', 'c'],
      ['a', 'c'],
    ]);
  });
});

describe('a store that is opened again', () => {
  /** The files of a store with `keys` keys, the first hundred of which were written twice. */
  function written(keys: number, valueBytes: number): MemoryFileSystem {
    const fileSystem = new MemoryFileSystem();
    const store = open({ fileSystem, maxSegmentSize: 2 ** 17 });
    for (let index = -100; index < keys; index += 1) {
      store.apply([set(`key ${index < 0 ? index + 100 : index}`, valueBytes)]);
    }
    store.commit(true);
    return fileSystem.killed();
  }

  test('builds the ordered index in steps, from its files, and writes continue between them', () => {
    const store = open({ fileSystem: written(3000, 100), maxSegmentSize: 2 ** 17, memoryBudget: 1 });
    let steps = 1;
    for (; !store.advanceOrder(); steps += 1) store.apply([set(`key ${steps}`), set(`new ${steps}`)]);
    expect(steps).toBeGreaterThan(2);
    expect(listed(store)).toHaveLength(3000 + steps - 1);
  });

  test('knows every key that is added, deleted or rolled back while the ordered index is built', () => {
    const random = new SeededRandom('built beside writes');
    const disk = new FaultyFileSystem(written(6000, 60));
    const compaction = { garbageRatio: 0.1, tombstoneGraceMs: 0 };
    const store = open({ fileSystem: disk, maxSegmentSize: 2 ** 17, memoryBudget: 1, compaction });
    const pass = store.compactor.begin(true);
    for (let isComplete = false; !isComplete; isComplete = store.advanceOrder()) {
      const key = utf8(`key ${random.below(7000)}`);
      store.apply([
        random.chance(0.5) ? { type: 'delete', key, version: 2, timestamp: 0 } : { ...set(''), key },
      ]);
      if (random.chance(0.5)) pass.step();
      if (!random.chance(0.1)) continue;
      disk.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
      expect(() => store.commit(true)).toThrow('no space');
    }
    const names = text(store.allKeys()).sort();
    const live = names.filter((name) => store.head(utf8(name))?.deleted === false);
    expect(text(store.collectKeys(EVERYTHING, false, 10_000, Number.POSITIVE_INFINITY))).toEqual(live);
    expect(listed(store)).toEqual(expect.arrayContaining(names));
  });

  test('lists the keys of damaged records, also when it reads records for their expiry times', () => {
    const fileSystem = written(300, 3000);
    const store = open({ fileSystem, maxSegmentSize: 2 ** 17, memoryBudget: 1 });
    expect(listed(store)).toHaveLength(300);
    for (const { path } of store.stats().segments.slice(0, -1)) {
      fileSystem.replaceDurable(path, new Uint8Array(fileSystem.bytesOf(path).length));
    }
    const keys = (): readonly Uint8Array[] => store.collectEntries(EVERYTHING, false, 1000, false).keys;
    expect(keys()).toHaveLength(300);
    store.apply([{ ...set('last'), expiresAt: 100 } as RecordWrite]);
    const entries = store.collectEntries(EVERYTHING, false, 1000, false);
    expect([entries.count, entries.expiryAt(300)]).toEqual([301, 100]);
    const withHeaders = (): unknown =>
      store.collectEntries(EVERYTHING, false, 1000, { values: false, heads: true });
    expect(withHeaders).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
  });

  test('reports damage to a record that it needs, and to no other', () => {
    for (const [version, isNeeded] of [
      [1, false],
      [2, true],
    ] as const) {
      const fileSystem = written(300, 3000);
      const opened = open({ fileSystem, maxSegmentSize: 2 ** 17, memoryBudget: 1 });
      expect(opened.read(utf8('key 7'))).toBeDefined();
      const key = utf8('key 7');
      const places = opened.stats().segments.flatMap(({ path }) => {
        const bytes = Buffer.from(fileSystem.bytesOf(path));
        const found: { path: string; at: number }[] = [];
        for (let at = bytes.indexOf(key); at >= 0; at = bytes.indexOf(key, at + 1)) {
          if (bytes[at + key.length] === 0) found.push({ path, at });
        }
        return found;
      });
      expect(places).toHaveLength(2);
      const { path, at } = places[version - 1]!;
      const damaged = fileSystem.bytesOf(path).slice();
      damaged[at] = 0x78;
      fileSystem.replaceDurable(path, damaged);
      const list = (): string[] => listed(opened);
      if (isNeeded) expect(list).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }));
      else expect(list()).toHaveLength(300);
    }
  });
});

test('threads share one ordered index, and each sees what the others add at once', () => {
  const shared = new SharedStoreTemplate(ROOMY, (store) => store.apply([set('key 0')])).copy();
  const threads = [shared.join().store, shared.join().store, shared.join().store];
  const names = ['key 0'];
  for (let index = 1; index < 60; index += 1) {
    const name = `key ${(index * 37) % 101}`;
    names.push(name);
    threads[index % 3]!.apply([set(name)]);
    expect(listed(threads[(index + 1) % 3]!)).toEqual(names.toSorted());
  }
  const bytes = threads.map((store) => store.stats().orderedBytes);
  expect(new Set(bytes).size).toBe(1);
});
