/** Proves that `reencode()` moves, and `verify()` reports, only documents whose new keys follow from their contents. */
import { collection } from '@htkv/documents';
import { expect, test } from 'vitest';

import { trialEngine, warningsOfTest } from '../trial-engine.ts';

const ORDER = {
  id: 7,
  shop: 'North',
  to: 'South',
  year: 2025,
  due: 2026,
  number: '0049',
  title: 'Red Wine',
  slug: 'red-wine',
  note: '',
  weight: -1.9,
  total: 19n,
  isPaid: true,
  isSent: false,
  parent: null,
  placed: new Date(1_000),
  hash: Uint8Array.of(1, 0xff),
  lines: [{ skus: new Set(['az']) }, new Map([['sku', 'é']])] as [{ skus: Set<string> }, Map<string, string>],
};
type Order = typeof ORDER & { code: number };
type Key = (order: Order) => unknown;
type Case = [name: string, before: Key, after: Key, migrate?: (order: Order) => object];

const byId: Key = ({ id }) => id;
const renumber = (order: Order): object => ({ ...order, id: 8 });
const rename = ({ id, ...order }: Order): object => ({ ...order, code: id });
const replace = (order: Order): object => ({ ...rename(order), code: 8 });

// A function with another constant behaves as one whose variable has changed.
const STAYING: Case[] = [
  ['a year that is also a value', (o) => [2025, o.id], (o) => [2026, o.id]],
  ['a last part that is also a value', (o) => [o.id, 'north'], (o) => [o.id, 'south']],
  ['a whole key that is also a value', () => 'North', () => 'South'],
  ['a flag', (o) => [true, o.id], (o) => [false, o.id]],
  ['a change of case', (o) => ['north', o.id], (o) => ['NORTH', o.id]],
  ['a value that is also in the next part', (o) => [2025, o.due], (o) => [2026, o.due]],
  ['a sum', (o) => 2018 + o.id, (o) => 2019 + o.id],
  ['a variable beside a migrated value', (o) => [2025, o.id], (o) => [2026, o.id], renumber],
  ['a variable beside a renamed value', (o) => [2025, o.id], (o) => [2026, o.code], rename],
  ['a variable in a string with a migrated value', (o) => `2025-${o.id}`, (o) => `2026-${o.id}`, renumber],
];

const MOVING: Case[] = [
  ['another property', byId, (o) => o.shop.toUpperCase()],
  ['another type', byId, (o) => String(o.id)],
  ['the same value twice', byId, (o) => [o.id, o.id]],
  [
    'parts of each type',
    byId,
    (o) => [o.weight, o.total, o.isPaid, o.parent, o.placed, o.hash, o.note, o.number],
  ],
  ['nested values', byId, (o) => [...o.lines[0].skus, o.lines[1].get('sku')]],
  ['sorted values', byId, (o) => [o.due, o.year].toSorted((one, other) => one - other)],
  ['a computed value', byId, (o) => o.title.toLowerCase().replace(' ', '-')],
  ['a migrated value in any function', (o) => o.id * 31, (o) => o.id * 31, renumber],
  ['a replaced value beside a constant', (o) => ['order', o.id], (o) => ['order', o.code], replace],
  ['a replaced value in a string', (o) => `order:${o.id}`, (o) => `order:${o.code}`, replace],
  ['a migration to another kind of key', byId, (o) => ['order', o.code * 31], rename],
  ['a migration that splits the key', (o) => `order:${o.id}`, (o) => ['order', o.code], rename],
  ['a migration from a generated id', () => 'f81d4fae', (o) => `${o.shop}/${o.code}`, rename],
];

/** The numbers of faults before and after `reencode()`, and the keys after it. */
async function outcomeOf([, before, after, migrate]: Case): Promise<unknown[]> {
  warningsOfTest();
  const engine = trialEngine();
  await (await collection(engine, 'orders', { key: before as () => string })).put(ORDER);
  const orders = await collection(engine, 'orders', {
    key: after as () => string,
    ...(migrate && { version: 1, migrate }),
  });
  const faults = await orders.verify();
  await orders.reencode();
  return [faults.length, (await orders.verify()).length, await orders.keys().toArray()];
}

test.for(STAYING)('a document stays with %s', async (each) => {
  expect(await outcomeOf(each)).toEqual([0, 0, [each[1](ORDER as Order)]]);
});

test.for(MOVING)('a document moves with %s', async (each) => {
  const [, , after, migrate] = each;
  expect(await outcomeOf(each)).toEqual([1, 0, [after((migrate?.(ORDER as Order) ?? ORDER) as Order)]]);
});
