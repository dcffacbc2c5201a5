/** Proves on every kind of store that short calls of `reencode()` finish it, whatever happens to the collection between them. */
import { forSeeds, numberOf } from '@htkv/development/trials';
import { collection, type CollectionOptions, type Progress } from '@htkv/documents';
import { StoredCollection } from '@htkv/documents/internal';
import { CodedError, errorCode, prefixed, type KvStore } from '@htkv/engine';
import { expect, onTestFinished, test, vi } from 'vitest';

import { KINDS, openTwo } from './kinds-of-store.ts';

interface Note {
  readonly id: number;
  readonly text: string;
}

type Options = CollectionOptions<Note, number, object, Note>;

const POSITION = 'collections/notes/d#/progress/0';
const STOPPED = new Error('time is up');
const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte)) as [Uint8Array, Uint8Array];
const same = (note: Note): Note => note;
const notesFrom = (count: number): Note[] =>
  Array.from({ length: count }, (_, id) => ({ id, text: 'a'.repeat(200) }));

/** The key function runs once for each document that a call passes, so it can stop the call after any number of them. */
async function notesIn(store: KvStore, options: Options = {}) {
  let onKey: ((id: number) => void) | undefined;
  const key = (note: Note): number => (onKey?.(note.id), note.id);
  const notes = await collection(store, 'notes', { ...options, key });
  const pass = async (count: number, more = {}): Promise<{ outcome: unknown; ids: number[] }> => {
    const [controller, ids] = [new AbortController(), new Set<number>()];
    onKey = (id) => void (ids.add(id).size >= count && controller.abort(STOPPED));
    const outcome = await notes
      .reencode({ signal: controller.signal, ...more })
      .catch((error: unknown) => error);
    onKey = undefined;
    return { outcome, ids: [...ids] };
  };
  /** The outcome of the first call that is not stopped. */
  const finish = async (count: number, callsMax: number, more = {}): Promise<unknown> => {
    for (let call = 0; call < callsMax; call += 1) {
      const { outcome } = await pass(count, more);
      if (outcome !== STOPPED) return outcome;
    }
    return 'no end';
  };
  return { notes, pass, finish };
}

async function filled(count: number, options?: Options) {
  const [store] = await openTwo('an engine');
  const { notes: old } = await notesIn(store, options);
  await old.putMany(notesFrom(count));
  return { store, old };
}

async function live(stores: KvStore[], seed: string): Promise<void> {
  let draws = 0;
  const below = (count: number): number => numberOf(`${seed} ${(draws += 1)}`) % count;
  const count = 1 + below(12);
  const { notes: old } = await notesIn(stores[0]!, { encryption: { masterKey: OLD_KEY } });
  await old.putMany(notesFrom(count));
  const failing = new Set(below(2) === 0 ? [] : [below(count), below(count)]);
  const migrate = (note: Note): Note => (failing.has(note.id) ? (null as never) : note);
  const masterKey = { writing: NEW_KEY, reading: [OLD_KEY] };
  const open = (compression = false) =>
    notesIn(stores[below(2)]!, { version: 1, migrate, encryption: { masterKey }, compression });
  for (let step = below(8); step > 0; step -= 1) {
    const calls = await Promise.all(Array.from({ length: 1 + below(2) }, () => open(below(6) === 0)));
    await Promise.all(calls.map(({ pass }) => pass(1 + below(4))));
    if (below(4) === 0) failing.delete(Math.min(...failing));
  }
  const { notes, pass, finish } = await open();
  const isLong = below(3) === 0;
  if (isLong) {
    const id = below(count);
    await notes.delete(id);
    await old.put(notesFrom(count)[id]!);
  }
  // A failed document is tried again by each call, and takes one of its turns.
  const outcome = isLong ? (await pass(Infinity)).outcome : await finish(2 + below(3), 2 * count + 1);
  expect(failing.size === 0 ? typeof outcome : failing.has(notes.keyOf(outcome)!)).toBe(
    failing.size === 0 ? 'number' : true,
  );
  const rest = { version: 1, migrate: () => expect.unreachable(), encryption: { masterKey: NEW_KEY } };
  const { notes: strict } = await notesIn(stores[1]!, rest);
  await Promise.all(Array.from(failing, (id) => strict.delete(id)));
  expect([await strict.values().toArray(), await strict.reencode()]).toEqual([
    notesFrom(count).filter(({ id }) => !failing.has(id)),
    0,
  ]);
  expect(await stores[0]!.has(POSITION)).toBe(false);
}

test.for([...KINDS, 'a shared store'] as const)('on %s, short calls finish', async (kind) => {
  const stores = await openTwo(kind);
  await forSeeds(`short reencodes on ${kind}`, kind === 'an engine' ? 60 : 3, (seed) =>
    live(
      stores.map((store) => prefixed(store, `${seed}/`)),
      seed,
    ),
  );
});

test.for<[string, Options, object, number]>([
  ['nothing', {}, {}, 3],
  ['the version', { version: 2 }, {}, 0],
  ['compression', { compression: true }, {}, 0],
  ['the master key', { encryption: { masterKey: { writing: NEW_KEY, reading: [OLD_KEY] } } }, {}, 0],
  ['a key for reading', { encryption: { masterKey: { writing: OLD_KEY, reading: [NEW_KEY] } } }, {}, 3],
  ['applySchema', {}, { applySchema: true }, 0],
  ['applyKey', {}, { applyKey: true }, 0],
])('after a change of %s, the next call begins at the right document', async ([, changes, more, first]) => {
  const { store } = await filled(8);
  const options = { version: 1, migrate: same, encryption: { masterKey: OLD_KEY } };
  await (await notesIn(store, options)).pass(3);
  expect((await (await notesIn(store, { ...options, ...changes })).pass(1, more)).ids).toEqual([first]);
});

test('short calls find what an older process wrote behind the position, and what a new schema changes', async () => {
  const { store, old } = await filled(8, { encryption: { masterKey: OLD_KEY } });
  const masterKey = { writing: NEW_KEY, reading: [OLD_KEY] };
  const { notes, pass, finish } = await notesIn(store, { encryption: { masterKey } });
  await pass(5);
  await old.put({ id: 1, text: 'late' });
  expect([await finish(2, 9), await notes.reencode()]).toEqual([0, 0]);

  const withText = (text: string) => {
    const validate = (note: unknown) => ({ value: { ...(note as Note), text } });
    return notesIn(store, {
      encryption: { masterKey: NEW_KEY },
      schema: { '~standard': { version: 1, validate } },
    });
  };
  await (await withText('first')).pass(5, { applySchema: true });
  await (await withText('second')).finish(2, 9, { applySchema: true });
  expect(new Set((await notes.values().toArray()).map(({ text }) => text))).toEqual(new Set(['second']));
});

test('short calls move documents whose new keys are still taken', async () => {
  const { store } = await filled(6);
  const { notes, finish } = await notesIn(store, {
    version: 1,
    migrate: (note: Note) => ({ ...note, id: note.id + 1 }),
  });
  expect([await finish(2, 60), await notes.keys().toArray()]).toEqual([0, [1, 2, 3, 4, 5, 6]]);
});

test('a call that never ends has stored its position, and the progress of the next continues from there', async () => {
  const { store } = await filled(1500);
  const { promise: reached, resolve } = Promise.withResolvers<void>();
  let hangsAt = Infinity;
  const validate = (note: unknown) =>
    (note as Note).id < hangsAt ? { value: note as Note } : new Promise<never>(() => resolve());
  const options = { version: 1, migrate: same };
  const { notes: killed } = await notesIn(store, {
    ...options,
    schema: { '~standard': { version: 1, validate } },
  });
  hangsAt = 1100;
  void killed.reencode();
  await reached;
  const stored = new StoredCollection('notes');
  expect([await stored.isConsistent(store), await stored.tasks(store)]).toEqual([true, []]);
  const seen: Progress[] = [];
  const { outcome, ids } = await (
    await notesIn(store, options)
  ).pass(Infinity, { onProgress: seen.push.bind(seen) });
  expect([ids[0], outcome, seen[0], seen.at(-1)]).toEqual([
    1024,
    476,
    { done: 1152, total: 3000 },
    { done: 3000, total: 3000 },
  ]);
});

test('an invalid position, or one from before a clear, makes no call miss a document', async () => {
  const { store, old } = await filled(8);
  const { notes, pass, finish } = await notesIn(store, { version: 1, migrate: same });
  await store.put(POSITION, 'garbage');
  expect((await pass(5)).ids[0]).toBe(0);
  await notes.clear();
  await old.putMany(notesFrom(3));
  expect([await finish(2, 4), await notes.reencode(), await store.has(POSITION)]).toEqual([0, 0, false]);
});

test('a store that refuses the position still gets its documents rewritten, with a warning for a stopped call', async () => {
  const { store } = await filled(8);
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  vi.spyOn(store, 'put').mockRejectedValue(new CodedError('STORAGE_FULL', 'no room'));
  const { notes, pass } = await notesIn(store, { version: 1, migrate: same });
  expect([(await pass(3)).outcome, await notes.reencode()]).toEqual([STOPPED, 5]);
  expect(warn.mock.calls.map(([warning, options]) => errorCode(options ?? warning))).toEqual([
    'STORAGE_FULL',
  ]);
});
