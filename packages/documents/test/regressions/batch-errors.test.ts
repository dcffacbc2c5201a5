/** Proves that an error of `putMany` names its document, and that errors about keys name the mistake. */
import { collection } from '@htkv/documents';
import { PlainValues } from '@htkv/documents/internal';
import { expect, test } from 'vitest';
import { z } from 'zod';

import { trialEngine } from '../trial-engine.ts';

const Song = z.object({ id: z.string(), title: z.string(), tags: z.array(z.unknown()) });
const SONGS = ['a', 'b', 'c', 'd'].map((id) => ({ id, title: id, tags: [id] }));
const SHARED = Object.assign(new Error('refused'), { key: 'its own', code: 'APP_REFUSED' });

async function openSongs(place = '', thrown?: unknown) {
  const pass = <Value>(own: string, { id }: { id: string }, value: Value): Value => {
    if (own === place && id === 'c') throw thrown;
    return value;
  };
  return collection(trialEngine(), 'songs', {
    schema: Song.transform((song) => pass('schema', song, song)),
    key: (song) => pass('key', song, song.id),
    indexes: {
      title: { of: (song) => pass('of', song, song.title), unique: true },
      tag: { each: (song) => pass('each', song, song.tags as string[]) },
    },
  });
}

test.for(['schema', 'key', 'of', 'each'])('what the function %s throws names the document', async (place) => {
  const key = place === 'key' ? undefined : 'c';
  for (const thrown of [new RangeError('refused'), SHARED, 'refused', Object.freeze(new Error('refused'))]) {
    const songs = await openSongs(place, thrown);
    const error = (await songs.putMany(SONGS).catch((failure: unknown) => failure)) as Error;
    expect([typeof thrown === 'string' ? error.cause : error, await songs.count()]).toEqual([thrown, 0]);
    if (key !== undefined || thrown !== SHARED) expect(songs.keyOf(error)).toBe(key);
    if (Object.isFrozen(error)) continue;
    expect(error.message).toMatch(/^[^(]+\(position 2 of putMany\)$/);
    expect(error).toMatchObject({ details: { position: 2 } });
  }
  expect(SHARED.key).toBe('its own');
});

test("the application's own details.position is kept", async () => {
  const songs = await openSongs(
    'of',
    Object.assign(new Error('refused'), { details: { position: 'its own' } }),
  );
  for (let round = 0; round < 2; round += 1)
    await expect(songs.putMany(SONGS)).rejects.toMatchObject({ details: { position: 'its own' } });
});

test.for([
  ['an invalid term', { tags: [{}] }, 'c'],
  ['a long term', { title: 'x'.repeat(70_000) }, 'c'],
  ['a duplicate in the batch', { title: 'a' }, 'a'],
  ['a duplicate of a stored document', { title: 'z' }, 'z'],
] as const)('%s has its position', async ([, fault, key]) => {
  const songs = await openSongs();
  await songs.put({ id: 'z', title: 'z', tags: [] });
  const error = await songs
    .putMany(SONGS.with(2, { ...SONGS[2]!, ...(fault as object) }))
    .catch((failure: unknown) => failure);
  expect([songs.keyOf(error), error]).toMatchObject([key, { details: { position: 2 } }]);
});

test('keyOf knows the document of a transaction whose index function throws', async () => {
  const songs = await openSongs('each', new Error('refused'));
  const all = songs.transaction((own) => Promise.all(SONGS.map((song) => own.put(song))));
  expect(await all.catch((error: unknown) => songs.keyOf(error))).toBe('c');
});

test('a batch of plain values names the position', async () => {
  const entries = [
    ['a', 1],
    ['b', undefined],
  ] as const;
  await expect(new PlainValues(trialEngine()).putMany(entries)).rejects.toMatchObject({
    key: 'b',
    details: { position: 1 },
  });
});

test('an error about a plain key or bound mentions no tuple', async () => {
  const values = new PlainValues(trialEngine());
  for (const call of [
    values.has(new Date(Number.NaN)),
    values.count({ lt: Number.NaN }),
    values.put('\uD800', 1),
  ])
    await expect(call).rejects.toThrow(/^a key, bound or indexed value must be/);
  await expect(values.get(['a', Number.NaN])).rejects.toThrow('element 1');
});

type Account = { owner: { id: number }; bank: string };

test.for<(account: Account) => string | readonly [string, number]>([
  (account) => account.bank,
  (account) => [account.bank, account.owner.id],
  (account) => `bank:${account.bank}`,
])('an update that returns only its changes is told to return the whole document (%#)', async (key) => {
  const accounts = await collection(trialEngine(), 'accounts', { key });
  const id = await accounts.put({ owner: { id: 1 }, bank: 'a' });
  await expect(accounts.update(id, () => ({ balance: 1 }) as never)).rejects.toThrow(
    'return the whole document',
  );
});
