/** Proves that a record which is added again, because the step that added it has failed, is taken once. */
import { utf8 } from '@htkv/base';
import { expect, test } from 'vitest';

import type { RecordCopier } from '../../src/compaction/record-copier.ts';
import { SortedRecords } from '../../src/compaction/sorted-records.ts';
import { UNIT_BYTES } from '../../src/format/geometry.ts';
import { RECORD_HEADER_BYTES, recordLayout } from '../../src/format/record.ts';
import type { HashIndex } from '../../src/index/hash/hash-index.ts';
import { RecordGroup } from '../../src/index/walk/record-group.ts';
import type { Segment } from '../../src/segment/segment.ts';
import { ADDRESSES } from '../default-addresses.ts';

test('records are taken in key order, each once', () => {
  const buffer = new ArrayBuffer(4096);
  const page = { bytes: new Uint8Array(buffer), words: new Int32Array(buffer), view: new DataView(buffer) };
  const length = RECORD_HEADER_BYTES + UNIT_BYTES;
  const names = ['c', 'a', 'b'];
  const sorted = SortedRecords.of({ bytes: 4096 } as Segment, ADDRESSES)!;
  const addAll = (): void => {
    for (const [index, name] of names.entries()) {
      const from = UNIT_BYTES * 4 + index * length;
      page.view.setUint16(from, length / UNIT_BYTES, true);
      page.view.setUint16(from + recordLayout.fields.keyBytes.offset, 1, true);
      page.bytes.set(utf8(name), from + RECORD_HEADER_BYTES);
      sorted.add(page, from, index, ADDRESSES.addressOf(3, from));
    }
  };
  addAll();
  addAll();
  sorted.end();
  const taken: string[] = [];
  const copier: Pick<RecordCopier, 'clear' | 'add' | 'copyAdded'> = {
    clear: () => undefined,
    add: (_from, _length, hash) => taken.push(names[hash]!),
    copyAdded: () => undefined,
  };
  const everyRecordIsNewest = { holdAll: () => undefined } as unknown as HashIndex;
  sorted.copyNext(new RecordGroup(everyRecordIsNewest, ADDRESSES), copier as RecordCopier);
  expect(taken).toEqual(['a', 'b', 'c']);
  expect(sorted.isEmpty).toBe(true);
});
