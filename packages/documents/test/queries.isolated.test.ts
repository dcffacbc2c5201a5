/** Proves offsets, terms, prefixes and loops that write, and counts the work of queries. Isolated, because warnings come once. */
import { collection, indexed } from '@htkv/documents';
import { encoded, json, prefixed } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { codeOf, trialEngine } from './trial-engine.ts';

const numbers = (length: number): number[] => Array.from({ length }, (_, at) => at);

async function iterated(range: AsyncIterable<number>): Promise<number[]> {
  const items: number[] = [];
  for await (const item of range) items.push(item);
  return items;
}

async function itemsOf(count: number) {
  const items = await collection(trialEngine(), 'items', {
    key: (item: { id: number; price: number }) => item.id,
    indexes: { price: ({ price }) => price, tag: { each: ({ price }) => [price % 3, 3 + (price % 2)] } },
  });
  await items.putMany(numbers(count).map((id) => ({ id, price: id })));
  return items;
}

test('a loop that raises its terms later, or inserts ahead of itself, sees each document once', async () => {
  const items = await itemsOf(300);
  const seen: number[] = [];
  for await (const id of items.by.price.keys({ limit: 2_000 }))
    if (seen.push(id) % 100 === 0)
      await items.putMany(seen.slice(-100).map((each) => ({ id: each, price: 1_000 + seen.length })));
  for await (const id of items.keys({ limit: 2_000 }))
    await items.put({ id: 1_000 + seen.push(id), price: 0 });
  expect(seen).toEqual([...numbers(300), ...numbers(300)]);
});

test('offset skips results of every query, and a cursor overrides it', async () => {
  const items = await itemsOf(60);
  const sources = [
    [items, {}],
    [items.by.price, {}],
    [items.by.tag, {}],
    [items.by.tag, { distinct: false }],
  ] as const;
  for (const [source, options] of sources) {
    for (const [offset, reverse] of [
      [0, false],
      [1, true],
      [45, false],
      [58, true],
      [500, false],
    ] as const) {
      const rest = (await source.keys({ ...options, reverse }).toArray()).slice(offset);
      const range = { ...options, reverse, offset, limit: 5 };
      const { keys, cursor } = await source.page(range);
      const next = cursor === undefined ? [] : (await source.page({ ...range, cursor })).keys;
      expect([keys, next, await iterated(source.keys(range)), await source.count(range)]).toEqual([
        rest.slice(0, 5),
        rest.slice(5, 10),
        keys,
        keys.length,
      ]);
    }
  }
});

test('terms lists each term once', async () => {
  const { by } = await itemsOf(100);
  expect([
    await by.tag.terms().toArray(),
    await iterated(by.tag.terms({ reverse: true, offset: 1, limit: 2 })),
    await by.tag.terms({ gt: 0, lte: 2 }).toArray(),
    await by.tag.terms({ eq: 1, reverse: true }).toArray(),
    await by.price.terms().toArray(),
  ]).toEqual([numbers(5), [3, 2], [1, 2], [1], numbers(100)]);
});

test('a transaction counts, lists and clears, and toArray works with and without then', async () => {
  const items = await itemsOf(4);
  const results = await items.transaction(async (tx) => [
    await tx.clear({ gte: 1 }),
    await tx.count(),
    await tx.values().toArray(),
    await tx.by.price.terms().toArray(),
  ]);
  expect(results).toEqual([3, 1, [{ id: 0, price: 0 }], [0]]);
  expect([
    await items.keys().toArray().then(String),
    items.keys().toArray(),
    [...(items.keys() as never as [])],
  ]).toEqual(['0', [0], [0]]);
});

test('a string as the prefix of compound keys never clears those of another owner', async () => {
  const engine = trialEngine();
  const texts = await collection(engine, 'texts', { key: (text: string) => text });
  await texts.putMany(['u-', 'u-1', 'v-']);
  expect(await texts.clear({ prefix: 'u-' })).toBe(2);
  const notes = await collection(engine, 'notes', { key: (note: [string, number]) => note });
  await notes.putMany([
    ['u-', 1],
    ['u-1', 1],
    ['v-', 1],
  ]);
  const range = { prefix: 'u-' as never };
  expect([
    await codeOf(notes.clear(range)),
    await codeOf(notes.transaction((tx) => tx.clear(range))),
    await notes.clear({ prefix: 'v-' as never }),
    await notes.clear({ startsWith: ['u-'] }),
  ]).toEqual(['VALIDATION_TYPE', 'VALIDATION_TYPE', 1, 2]);
});

test('the terms of a document are computed once for a pass, not once for each entry', async () => {
  const each = vi.fn<(words: number[]) => number[][]>((words) => words.map((word) => [word]));
  const texts = await indexed(
    encoded(prefixed(trialEngine(), 'text/'), { key: 'text', value: json<number[]>() }),
    { word: { each } },
  );
  for (const key of ['a', 'b']) await texts.put(key, numbers(500));
  each.mockClear();
  expect([await texts.by.word.count(), each.mock.calls.splice(0).length]).toEqual([1_000, 2]);
  expect([await texts.verify(), each.mock.calls.splice(0).length]).toEqual([[], 4]);
  const { cursor } = await texts.by.word.page({ distinct: true, limit: 1 });
  expect([(await texts.by.word.page({ distinct: true, cursor })).keys, each.mock.calls.length]).toEqual([
    ['b'],
    4,
  ]);
});
