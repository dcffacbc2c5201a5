/**
 * Proves that a write outside the ranges of open loops costs about the same, however many they are. All loops of a thread share
 * one tree, whose shape and content depend on the earlier ones, so this file needs a process of its own.
 */
import { collection } from '@htkv/documents';
import { Span, WriteLog } from '@htkv/store/internal';
import { expect, test, vi } from 'vitest';

import { trialEngine } from '../trial-engine.ts';

interface Note {
  user: string;
  id: number;
  rank: number;
}

function openNotes() {
  return collection(trialEngine(), 'notes', {
    key: ({ user, id }: Note) => [user, id],
    indexes: { rank: ({ rank }: Note) => rank },
  });
}

test.for(['keys', 'an index'])('a write outside 256 loops over %s is compared with few', async (kind) => {
  const notes = await openNotes();
  const comparisonsBeside = async (count: number): Promise<number> => {
    const ids = Array.from({ length: count }, (_, at) => 1_000 + 10 * at);
    await notes.putMany(
      ids.flatMap((id) => [id, id + 1].map((rank) => ({ user: `u${id}`, id: rank, rank }))),
    );
    const loops = ids.map((id) => {
      const query =
        kind === 'keys'
          ? notes.values({ prefix: [`u${id}`] })
          : notes.by.rank.values({ gte: id, lt: id + 2 });
      return query[Symbol.asyncIterator]();
    });
    for (const loop of loops) await loop.next();
    // Between the ranges. The first write tells each loop over an index that it has missed one.
    const write = (id: number): Promise<unknown> => notes.put({ user: 'u1035', id, rank: 1_035 });
    await write(0);
    const spies = [vi.spyOn(Span.prototype, 'overlaps'), vi.spyOn(WriteLog.prototype, 'isInRange')];
    await write(count);
    await notes.transaction((tx) => tx.put({ user: 'u1035', id: count + 1, rank: 1_035 }));
    const comparisons = spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
    for (const spy of spies) spy.mockRestore();
    for (const loop of loops) await loop.return?.();
    return comparisons;
  };
  expect(await comparisonsBeside(0)).toBe(0);
  const few = await comparisonsBeside(16);
  expect(await comparisonsBeside(256)).toBeLessThan(3 * few);
});

test('a loop over an index notices a change of a result after writes that it has left out', async () => {
  const notes = await openNotes();
  await notes.putMany([1, 2, 3, 4].map((id) => ({ user: 'ada', id, rank: id })));
  const users: string[] = [];
  for await (const note of notes.by.rank.values({ lt: 10 })) {
    users.push(note.user + ((note as { mark?: string }).mark ?? ''));
    for (const id of [1, 2]) await notes.put({ user: 'grace', id, rank: 100 });
    if (note.id < 4) await notes.put({ user: 'ada', id: note.id + 1, rank: note.id + 1, mark: '!' } as Note);
  }
  expect(users).toEqual(['ada', 'ada!', 'ada!', 'ada!']);
});
