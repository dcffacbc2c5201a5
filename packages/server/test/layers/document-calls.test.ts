/** Calls of plain values, collections and `indexed` mean the same whether the engine is in this thread or not. */
import { indexed } from '@htkv/documents';
import { encoded, prefixed } from '@htkv/store';
import { backendOf } from '@htkv/store/internal';
import { describe, expect, test, vi } from 'vitest';

import { handlesAt, isRemote, LOCATIONS } from '../locations.ts';

interface Note {
  id: number;
  tags: string[];
  bytes?: Uint8Array;
  unusual?: bigint;
}

/** The same members, as properties instead of methods. */
type Detached<Calls> = { [Name in keyof Calls & string as `${Name}`]: Calls[Name] };

const NOTES = {
  key: (note: Note) => note.id,
  indexes: {
    number: { of: (note: Note) => note.id, unique: true },
    // It changes its argument, which must not be what is stored.
    last: (note: Note) => note.tags.reverse()[0],
  },
};

describe.each(LOCATIONS)('in %s', (location) => {
  test('the methods of a transaction work without their object', async () => {
    const [db] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    const seen = await db.transaction(async (tx) => {
      const [values, joined] = [{ ...tx }, { ...notes.in({ ...tx }) }];
      const { put, get } = values as Detached<typeof values>;
      const { add, update } = joined as Detached<typeof joined>;
      const { get: lookUp } = joined.by.number as Detached<typeof joined.by.number>;
      await put('count', 1);
      await add({ id: 1, tags: [] });
      await update(1, (note) => ({ ...note, tags: ['a'] }));
      return [await get('count'), await lookUp(1)];
    });
    expect(seen).toEqual([1, { id: 1, tags: ['a'] }]);
  });

  test('the function of an index cannot change a stored document', async () => {
    const [db] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    await notes.put({ id: 1, tags: ['a', 'b'] });
    await notes.update(1, (note) => ({ ...note, tags: [...note.tags, 'c'] }));
    await notes.transaction((tx) => tx.update(1, (note) => ({ ...note, tags: [...note.tags, 'd'] })));
    expect(await notes.get(1)).toEqual({ id: 1, tags: ['a', 'b', 'c', 'd'] });
    expect(await notes.verify()).toEqual([]);
  });

  test('each failed write that nothing awaits fails its transaction', async () => {
    const [db] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    await notes.put({ id: 1, tags: [] });
    const failures: [code: string, write: (tx: Parameters<typeof notes.in>[0]) => unknown][] = [
      ['DOCUMENTS_EXISTS', (tx) => notes.in(tx).add({ id: 1, tags: [] })],
      ['DOCUMENTS_INVALID', (tx) => notes.in(tx).put(undefined as never)],
      ['ENGINE_KEY_ABSENT', (tx) => notes.in(tx).update(2, (note) => note)],
      ['VALIDATION_RANGE', (tx) => notes.in(tx).put({ id: 3, tags: [] }, { ttl: -1 })],
    ];
    for (const [code, write] of failures) {
      const done = db.transaction((tx) => {
        void tx.update('count', () => 1);
        void write(tx);
      });
      await expect(done).rejects.toMatchObject({ code });
    }
    expect([await db.get('count'), await notes.count()]).toEqual([undefined, 1]);
  });

  test('an update that another write overtakes runs again, and keeps the expiry time', async () => {
    const [db] = await handlesAt(location);
    const expiresAt = Date.UTC(2200, 0);
    await db.put('count', 10);
    const [key, ten] = (await db.store.entries({ prefix: 'collections/htkv.values/' }).toArray())[0]!;
    await db.put('count', 1);
    let overtaking: unknown;
    const result = await db.update<number>('count', (count) => {
      // A call of the handle would wait for the update.
      overtaking ??= db.store.put(key, ten, { expiresAt });
      return count! + 1;
    });
    expect([result, await db.update<number>('count', (count) => count! + 1)]).toEqual([11, 12]);
    const [stored] = await db.store.fullEntries({ prefix: 'collections/htkv.values/' }).toArray();
    expect(stored?.[1].expiresAt).toBe(expiresAt);
  });

  test('an update keeps the expiry time if its ttl is null', async () => {
    const [db] = await handlesAt(location);
    const [expiresAt, options] = [Date.UTC(2200, 0), { ttl: null as never }];
    await db.put('count', 1, { expiresAt });
    await db.update('count', () => 2, options);
    await db.transaction((tx) => tx.update('count', () => 3, options));
    const [stored] = await db.store.fullEntries().toArray();
    expect([await db.get('count'), stored?.[1].expiresAt]).toEqual([3, expiresAt]);
  });

  test('a transaction can handle the rejection of an invalid key', async () => {
    const [db] = await handlesAt(location);
    const [words, long] = [await db.collection('words'), 'x'.repeat(70_000)];
    const results = await db.transaction((tx) =>
      Promise.allSettled([
        tx.delete('\ud800'),
        tx.update(long, () => 1),
        words.in(tx).delete(long),
        tx.put(long, 1),
        tx.put('key', () => 1),
      ]),
    );
    expect(results.map(({ status }) => status)).toEqual(Array(5).fill('rejected'));
  });

  test('a callback that fails for want of its own outside write runs again', async () => {
    const [db, other] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    const note = await db.transaction(async (tx) => {
      await tx.get('rate');
      if (tx.attempt === 1) await tx.outside(() => other.put('rate', 2));
      await tx.outside(() => notes.put({ id: 1, tags: [] }));
      return notes.in(tx).update(1, (old) => ({ ...old, tags: ['a'] }));
    });
    expect(note).toEqual({ id: 1, tags: ['a'] });
  });

  test('documents of any size stay intact after later reads', async () => {
    const [db] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    const all = [0, 1, 50, 4_000, 4_100, 70_000, 300_000].flatMap((length, at): Note[] => [
      { id: 2 * at, tags: [], bytes: new Uint8Array(length).fill(at + 1) },
      { id: 2 * at + 1, tags: [], bytes: new Uint8Array(length).fill(at + 9), unusual: 2n ** 70n },
    ]);
    await notes.putMany(all);
    const reads = [
      await Promise.all(all.map(({ id }) => notes.get(id))),
      await Promise.all(all.map(({ id }) => notes.by.number.get(id))),
      await Promise.all(all.map(({ id }) => notes.update(id, (note) => note))),
      await notes.transaction((tx) => Promise.all(all.map(({ id }) => tx.get(id)))),
      (await notes.page()).items,
      (await notes.by.number.page()).items,
    ];
    const digests = (list: readonly (Note | undefined)[]): unknown[] =>
      list.map((note) => ({ ...note, bytes: Buffer.from(note!.bytes!).toString('latin1') }));
    for (const read of reads) expect(digests(read)).toEqual(digests(all));
  });

  test("a program's own decoder gets bytes that it may keep and change", async () => {
    const [db] = await handlesAt(location);
    const value = {
      encode: (numbers: Float64Array) => new Uint8Array(numbers.buffer),
      decode: (bytes: Uint8Array) => new Float64Array(bytes.buffer),
    };
    const vectors = await indexed(encoded(prefixed(db.store, 'vector/'), { key: 'text', value }), {
      first: { of: (numbers) => [numbers[0]!], unique: true },
      length: { of: (numbers) => [numbers.length] },
    });
    const [one, two] = [new Float64Array(20).fill(1), new Float64Array(20).fill(2)];
    await vectors.put('a', one);
    await vectors.transaction((tx) => tx.update('a', (numbers) => numbers.fill(2)));
    expect([await vectors.by.first.get([1]), await vectors.by.first.get([2])]).toEqual([undefined, two]);
    expect(await vectors.by.length.values({ prefix: [20] }).toArray()).toEqual([two]);
    expect(await vectors.verify()).toEqual([]);
  });

  test('only the lease of a job has a durability of its own', async () => {
    const [db] = await handlesAt(location);
    const local = backendOf(db.store).local();
    const [commit, localCommit] = [vi.spyOn(db.store, 'commit'), local && vi.spyOn(local, 'commit')];
    const [jobs, handled] = [db.queue('jobs'), Promise.withResolvers<void>()];
    await jobs.add(1);
    const worker = jobs.work(() => handled.resolve());
    await handled.promise;
    await worker.close();
    const commits =
      localCommit?.mock.calls ??
      commit.mock.calls.map(([commands, options]) => [commands, options?.durability] as const);
    const steps = commits.filter(([commands]) =>
      commands.some(({ key }) => /\/(?:pending|running)\//.test(Buffer.from(key).toString())),
    );
    const lease = isRemote(location) ? 'disk' : 'os';
    expect(steps.map(([, durability]) => durability)).toEqual([undefined, lease, undefined]);
  });
});

test.each(['memory', 'the owner'] as const)(
  'in %s, a write is visible when its call returns',
  async (location) => {
    const [db] = await handlesAt(location);
    const notes = await db.collection('notes', NOTES);
    await notes.put({ id: 0, tags: [] });
    await notes.by.number.get(0);
    const results = await Promise.all([
      db.update<number>('count', (count = 0) => count + 1),
      db.get('count'),
      notes.add({ id: 1, tags: [] }),
      notes.update(1, (note) => ({ ...note, tags: ['a'] })),
      notes.by.number.get(1),
      notes.delete(1),
      notes.has(1),
    ]);
    expect(results).toEqual([1, 1, 1, { id: 1, tags: ['a'] }, { id: 1, tags: ['a'] }, true, false]);
  },
);
