/** Proves that entries have the bytes of `docs/internals/format.md`, and that any other bytes give an entry or a coded error. */
import { readFileSync } from 'node:fs';
import { crc32 } from 'node:zlib';

import { numberOf, RUN_SEED, scaled } from '@htkv/development/trials';
import { encodeCommand, errorCode, utf8 } from '@htkv/state';
import { toHex } from '@htkv/state/internal';
import { assert, property, uint8Array } from 'fast-check';
import { expect, test } from 'vitest';

import { decodeEntry, encodeEntry } from '../src/log/entry.ts';

const batch = encodeCommand({ type: 'batch', commands: [{ type: 'set', key: utf8('k'), value: utf8('v') }] });
const ENTRY = { node: 'a', epoch: 7, serial: 2, commits: [{ batch, requestId: 'r' }] };

function codeOf(bytes: Uint8Array): string | undefined {
  try {
    decodeEntry(bytes);
    return 'none';
  } catch (error) {
    return errorCode(error);
  }
}

test('the example of the page is what a node writes and reads', () => {
  const page = readFileSync(new URL('../../../docs/internals/format.md', import.meta.url), 'utf8');
  const example = /## Cluster log[^]*?```text\n([^]*?)```/.exec(page)![1]!.replaceAll(/#.*|\s/g, '');
  expect(toHex(encodeEntry(ENTRY))).toBe(example);
  expect(decodeEntry(Buffer.from(example, 'hex'))).toMatchObject(ENTRY);
});

test('every flipped bit and every truncation is noticed', () => {
  const bytes = new Uint8Array(encodeEntry(ENTRY));
  const flipped = Array.from({ length: 8 * bytes.length }, (_, bit) =>
    bytes.with(bit >> 3, bytes[bit >> 3]! ^ (1 << (bit & 7))),
  );
  const cut = Array.from(bytes, (_, length) => bytes.subarray(0, length));
  expect(new Set([...flipped, ...cut].map(codeOf))).toEqual(new Set(['CLUSTER_LOG_UNREADABLE']));
});

test('any bytes with a valid checksum are an entry, or unreadable', () => {
  const isCoded = property(uint8Array({ maxLength: 60, max: 3, size: 'max' }), (body) => {
    const bytes = Buffer.concat([Uint8Array.of(1, 0, 0, 0, 0), body]);
    bytes.writeUInt32LE(crc32(body), 1);
    expect(['none', 'CLUSTER_LOG_UNREADABLE']).toContain(codeOf(bytes));
  });
  assert(isCoded, { seed: numberOf(RUN_SEED), numRuns: scaled(5_000) });
});
