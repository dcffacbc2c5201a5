/** Proves that the sample and the check of an index take nothing else for a changed function. */
import { collection, type CollectionKey } from '@htkv/documents';
import { CodedError, type SingleNodeEngine } from '@htkv/engine';
import { expect, test, vi } from 'vitest';

import { codeOf, trialEngine, warningsOfTest } from './trial-engine.ts';

interface Note {
  readonly id: number;
}

const NOTES = Array.from({ length: 300 }, (_, id) => ({ id }));

function openNotes(engine: SingleNodeEngine, of = (note: Note): number => note.id) {
  return collection(engine, 'notes', { key: (note: Note) => note.id, indexes: { id: { of, unique: true } } });
}

test('a document that expires between two reads is no difference', async () => {
  const warnings = warningsOfTest();
  for (let ticks = 1; ticks < 60; ticks += 1) {
    let [time, step] = [1_800_000_000_000, 0];
    const engine = trialEngine({
      get now() {
        return (time += step);
      },
    });
    await (await openNotes(engine)).put({ id: 1 }, { ttl: ticks });
    step = 1;
    await (await openNotes(engine, (other) => other.id)).ready();
    await engine.close();
  }
  expect(warnings).toEqual([]);
});

test('an entry without a document is no difference', async () => {
  const engine = trialEngine();
  await (await openNotes(engine)).putMany(NOTES);
  await engine.clear({ prefix: 'collections/notes/d/', limit: 3 });
  await expect((await openNotes(engine, (other) => other.id)).ready()).resolves.toBeUndefined();
});

test('a program that may not write checks a new source text once', async () => {
  const engine = trialEngine();
  await (await openNotes(engine)).putMany(NOTES);
  const transaction = engine.transaction.bind(engine);
  vi.spyOn(engine, 'transaction').mockImplementation((body, options) =>
    transaction((tx) => {
      vi.spyOn(tx, 'put').mockImplementation(() => {
        throw new CodedError('AUTH_FORBIDDEN', 'the key may only read');
      });
      return body(tx);
    }, options),
  );
  let calls = 0;
  const [sequence, notes] = [
    engine.latestSequence(),
    await openNotes(engine, (note) => ((calls += 1), note.id)),
  ];
  await notes.ready();
  const checked = calls;
  await notes.ready();
  expect([checked > NOTES.length, calls, engine.latestSequence()]).toEqual([true, checked, sequence]);
});

type KeyOf = (user: { id: number; team: string }) => CollectionKey;

test.for<[string, KeyOf, KeyOf, string]>([
  ['gains a prefix', ({ id }) => id, ({ id }) => `user:${id}`, 'DOCUMENTS_KEY_CHANGED'],
  ['loses a prefix', ({ id }) => `user:${id}`, ({ id }) => id, 'DOCUMENTS_KEY_CHANGED'],
  ['is split', ({ id, team }) => `${team}:${id}`, ({ id, team }) => [team, id], 'DOCUMENTS_KEY_CHANGED'],
  ['has a part from a variable', ({ id }) => [1, id], ({ id }) => [2, id], 'done'],
  ['has a word from a variable', ({ id }) => `1:${id}`, ({ id }) => `2:${id}`, 'done'],
  ['had a suffix for some', ({ id }) => `${id}${id === 2 ? '-b' : ''}`, ({ id }) => `${id}`, 'done'],
])('a key that %s', async ([, before, after, outcome]) => {
  const engine = trialEngine();
  const users = [1, 2, 3].map((id) => ({ id, team: 'red' }));
  await (await collection(engine, 'users', { key: before })).putMany(users);
  expect(await codeOf((await collection(engine, 'users', { key: after })).put(users[0]!))).toBe(outcome);
});
