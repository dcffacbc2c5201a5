/** Proves that a read without the lock, which has found a record that a rollback then erases, reads again instead of reporting damage. */
import { utf8 } from '@htkv/base';
import { codeOf } from '@htkv/development/results';
import { FaultyFileSystem } from '@htkv/storage/testing';
import { expect, test, vi } from 'vitest';

import { DirectResult } from '../../src/index/hash/direct-lookup.ts';
import { RecordView } from '../../src/read/record-view.ts';
import { set } from './repair-scripts.ts';
import { SharedStoreTemplate } from './shared-store.ts';

const KEY = utf8('key');
const never = (): boolean => false;
const READS: Record<string, (view: RecordView) => number | undefined> = {
  head: (view) => view.head(KEY)?.valueBytes,
  entry: (view) => view.entry(KEY)?.value.length,
  value: (view) => view.value(KEY, never)?.length,
  valueInto: (view) => view.valueInto(KEY, never, new Uint8Array(100), 0),
};

const template = new SharedStoreTemplate({ maxSegmentSize: 2 ** 20 }, (store) => {
  store.apply([set('key', 1, 10)]);
  store.commit(true);
});

const CASES = Object.keys(READS).flatMap((read) =>
  ['before', 'during'].flatMap((begins) =>
    ['zeroed', 'overwritten'].map((record) => ({ read, begins, record })),
  ),
);

test.for(CASES)('$read begins $begins the batch, and its record is $record', ({ read, begins, record }) => {
  const shared = template.copy();
  const reader = shared.context();
  const findDirectly = reader.index.findDirectly.bind(reader.index);
  const seen = { version: reader.seqlock.version, word: 0 };
  const fileSystem = new FaultyFileSystem(shared.disk, {
    onCall: (kind, path) => {
      if (kind !== 'create' || !path.includes('value-')) return;
      // The batch has appended its first record, and fails with its second.
      if (begins === 'during') seen.version = reader.seqlock.version;
      seen.word = findDirectly(KEY, undefined);
      throw Object.assign(new Error('no space'), { code: 'ENOSPC', syscall: 'open' });
    },
  });
  const { store } = shared.join({ fileSystem });
  expect(codeOf(() => store.apply([set('key', 2, 20), set('large', 3, 400_000)]))).toBe('STORAGE_NO_SPACE');
  // A later write may put a part of its value there.
  if (record === 'overwritten') reader.ring.words.fill(0x01010101, seen.word, seen.word + 16);

  // The reader was paused after its lookup, and continues now.
  vi.spyOn(reader.seqlock, 'version', 'get').mockReturnValueOnce(seen.version);
  vi.spyOn(reader.index, 'findDirectly').mockReturnValueOnce(seen.word);
  expect(READS[read]!(new RecordView(reader))).toBe(10);
});

test.for(Object.keys(READS))(
  '%s throws the error of a lookup only if nothing has changed since it began',
  (read) => {
    const reader = template.copy().context();
    const view = new RecordView(reader);
    const damage = new Error('damage');
    const fail = (): never => {
      throw damage;
    };
    const findDirectly = reader.index.findDirectly.bind(reader.index);
    vi.spyOn(reader.index, 'findDirectly').mockImplementation((key, system) => {
      findDirectly(key, system);
      return DirectResult.unknown;
    });
    const findAfter = vi.spyOn(reader.index, 'findAfter').mockImplementationOnce(() => {
      reader.seqlock.begin(Number.POSITIVE_INFINITY);
      reader.seqlock.end();
      return fail();
    });
    expect(READS[read]!(view)).toBe(10);
    findAfter.mockImplementationOnce(fail);
    expect(() => READS[read]!(view)).toThrow(damage);
  },
);
