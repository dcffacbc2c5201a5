/**
 * Compares a collection with a map on every kind of store, through releases whose migrations fail for some documents, their corrections
 * and rollbacks, and loops that write what they query.
 */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { collection } from '@htkv/documents';
import { errorCode, prefixed, type KvStore } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { KINDS, openTwo } from './kinds-of-store.ts';

interface Item {
  readonly id: number;
  readonly code: number;
  readonly price: number;
}

interface Release {
  readonly version: number;
  /** Its migration throws, or loses the document, for the ids with this remainder. */
  readonly failsAt?: number;
}

const IDS = 30;

/** Odd versions negate the price, so each even one is a rollback. */
function migrate(item: Item, from: number, { version, failsAt }: Release): Item {
  if (item.id % 7 === failsAt) {
    if (item.id % 3 === 0) throw new Error('cannot migrate');
    return (item.id % 3 === 1 ? null : false) as never;
  }
  return (version - from) % 2 === 0 ? item : { ...item, price: 0 - item.price };
}

/** With `shifted`, the function of the prices yields another term for that document. */
async function deploy(store: KvStore, release: Release, shifted?: number) {
  const items = await collection(store, 'items', {
    key: (item: Item) => item.id,
    indexes: {
      code: { of: (item) => item.code, unique: true },
      price: (item) => item.price + Number(item.id === shifted),
    },
    version: release.version,
    migrate: (old: Item, from) => migrate(old, from, release),
  });
  await items.ready();
  return items;
}

async function live(stores: KvStore[], seed: string): Promise<void> {
  let draws = 0;
  const below = (count: number): number => numberOf(`${seed} ${(draws += 1)}`) % count;
  let release: Release = { version: 2 };
  let items = await deploy(stores[0]!, release);
  const model = new Map<number, { item: Item; version: number }>();
  const store = (item: Item): Item =>
    model.set(item.id, { item, version: release.version }).get(item.id)!.item;
  const isFailing = (id: number): boolean =>
    model.get(id)!.version < release.version && id % 7 === release.failsAt;
  const readable = (order: keyof Item): Item[] =>
    [...model.values()]
      .filter(({ item }) => !isFailing(item.id))
      .map(({ item, version }) => (version === release.version ? item : migrate(item, version, release)))
      .sort((one, other) => one[order] - other[order] || one.id - other.id);
  const redeploy = async (next: Release): Promise<void> =>
    void (items = await deploy(stores[below(2)]!, (release = next)));

  async function write(): Promise<void> {
    for (let count = 0; count < 4; count += 1) {
      const next = { id: below(IDS), code: below(2 * IDS), price: below(50) };
      const isTaken = [...model.values()].some(({ item }) => item.code === next.code && item.id !== next.id);
      expect(await items.put(next).catch(errorCode)).toBe(isTaken ? 'DOCUMENTS_NOT_UNIQUE' : store(next).id);
    }
    const id = below(IDS);
    if (model.has(id) && isFailing(id))
      await expect(items.update(id, (item) => ({ ...item, id }))).rejects.toMatchObject({ key: id });
    expect(await items.delete(id)).toBe(model.delete(id));
  }

  /** The collection is small, so the sample has every document. */
  async function changeFunction(): Promise<void> {
    const id = below(IDS);
    const outcome = await deploy(stores[below(2)]!, release, id).then(() => 'opened', errorCode);
    expect(outcome).toBe(model.has(id) && !isFailing(id) ? 'DOCUMENTS_INDEX_CHANGED' : 'opened');
  }

  async function loop(isTransaction: boolean): Promise<void> {
    // Loops are refused while a document fails.
    for (const { item } of model.values()) if (isFailing(item.id)) await items.put(store(item));
    const [before, reverse] = [readable('price'), below(2) === 0];
    const moved = new Map(
      before
        .filter(() => below(2) === 0)
        .map((item) => [item.id, { ...item, price: item.price + (reverse ? -1 : 1) * below(200) }]),
    );
    const run = async (target: typeof items | ReturnType<typeof items.in>): Promise<Item[]> => {
      const seen: Item[] = [];
      for await (const item of target.by.price.values({ reverse })) {
        if (seen.push(item) > IDS) break;
        if (moved.has(item.id)) await target.put(moved.get(item.id)!);
        // A document that is written before its turn must still come.
        if (seen.length === 1) await target.put(before.at(reverse ? 0 : -1)!);
      }
      return seen;
    };
    expect(await (isTransaction ? items.transaction(run) : run(items))).toEqual(
      reverse ? before.toReversed() : before,
    );
    for (const item of [before.at(reverse ? 0 : -1)!, ...moved.values()]) store(item);
  }

  async function reencode(): Promise<void> {
    const failing = [...model.keys()].filter(isFailing);
    const outdated = [...model.values()].filter(({ version }) => version !== release.version);
    expect(await items.reencode().catch((error) => [items.keyOf(error)])).toEqual(
      failing.length === 0 ? outdated.length : [Math.min(...failing)],
    );
    for (const item of readable('id')) store(item);
  }

  const uses = [write, write, () => loop(false), () => loop(true), reencode, changeFunction];
  await items.putMany(Array.from({ length: IDS }, (_, id) => store({ id, code: id, price: below(50) })));
  for (let step = 0; step < 12; step += 1) {
    if (step % 6 === 0) await redeploy({ version: release.version + 1, failsAt: below(7) });
    // A corrected migration, or a rollback.
    else if (step % 6 === 4) await redeploy({ version: release.version + below(2) });
    else await uses[below(uses.length)]!();
    const failing = [...model.keys()].filter(isFailing);
    const keyOf = (error: unknown): unknown => ({ refusedFor: items.keyOf(error) });
    const [refusal, found] = [{ refusedFor: Math.min(...failing) }, readable('id')[below(5)]!];
    expect(await items.by.code.get(found.code)).toEqual(found);
    expect([
      await (async () => items.values().toArray())().catch(keyOf),
      await items.by.code.values().toArray().catch(keyOf),
      await items.by.price.values().toArray().catch(keyOf),
      new Set((await items.verify()).map(({ kind, key }) => `${kind} ${key}`)),
    ]).toEqual([
      ...(['id', 'code', 'price'] as const).map((order) => (failing.length > 0 ? refusal : readable(order))),
      new Set(failing.map((id) => `unreadable ${id}`)),
    ]);
  }
}

test.for([...KINDS, 'a shared store'] as const)(
  'on %s, a collection agrees with its model through migrations and loops',
  async (kind) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    const stores = await openTwo(kind);
    await forSeeds(`collection model on ${kind}`, kind === 'an engine' ? 10 : 1, (seed) =>
      live(
        stores.map((store) => prefixed(store, `${seed}/`)),
        seed,
      ),
    );
    const codes = new Set(warn.mock.calls.map(([, options]) => errorCode(options)));
    // That one depends on how long a build takes.
    codes.delete('HTKV_INDEX_WAIT');
    expect(codes).toEqual(new Set(['DOCUMENTS_BUILD_FAILED']));
  },
);
