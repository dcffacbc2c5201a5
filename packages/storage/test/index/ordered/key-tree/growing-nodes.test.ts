/** Proves that large trees grow without being copied, and still grow if the system reserves no address space. */
import { expect, test } from 'vitest';

import type { Allocate } from '../../../../src/threads/allocate.ts';
import { TreeTrial } from './tree-trial.ts';

const MEBIBYTE = 2 ** 20;

const growable = (bytes: number, maxByteLength = bytes): SharedArrayBuffer =>
  new SharedArrayBuffer(bytes, { maxByteLength });
const refusing: Allocate = () => {
  throw new RangeError('no address space');
};

test.for([
  { allocate: growable, isInPlace: true },
  { allocate: refusing, isInPlace: false },
])('beyond 8 MiB, the trees grow in place: $isInPlace', ({ allocate, isInPlace }) => {
  const trial = new TreeTrial(128 * MEBIBYTE);
  const { nodes } = trial;
  nodes.allocate = allocate;
  for (let key = 0; key < 2000; key += 1) trial.insert(Uint8Array.of(key, key >> 8));
  nodes.ensure(10 * MEBIBYTE, 0);
  const { buffer } = nodes.words;
  nodes.ensure(20 * MEBIBYTE, 0);
  expect([nodes.words.byteLength, nodes.words.buffer === buffer]).toEqual([128 * MEBIBYTE, isInPlace]);
  trial.check();
});
