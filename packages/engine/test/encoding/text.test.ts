/**
 * Proves that text means its UTF-8 bytes in every call, at each length where calls change from memory that they use again to
 * memory of their own, and that no call sees the text of another one.
 */
import { forSeeds } from '@htkv/development/trials';
import { encoded, prefixed, type SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { agree } from '../model-state.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

type Pair = readonly [key: string, value: string];

const KEY_LENGTHS = [1, 12, 64, 256, 512];
const VALUE_LENGTHS = [0, 64, 200, 1024, 4096, 16_384, 300_000];
const TEXT = { key: 'text', value: 'text' } as const;

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

const WRITES: readonly ((engine: SingleNodeEngine, pairs: readonly Pair[]) => unknown)[] = [
  (engine, pairs) => pairs.map(([key, value]) => engine.putSync(key, value)),
  (engine, pairs) => Promise.all(pairs.map(([key, value]) => engine.put(key, value, { ttl: 1e9 }))),
  (engine, pairs) => engine.putManySync(pairs.values()),
  (engine, pairs) => engine.submitBatch(pairs.map(([key, value]) => ({ type: 'set', key, value }))),
  (engine, pairs) => engine.transactionSync((writes) => pairs.map(([key, value]) => writes.put(key, value))),
];

function textNear(random: SeededRandom, lengths: readonly number[]): string {
  const length = Math.max(0, random.pick(lengths) + random.between(-2, 2));
  const pattern = `${random.below(1000)}${random.pick(['abc', 'abc', 'ü', '€', '😀', '\ufeff', '\0'])}`;
  const text = random.chance(0.1) ? '€'.repeat(length) : ''.padEnd(length, pattern);
  return text.toWellFormed();
}

test('what any call writes as text, every call reads', async () => {
  await forSeeds('text', 30, async (seed) => {
    const random = new SeededRandom(seed);
    const engine = new SimulatedMachine().open({ durability: 'memory' });
    const model = new Map<string, string>();
    for (let round = 0; round < 10; round += 1) {
      const pairs = Array.from({ length: 6 }, (): Pair => [
        `p${textNear(random, KEY_LENGTHS)}`,
        textNear(random, VALUE_LENGTHS),
      ]);
      await random.pick(WRITES)(engine, pairs);
      for (const [key, value] of pairs) model.set(key, value);
    }
    const all = [...model].sort(([one], [other]) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
    const [keys, values] = [all.map(([key]) => key), all.map(([, value]) => value)];
    const texts = encoded(engine, TEXT);
    using snapshot = engine.snapshot();
    agree(
      keys.map((key) => decoder.decode(engine.get(Buffer.from(key)))),
      values,
    );
    agree(
      keys.map((key) => engine.getString(key)),
      values,
    );
    agree(
      keys.map((key) => snapshot.getString(key)),
      values,
    );
    agree(
      engine.transactionSync((reads) => keys.map((key) => reads.getString(key))),
      values,
    );
    agree([texts.getMany(keys), texts.values().toArray(), texts.keys().toArray()], [values, values, keys]);
    agree(
      encoded(prefixed(engine, Buffer.from('p')), TEXT)
        .entries()
        .toArray(),
      all.map(([key, value]) => [key.slice(1), value]),
    );
    // Another range in between uses the same memory, and a write makes the iteration look its next key up again.
    const seen: Pair[] = [];
    for (const pair of texts.entries()) {
      const next = all[seen.push(pair)];
      agree(texts.entries({ lte: pair[0], reverse: true, limit: 20 }).toArray()[0], pair);
      if (next !== undefined && random.chance(0.5)) engine.putSync(...next);
    }
    agree(seen, all);
    engine.closeSync();
  });
});

test('bytes that are no UTF-8 read as TextDecoder reads them', () => {
  const random = new SeededRandom('no UTF-8');
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  for (let round = 0; round < 200; round += 1) {
    const bytes = Uint8Array.from({ length: random.below(90) }, () =>
      random.pick([0x41, 0x80, 0xbf, 0xc3, 0xed, 0xf0]),
    );
    engine.putSync(bytes, bytes);
    const text = decoder.decode(bytes);
    agree([engine.getString(bytes), encoded(engine, TEXT).entries().toArray()], [text, [[text, text]]]);
    engine.deleteSync(bytes);
  }
  engine.closeSync();
});

test.for([10, 300_000])(
  'a clock that reads the store disturbs no call with a value of %i bytes',
  (length) => {
    const machine = new SimulatedMachine();
    const opened: SingleNodeEngine[] = [];
    const clock = (): number => machine.now + Number(opened[0]?.getString('offset') ?? 0);
    const engine = machine.open({ durability: 'memory', clock });
    opened.push(engine);
    engine.putSync('offset', '1');
    const value = 'v'.repeat(length);
    engine.putSync('ticket', value, { ttl: 1000 });
    expect([engine.getString('ticket') === value, engine.get('ticket')?.length]).toEqual([true, length]);
    expect(engine.getInto('ticket', new Uint8Array(length))).toBe(length);
    opened.pop();
    engine.closeSync();
  },
);

test('an encoding may use one buffer for all that it encodes', async () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  const buffer = new Uint8Array(1);
  const small = { encode: (number: number) => buffer.fill(number), decode: (bytes: Uint8Array) => bytes[0]! };
  const store = encoded(engine, { key: small, value: small });
  await Promise.all([1, 2, 3, 4].map((number) => store.put(number, 10 * number)));
  expect(store.entries({ gte: 1, lte: 2 }).toArray()).toEqual([
    [1, 10],
    [2, 20],
  ]);
  engine.closeSync();
});

test('a transaction conflicts with a change of what it has read as text', async () => {
  const engine = new SimulatedMachine().open({ durability: 'memory' });
  engine.putSync('count', '1');
  await engine.transaction((transaction) => {
    const count = Number(transaction.getString('count'));
    if (transaction.attempt === 1) engine.putSync('count', '10');
    transaction.put('count', `${count + 1}`);
  });
  expect(engine.getString('count')).toBe('11');
  engine.closeSync();
});
