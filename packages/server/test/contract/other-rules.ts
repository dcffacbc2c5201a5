/** Rules 3 to 6. */
import { setImmediate } from 'node:timers/promises';

import { systemTime, until } from '@htkv/development/real-time';
import { errorCode } from '@htkv/store';
import { clockOf } from '@htkv/store/internal';
import { expect } from 'vitest';

import { accountsIn, itemsIn, type Account, type Round } from './scene.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

/** Rule 3. The model changes only if the transaction is whole. */
export const transactionWithMistake: Round = async ({ place, random, values, fresh }) => {
  const { db } = place.handles;
  const [items, value, kind] = [await itemsIn(db), fresh(), random.below(5)];
  const ending = db.transaction(async (tx) => {
    await tx.put('k0', value);
    if (kind === 0) await db.put('k1', value).catch(() => undefined);
    if (kind === 1) await items.put({ id: 0, rank: 0 }).catch(() => undefined);
    if (kind === 2) await db.get('k1').catch(() => undefined);
    if (kind === 3)
      void tx
        .get('k2')
        .then(() => tx.put('k2', value))
        .catch(() => undefined);
    if (kind === 4) await tx.outside(() => db.put('k1', value));
  });
  const expected =
    kind < 3 ? 'ENGINE_TRANSACTION_BYPASSED' : kind === 3 ? 'ENGINE_TRANSACTION_ENDED' : undefined;
  expect(await ending.catch(errorCode)).toBe(expected);
  if (kind === 4) values.set('k0', value).set('k1', value);
};

/** Rule 4. */
export const killAfterRead: Round = async ({ place, random, values, fresh }) => {
  const { db, other } = place.handles;
  const [value, writer, isQuery] = [fresh(), random.pick([db, other]), random.below(2) === 0];
  const read = async (): Promise<unknown> =>
    isQuery ? (await db.page({ gte: 'k0', lte: 'k0' })).items[0] : db.get('k0');
  const writing = writer.put('k0', value);
  for (let seen = await read(); seen !== value; seen = await read()) {
    expect(seen).toEqual(values.get('k0'));
    await setImmediate();
  }
  await place.kill();
  await writing;
  values.set('k0', value);
};

/** Rule 5. */
export const changedIndex: Round = async ({ place, random }) => {
  const { db } = place.handles;
  const key = ({ id }: Account): number => id;
  if (random.below(2) === 0) {
    const opening = db.collection('accounts', {
      key,
      indexes: { balance: ({ balance }: Account) => -balance - 1 },
    });
    await expect(opening).rejects.toMatchObject({ code: 'DOCUMENTS_INDEX_CHANGED' });
    await accountsIn(db);
    return;
  }
  const name = `notes-${random.below(2 ** 30)}`;
  await (await db.collection(name, { key })).putMany([0, 1, 2].map((id) => ({ id, balance: id })));
  const migrate = (old: Account): Account => {
    if (old.id === 1) throw new RangeError('cannot be migrated');
    return old;
  };
  const notes = await db.collection(name, {
    key,
    version: 1,
    migrate,
    indexes: { balance: ({ balance }: Account) => balance },
  });
  await notes.ready();
  await expect(notes.by.balance.values().toArray()).rejects.toMatchObject({ code: 'DOCUMENTS_BUILD_FAILED' });
  await expect(notes.values().toArray()).rejects.toThrow('cannot be migrated');
};

/** Rule 6: a `ttl` elapses by the store's clock, and not by that of a client. */
export const timePasses: Round = async ({ location, place, values, moveClock, fresh }) => {
  const { db } = place.handles;
  const [isOwnClock, value] = [location !== 'PostgreSQL', fresh()];
  await db.put('brief', value, { ttl: isOwnClock ? MINUTE : 20 });
  await db.update('lasting', () => value, { ttl: 1000 * DAY });
  values.set('lasting', value);
  moveClock(isOwnClock ? 2 * MINUTE : 2000 * DAY);
  if (!isOwnClock) await until(async () => !(await db.has('brief')));
  expect(await db.getMany(['brief', 'lasting'])).toEqual([undefined, value]);
  if (!isOwnClock) moveClock(-2000 * DAY);
};

/** Rule 6. */
export const clockIsCorrected: Round = async (scene) => {
  const { place, values, moveClock, fresh } = scene;
  const { db } = place.handles;
  moveClock(DAY);
  await db.put('k0', values.set('k0', fresh()).get('k0'));
  moveClock(-DAY);
  // A guest or client learns the time from a reply.
  await until(async () => (await db.store.commit([]), clockOf(db.store)() < systemTime() + DAY / 2));
  await timePasses(scene);
};

/** Rule 6: a watch that is resumed after `round` brings a copy of the values up to date. */
export function withResumedWatch(round: Round): Round {
  return async (scene) => {
    const { location, place, values, moveClock, fresh } = scene;
    const mark = async (
      changes: AsyncIterable<{ key: unknown; value?: unknown; type: string }>,
      copy: Map<unknown, unknown>,
    ): Promise<void> => {
      const last = fresh();
      values.set('mark', last);
      // Its expiry follows those of all entries that have expired.
      await place.handles.db.put('end', last, { ttl: 0 });
      await place.handles.db.put('mark', last);
      const awaited = new Set(['end', 'mark']);
      for await (const { type, key, value } of changes) {
        if (type === 'set') copy.set(key, value);
        else if (copy.get(key) === last) awaited.delete(key as string);
        if (type !== 'set') copy.delete(key);
        if (key === 'mark' && value === last) awaited.delete(key);
        if (awaited.size === 0) break;
      }
    };
    const copy = new Map<unknown, unknown>(values);
    const first = place.handles.db.watch({ expiry: true });
    // It is written before the position, and expires after it. The test cannot move the clock of PostgreSQL.
    if (location !== 'PostgreSQL') await place.handles.db.put('session', fresh(), { ttl: MINUTE });
    await mark(first, copy);
    const since = String(first.position);
    await round(scene);
    moveClock(MINUTE);
    await mark(place.handles.db.watch({ since, expiry: true }), copy);
    expect(copy).toEqual(values);
  };
}
