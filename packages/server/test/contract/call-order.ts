/** Rule 2: calls that are made together give the results of a sequential store. */
import { setImmediate } from 'node:timers/promises';

import type { Database, DatabaseTransaction } from '@htkv/open';
import { errorCode } from '@htkv/store';
import { expect } from 'vitest';

import { accept, itemsIn, type Item, type Round, type Scene } from './scene.ts';

type Items = Awaited<ReturnType<typeof itemsIn>>;
type Target = {
  readonly values: Database | DatabaseTransaction;
  readonly items: Items | ReturnType<Items['in']>;
};
/** It changes the model, and has the result that the call must give. */
type Call = (scene: Scene, id: number) => [expected: unknown, make: (target: Target) => Promise<unknown>];

const KEYS = 3;
/** It takes a server longer to receive. */
const LONG = 'x'.repeat(200_000);

const removed = (map: Map<unknown, unknown>, keys: readonly unknown[]): number =>
  keys.filter((key) => map.delete(key)).length;
const next = (old: unknown): number => (typeof old === 'number' ? 3 * old + 1 : 0) % 1009;
const itemOf = ({ random, fresh }: Scene, id: number): Item => ({
  id,
  rank: random.below(2),
  text: String(fresh()),
});

const CALLS: Readonly<Record<string, Call>> = {
  get: ({ values }, id) => [values.get(`k${id}`), (to) => to.values.get(`k${id}`)],
  getEntry: ({ values }, id) => [
    values.get(`k${id}`),
    async (to) => (await to.values.getEntry(`k${id}`))?.value,
  ],
  has: ({ values }, id) => [values.has(`k${id}`), (to) => to.values.has(`k${id}`)],
  getMany: ({ values }) => [[values.get('k0'), values.get('k1')], (to) => to.values.getMany(['k0', 'k1'])],
  put({ values, random, fresh }, id) {
    const value = random.below(4) === 0 ? LONG : fresh();
    values.set(`k${id}`, value);
    return [undefined, (to) => to.values.put(`k${id}`, value)];
  },
  putMany({ values, fresh }) {
    const entries = ['k1', 'k2'].map((key) => [key, fresh()] as const);
    for (const [key, value] of entries) values.set(key, value);
    return [undefined, (to) => to.values.putMany(entries)];
  },
  update: ({ values }, id) => [
    values.set(`k${id}`, next(values.get(`k${id}`))).get(`k${id}`),
    (to) => to.values.update(`k${id}`, next),
  ],
  delete: ({ values }, id) => [values.delete(`k${id}`), (to) => to.values.delete(`k${id}`)],
  clear: ({ values }, id) => [
    removed(values, [`k${id}`, `k${id + 1}`]),
    (to) => to.values.clear({ gte: `k${id}`, lte: `k${id + 1}` }),
  ],
  'get an item': ({ items }, id) => [items.get(id), (to) => to.items.get(id)],
  'has an item': ({ items }, id) => [items.has(id), (to) => to.items.has(id)],
  'put an item'(scene, id) {
    const item = itemOf(scene, id);
    scene.items.set(id, item);
    return [id, (to) => to.items.put(item)];
  },
  'put items'(scene) {
    const all = [itemOf(scene, 0), itemOf(scene, 1)];
    for (const item of all) scene.items.set(item.id, item);
    return [[0, 1], (to) => to.items.putMany(all)];
  },
  'add an item'(scene, id) {
    const [item, isTaken] = [itemOf(scene, id), scene.items.has(id)];
    if (!isTaken) scene.items.set(id, item);
    return [isTaken ? 'DOCUMENTS_EXISTS' : id, (to) => to.items.add(item)];
  },
  'update an item'({ items }, id) {
    const change = (item: Item): Item => ({ ...item, rank: 1 - item.rank, text: `${item.text}+` });
    const changed = items.has(id) ? items.set(id, change(items.get(id)!)).get(id) : 'ENGINE_KEY_ABSENT';
    return [changed, (to) => to.items.update(id, change)];
  },
  'delete an item': ({ items }, id) => [items.delete(id), (to) => to.items.delete(id)],
  'clear the items': ({ items }) => [removed(items, [...items.keys()]), (to) => to.items.clear()],
  'clear a rank'({ items }, id) {
    const ids = [...items.values()].filter(({ rank }) => rank === id % 2).map((item) => item.id);
    return [removed(items, ids), (to) => to.items.by.rank.clear({ eq: id % 2 })];
  },
};

export const callsTogether: Round = async (scene) => {
  const { random, place } = scene;
  const { db } = place.handles;
  let validations = 0;
  // Later calls may finish their validation first.
  const later = async (item: unknown): Promise<{ value: Item }> => {
    if ((validations += 1) % 2 === 1) await setImmediate();
    return accept(item);
  };
  const items = await itemsIn(db, random.below(3) === 0 ? later : accept);
  const names = Array.from({ length: 24 }, () => random.pick(Object.keys(CALLS)));
  const calls = names.map((name) => CALLS[name]!(scene, random.below(KEYS)));
  const makeAll = (target: Target): Promise<unknown[]> =>
    Promise.all(calls.map(([, make]) => make(target).catch(errorCode)));
  const isJoined = random.below(4) === 0;
  const results = await (isJoined
    ? db.transaction((tx) => makeAll({ values: tx, items: items.in(tx) }))
    : makeAll({ values: db, items }));
  const shown = (result: unknown, at: number): string =>
    `${isJoined ? 'tx ' : ''}${names[at]}: ${JSON.stringify([result]).replaceAll(LONG, 'long')}`;
  expect(results.map(shown)).toEqual(calls.map(([expected], at) => shown(expected, at)));
};
