/** Proves that every format refuses an entry that would not fit into the heap, and reads any number of entries that do. */
import { Buffer } from 'node:buffer';

import { HeapLimits } from '@htkv/transfer/internal';
import { encode } from 'cbor-x';
import { expect, test } from 'vitest';

import { parse, parseMalformed, type Options } from './parse-file.ts';

const limits = new HeapLimits(Infinity, 2 ** 22);
const [LONG, FITTING] = ['a'.repeat(2 ** 20), 'a'.repeat(2 ** 19)];
const MANY = Array.from({ length: 20_000 }, (_, index) => `k${index}`);

function chunksOf(content: string | Uint8Array): Uint8Array[] {
  const bytes = Buffer.from(content);
  return Array.from({ length: Math.ceil(bytes.length / 4096) }, (_, index) =>
    bytes.subarray(index * 4096, (index + 1) * 4096),
  );
}

test.for<[string, string | Uint8Array, Options?]>([
  ['an unclosed quote', `key,value\na,"${LONG}`],
  ['a row of quotes', `key,value\na,"${'""'.repeat(2 ** 17)}"\n`],
  ['a row of wide characters', `key,value\na,€${FITTING}\n`],
  ['a long string', `{"key":"a","value":"${LONG}"}`],
  ['a string of wide characters', `{"key":"a","value":"€${FITTING}"}`],
  ['many JSON values', `{"key":"a","value":[${'{},'.repeat(10_000)}{}]}`, { keepsJson: true }],
  ['a long CBOR text', encode({ key: 'a', value: LONG })],
  ['many CBOR values', encode({ key: 'a', value: MANY })],
  ['many collections', `key,value\n${MANY.map((name) => `collections/${name}/d/1,1\n`).join('')}`],
  ['many Redis keys', MANY.map((key) => `SET ${key} 1\n`).join('')],
  ['many Redis words', `SET a 1\nDEL ${'a '.repeat(50_000)}\n`],
  ['a long Redis command', '*999999999\r\n$3\r\nDEL\r\n'],
  ['a long line of a dump', `VERSION=3\nHEADER=END\n 61\n ${LONG}\nDATA=END\n`],
])('%s is refused', async ([, content, options]) => {
  const { report } = await parseMalformed(chunksOf(content), { ...options, limits });
  expect(report).toMatch(/^(?:line|row|byte|folder) \d+: .* too large .* --max-old-space-size/m);
});

test('deep JSON is refused', async () => {
  const content = `{"key":"a","value":${'['.repeat(100_000)}${']'.repeat(100_000)}}`;
  expect((await parseMalformed(content, { keepsJson: true })).report).toMatch(/^line 1: .* nested more than/);
});

const ENTRIES = [{ key: 'long', value: FITTING }, ...MANY.map((key) => ({ key, value: '' }))];

test.for<[string, string | Uint8Array]>([
  ['CSV', `key,value\n${ENTRIES.map(({ key, value }) => `${key},${value}\n`).join('')}`],
  ['JSON', JSON.stringify(ENTRIES)],
  ['CBOR', Buffer.concat(ENTRIES.map((entry) => encode(entry)))],
])('many short entries after a long one are read from %s', async ([, content]) => {
  expect((await parse(chunksOf(content), { limits })).entries).toHaveLength(ENTRIES.length);
});
