/**
 * Compares a collection with a map through releases that keep its indexes, often with false statements. The store is killed during the
 * checks, and shared with the previous release.
 */
import { cpSync, statSync } from 'node:fs';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { errorCode, open, type Database } from '@htkv/open';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

interface Item {
  readonly id: number;
  readonly code: number;
  readonly price: number;
  readonly tags: readonly number[];
}

type Items = Awaited<ReturnType<typeof openItems>>;
type Migration = (item: Item) => Item;

const IDS = 300;
const VERSIONS = 4;
const NAMES = ['code', 'price', 'tag'];
const OPTIONS = { durability: 'os', ballastBytes: 0 } as const;

/** Each changes the terms of some documents. Codes stay distinct, and even ones stay even. */
const CHANGES: readonly Migration[] = [
  (item) => ({ ...item, code: item.code % 20 < 4 ? item.code ^ 2 : item.code }),
  (item) => ({ ...item, price: item.id % 17 === 3 ? item.price + 1 : item.price }),
  (item) => ({ ...item, tags: item.id % 13 === 5 ? item.tags.slice(1) : item.tags }),
];

function openItems(db: Database, migrations: readonly Migration[], unchanged?: readonly string[]) {
  const version = migrations.length;
  return db.collection('items', {
    key: (item: Item) => item.id,
    indexes: {
      code: { of: (item) => item.code, unique: true },
      price: (item) => item.price,
      tag: { each: (item) => item.tags },
    },
    ...(version > 0 && {
      version,
      migrate: (old: Item, from: number) =>
        migrations.slice(from, version).reduce((item, change) => change(item), old),
    }),
    ...(unchanged && { unchangedIndexes: { version, names: unchanged } }),
  });
}

async function compare(items: Items, model: ReadonlyMap<number, Item>): Promise<void> {
  const termsOf = {
    code: (item: Item) => [item.code],
    price: (item: Item) => [item.price],
    tag: (item: Item) => item.tags,
  };
  const { code, price, tag } = items.by;
  for (const [name, index] of [
    ['code', code],
    ['price', price],
    ['tag', tag],
  ] as const) {
    const expected = [...model.values()]
      .flatMap((item) => termsOf[name](item).map((term) => ({ term, item })))
      .sort((one, other) => one.term - other.term || one.item.id - other.item.id);
    expect(await index.values({ distinct: false }).toArray(), name).toEqual(expected.map(({ item }) => item));
    expect(await index.count({ distinct: false }), name).toBe(expected.length);
  }
}

async function live(seed: string): Promise<void> {
  let draws = 0;
  const below = (count: number): number => numberOf(`${seed} ${(draws += 1)}`) % count;
  const itemOf = (id: number, code: number): Item => ({
    id,
    code,
    price: below(40),
    tags: [below(3), 3 + below(3)],
  });
  const model = new Map(Array.from({ length: IDS }, (_, id) => [id, itemOf(id, 2 * id)]));
  const migrations: Migration[] = [];
  let directory = freshDirectory();
  let db = await open(directory, OPTIONS);
  onTestFinished(() => db.close());
  let items = await openItems(db, []);
  await items.putMany(model.values());
  let unused = 1;

  /** An index with unchecked terms may admit a duplicate, so the codes are then new ones. */
  async function write(writer: Items, isChecked: boolean): Promise<void> {
    for (let count = below(6); count > 0; count -= 1) {
      const id = below(IDS);
      const next = itemOf(id, isChecked ? 2 * below(IDS) : (unused += 4));
      const isTaken = [...model.values()].some((item) => item.code === next.code && item.id !== id);
      if (below(5) === 0) expect(await writer.delete(id)).toBe(model.delete(id));
      else if (model.has(id) && below(2) === 0)
        model.set(id, await writer.update(id, (item) => ({ ...item, price: next.price })));
      else {
        expect(await writer.put(next).catch(errorCode)).toBe(isTaken ? 'DOCUMENTS_NOT_UNIQUE' : id);
        if (!isTaken) model.set(id, next);
      }
      for (let turns = below(3); turns > 0; turns -= 1) await realTime.nextTurn();
    }
  }

  /** The files of a running store are what a kill leaves. */
  async function kill(): Promise<void> {
    const left = freshDirectory();
    cpSync(directory, left, {
      recursive: true,
      filter: (path) => !path.endsWith('LOCK') && !statSync(path).isSocket(),
    });
    await db.close();
    directory = left;
  }

  while (migrations.length < VERSIONS) {
    const changes = CHANGES.filter(() => below(3) > 0);
    const migration: Migration = (old) => changes.reduce((item, change) => change(item), old);
    const unchanged = NAMES.filter(() => below(5) > 0);
    const previous = items;
    migrations.push(migration);
    for (const [id, item] of model) model.set(id, migration(item));
    items = await openItems(db, migrations, unchanged);
    const refused = [previous.put(itemOf(IDS, -1)), previous.by.code.get(0), previous.by.price.count()];
    expect(await Promise.all(refused.map((call) => call.catch(errorCode)))).toEqual(
      refused.map(() => 'DOCUMENTS_INDEX_UNKNOWN'),
    );
    for (let rounds = below(4); rounds > 0; rounds -= 1) {
      await write(items, false);
      if (below(2) === 0) continue;
      await kill();
      db = await open(directory, OPTIONS);
      items = await openItems(db, migrations, unchanged);
    }
    // Otherwise the next release begins during the check.
    if (below(3) === 0 && migrations.length < VERSIONS) continue;
    await items.ready();
    await write(items, true);
    await compare(items, model);
    expect(await items.verify()).toEqual([]);
    if (below(3) === 0) await items.reencode();
  }
  await db.close();
}

test('no answer is wrong once the check has ended', async () => {
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => spy.mockRestore());
  await forSeeds('changing collections', 10, live);
});
