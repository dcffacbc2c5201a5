/** Bytes and numbers that stored data depends on: those of the encodings, of system keys and commands, and the shard of a key. */
import assert from 'node:assert/strict';

import { encodings, prefixed } from 'hightower-kv';
import { ShardedStore } from 'hightower-kv/sharding';
import { systemKey } from '@htkv/state/internal';
import { decodeCommand } from 'hightower-kv/state';

import { openEngine } from '../lib/contents.mjs';

const utf8 = (text) => new TextEncoder().encode(text);
const hex = (bytes) => Buffer.from(bytes).toString('hex');

const PARTS = [
  ...[-Infinity, -1e300, -1, -5e-324, 0, 5e-324, 0.1, 1, 2 ** 53, Infinity],
  ...[-(2n ** 1000n), -256n, -255n, -1n, 0n, 1n, 255n, 256n, 2n ** 1000n],
  ...[new Date(-8.64e15), new Date(0), new Date(1_700_000_000_000)],
  ...['', '\u0000', '\u0001', '\u0002', 'a', '\ufeffa', 'Größe', '\u{1f600}'],
  ...[Uint8Array.of(), Uint8Array.of(0, 1, 2), Uint8Array.of(255)],
];

const ITEMS = {
  tuple: [[], ...PARTS.map((part) => [part]), ['user', 7, new Date(5), 9n, Uint8Array.of(0)]],
  json: [null, true, -1.5, 1e21, '', 'Größe "\n\u2028', [1, [2]], { b: 1, a: { c: null } }],
  text: ['', '\ufeffa', 'Größe \u{1f600}'],
};

const noted = systemKey('notes', utf8('key'));
const COMMANDS = {
  'a set of a system key': { type: 'set', key: noted, value: utf8('value'), system: true, version: 7, timestamp: 9 },
  'a delete of a system key': { type: 'delete', key: noted, system: true, ifVersion: 7 },
  'a move outside': { type: 'set', key: utf8('key'), value: utf8('place'), ifVersion: 7, move: 'outside' },
  'a move inside': { type: 'set', key: utf8('key'), value: utf8('value'), ifVersion: 7, move: 'inside' },
  'conditions on system keys': {
    type: 'batch',
    commands: [{ type: 'delete', key: utf8('key') }],
    conditions: [{ key: noted, version: 7, system: true }],
  },
};

const SHARD_COUNTS = [2, 3, 7, 16, 256];
const KEYS = [
  ...['', 'a', 'ab', 'abc', 'abcd', 'abcde', 'Größe', 'x'.repeat(1000), 'ada', '{ada}', 'cart:{ada}:total', '{ada}{grace}'],
  ...['{}', '{}{ada}', '{{ada}}', '{ada', '}ada{', 'a}{b}', ...Array.from({ length: 22 }, (_, index) => `user:${index}`)],
].map(utf8).concat(Uint8Array.of(255, 254, 253), Uint8Array.of(0, 0, 0, 0, 128));

/** By key, its shard for each of the counts. Parts of one engine are the shards. */
async function shardsOfKeys(dataDir) {
  await using engine = await openEngine(dataDir, { durability: 'memory' });
  const found = Object.fromEntries(KEYS.map((key) => [`0x${hex(key)}`, '']));
  for (const count of SHARD_COUNTS) {
    const parts = Array.from({ length: count }, (_, index) => prefixed(engine, `${count}/${index}/`));
    await using store = await ShardedStore.open(parts);
    for (const key of KEYS) {
      await store.put(key, '');
      found[`0x${hex(key)}`] += ` ${parts.findIndex((part) => part.has(key))}/${count}`;
    }
  }
  return found;
}

export async function checkVectors(expected, work) {
  const bytesOf = (digits) => new Uint8Array(Buffer.from(digits, 'hex'));
  for (const [name, vectors] of Object.entries(expected.encodings)) {
    for (const [index, item] of ITEMS[name].entries()) {
      assert.equal(hex(encodings[name].encode(item)), vectors[index].hex, `${name} of ${vectors[index].item}`);
      assert.deepEqual(encodings[name].decode(bytesOf(vectors[index].hex)), item);
    }
  }
  assert.equal(hex(noted), expected.systemKey);
  for (const [name, digits] of Object.entries(expected.commands)) assert.partialDeepStrictEqual(decodeCommand(bytesOf(digits)), COMMANDS[name], name);
  assert.deepEqual(await shardsOfKeys(work), expected.shards, 'the shard of each key');
}
