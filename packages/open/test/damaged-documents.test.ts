/** Only a write without a condition replaces a damaged document, in the owner as in a guest. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshDirectory } from '@htkv/development/fresh-directory';
import { open, type Database } from '@htkv/open';
import { expect, test, vi } from 'vitest';

interface Note {
  readonly id: number;
  readonly text: string;
}

const OPTIONS = { ballastBytes: 0, memoryBudget: 2 ** 22 };
const notesOf = (db: Database) =>
  db.collection('notes', { key: ({ id }: Note) => id, indexes: { length: ({ text }) => text.length } });

async function damagedStore(textLength: number): Promise<string> {
  const directory = freshDirectory();
  const db = await open(directory, OPTIONS);
  await (await notesOf(db)).add({ id: 1, text: 'MARKER'.padEnd(textLength) });
  // Enough for a checkpoint, so that opening does not read the document.
  for (let batch = 0; batch < 10; batch += 1)
    await db.putMany(Array.from({ length: 250 }, (_, id) => [[batch, id], 'x'.repeat(2_000)] as const));
  await db.close();
  for (const name of readdirSync(directory).filter((each) => /^(?:segment|value)-/.test(each))) {
    const bytes = readFileSync(join(directory, name));
    const at = bytes.indexOf('MARKER');
    if (at >= 0) writeFileSync(join(directory, name), bytes.with(at, 0));
  }
  return directory;
}

test.for([
  { textLength: 100, code: 'STORAGE_CORRUPT' },
  { textLength: 400_000, code: 'DOCUMENTS_EXISTS' },
])('add refuses the key of a damaged document: %j', async ({ textLength, code }) => {
  using _ = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const directory = await damagedStore(textLength);
  await using owner = await open(directory, OPTIONS);
  // Other options make it a guest.
  await using guest = await open(directory, { ...OPTIONS, timeoutMs: 60_000 });
  const [own, others] = [await notesOf(owner), await notesOf(guest)];
  const note = { id: 1, text: 'new' };
  await expect(own.add(note)).rejects.toMatchObject({ code });
  // After a duplicate, the owner's additions read first.
  await own.add({ ...note, id: 2 });
  await expect(own.add({ ...note, id: 2 })).rejects.toMatchObject({ code: 'DOCUMENTS_EXISTS' });
  for (const notes of [own, others]) await expect(notes.add(note)).rejects.toMatchObject({ code });
  await expect(own.get(1)).rejects.toMatchObject({ code: 'STORAGE_CORRUPT' });
  await own.put(note);
  expect(await own.get(1)).toEqual(note);
});

test.for([100, 400_000])(
  'putMany replaces a damaged document of %i bytes between new ones',
  async (textLength) => {
    using _ = vi.spyOn(process, 'emitWarning').mockReturnValue();
    await using db = await open(await damagedStore(textLength), OPTIONS);
    const notes = await notesOf(db);
    const all = [0, 1, 2].map((id) => ({ id, text: 'new' }));
    await notes.putMany(all);
    expect(await notes.by.length.values({ gte: 3, lte: 3 }).toArray()).toEqual(all);
  },
);
