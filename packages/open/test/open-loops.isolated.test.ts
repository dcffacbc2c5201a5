/** Proves that a paused loop keeps nothing for writes outside its range, and still notices those that enter it. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { open } from '@htkv/open';
import { expect, onTestFinished, test } from 'vitest';

interface Note {
  user: string;
  id: number;
  rank: number;
  text?: string;
}

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

async function openNotes() {
  const db = await open(':memory:');
  onTestFinished(() => db.close());
  const notes = await db.collection('notes', {
    key: ({ user, id }: Note) => [user, id],
    indexes: { rank: ({ rank }: Note) => rank },
  });
  await notes.putMany([1, 2, 3].map((id) => ({ user: 'ada', id, rank: id })));
  return notes;
}

function heapBytes(): number {
  collectGarbage();
  return process.memoryUsage().heapUsed;
}

test.for(['keys', 'an index'])('loops over %s keep nothing for other writes', async (kind) => {
  const notes = await openNotes();
  const write = async (user: string): Promise<number> => {
    const before = heapBytes();
    for (let id = 0; id < 500; id += 1) await notes.put({ user, id, rank: 100 + id });
    return heapBytes() - before;
  };
  await write('bob');
  for (let count = 0; count < 200; count += 1) {
    const query = kind === 'keys' ? notes.values({ prefix: ['ada'] }) : notes.by.rank.values({ lt: 10 });
    const loop = query[Symbol.asyncIterator]();
    onTestFinished(async () => void (await loop.return?.()));
    await loop.next();
  }
  // A remembered key takes at least 50 bytes in each loop, which makes 5 MB.
  expect(await write('grace')).toBeLessThan(1_500_000);
});

test('a document that enters the range by way of other places is not yielded, and one within it is current', async () => {
  const notes = await openNotes();
  const seen: string[] = [];
  for await (const { user, id, text = '' } of notes.by.rank.values({ lt: 10 })) {
    seen.push(`${user} ${id} ${text}`.trim());
    if (seen.length > 1) continue;
    for (const rank of [50, 60, 5]) {
      await notes.put({ user: 'ada', id: 1, rank });
      await notes.put({ user: 'bob', id: 1, rank });
    }
    await notes.put({ user: 'ada', id: 2, rank: 70 });
    await notes.put({ user: 'ada', id: 2, rank: 6 });
    await notes.put({ user: 'ada', id: 3, rank: 3, text: 'changed' });
  }
  expect(seen).toEqual(['ada 1', 'ada 3 changed', 'ada 2']);
});
