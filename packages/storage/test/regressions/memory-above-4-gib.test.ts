/**
 * With a `memoryBudget` above 4 GiB, keys whose records were past the first 4 GiB of the ring were not found:
 * the word in which a record begins was computed with 32 bits. The ring here is address space; a page of it
 * is touched.
 */
import { expect, test } from 'vitest';

import { MemoryFileSystem } from '@htkv/storage/testing';

import { ControlMemory, controlBytes } from '../../src/threads/shared-memory.ts';
import { RecordType } from '../../src/format/record.ts';
import { LookupKey } from '../../src/index/hash/lookup-key.ts';
import { LogReader } from '../../src/index/reader/log-reader.ts';
import { PageRing } from '../../src/segment/page-ring.ts';
import { SegmentTable } from '../../src/segment/segment-table.ts';
import { encodeRecord } from '../format/encode-record.ts';
import { openTrialStore } from '../trial-store.ts';

const PAGE_LOG2 = 20;
const PAGE_UNITS = 2 ** (PAGE_LOG2 - 4);
const FRAMES = 4100;

test('a record past the first 4 GiB of memory holds its key', () => {
  const control = new ControlMemory(new ArrayBuffer(controlBytes(FRAMES)), FRAMES);
  const memory = new SharedArrayBuffer(FRAMES * 2 ** PAGE_LOG2);
  const ring = new PageRing(memory, new Int32Array(2 ** 16), PAGE_LOG2, control);
  for (let page = 0; page < FRAMES; page += 1) ring.enter(page * PAGE_UNITS);
  const address = (FRAMES - 1) * PAGE_UNITS + 4;

  const key = new Uint8Array([1, 2, 3]);
  const lookup = new LookupKey(7);
  lookup.load(key, undefined);
  const head = {
    type: RecordType.set,
    keyBytes: key.length,
    valueBytes: 0,
    keyHash: lookup.hash >>> 0,
    previous: 0,
    sequence: 1,
    version: 1,
    timestamp: 1,
    expiresAt: undefined,
    separated: false,
  };
  encodeRecord(ring.bytes, ring.view, ring.at(address), head, key, new Uint8Array());
  const reader = new LogReader(
    new SegmentTable(new MemoryFileSystem(), '/', control),
    ring,
    lookup,
    openTrialStore({ fileSystem: new MemoryFileSystem() }).context.reader.cache,
  );
  expect(reader.matches(address)).toBe(true);
  expect(ring.findWord(address) * 4).toBe(ring.at(address));
});
