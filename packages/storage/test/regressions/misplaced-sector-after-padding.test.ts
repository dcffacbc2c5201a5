/**
 * Proves that the key of a damaged copy is trusted only if a checksum proves its sector. A sector that was written
 * to the wrong offset has padding and records too, and naming their keys would hide the keys that were lost.
 */
import { utf8 } from '@htkv/base';
import { expect, test } from 'vitest';

import { findItems } from '../../src/damage/find-items.ts';
import { imageOf } from '../../src/format/page-walk.ts';
import { encodePad, itemBytes, RecordType, sealRecord } from '../../src/format/record.ts';
import { SEGMENT_HEADER_BYTES } from '../../src/format/segment-header.ts';
import { encodeRecord } from '../format/encode-record.ts';

const SEED = 7;
const ALIGNMENT_BYTES = 256;
const HASHER = { hash: 1, load: (): void => {} };

test.for([
  { before: 'a valid header', isHeaderValid: true, misplaced: [256], named: [256] },
  { before: 'a damaged header', isHeaderValid: false, misplaced: [256], named: [] },
  { before: 'a valid record', isHeaderValid: true, misplaced: [768], named: [768] },
  { before: 'a damaged record', isHeaderValid: true, misplaced: [512, 768], named: [] },
])('a damaged copy after $before and padding', ({ isHeaderValid, misplaced, named }) => {
  const { bytes, view } = imageOf(new Uint8Array(4 * ALIGNMENT_BYTES));
  const [key, value] = [utf8('key'), new Uint8Array(16)];
  const head = {
    type: RecordType.set,
    keyBytes: key.length,
    valueBytes: value.length,
    keyHash: HASHER.hash,
    previous: 0,
    sequence: 1,
    version: 1,
    timestamp: 0,
    expiresAt: undefined,
    separated: false,
    relocated: true,
  } as const;
  let end = SEGMENT_HEADER_BYTES;
  for (let at = ALIGNMENT_BYTES; at < bytes.length; at += ALIGNMENT_BYTES) {
    encodePad(view, end, at - end);
    encodeRecord(bytes, view, at, head, key, value);
    sealRecord(bytes, view, at, SEED, misplaced.includes(at) ? at + 0x5a00 : at);
    end = at + itemBytes(view, at);
  }
  const { gaps } = findItems(imageOf(bytes.subarray(0, end)), SEED, 2, HASHER, isHeaderValid);
  expect(gaps[0]?.offset).toBe(misplaced[0]);
  expect(gaps.filter(({ record }) => record !== undefined).map(({ offset }) => offset)).toEqual(named);
});
