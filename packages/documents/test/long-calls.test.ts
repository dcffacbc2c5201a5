/** Proves that the calls that pass over a collection report their progress, stop when asked, and continue where they were. */
import { collection, type Progress, type ProgressOptions } from '@htkv/documents';
import { realTime } from '@htkv/store/internal';
import { expect, onTestFinished, test, vi } from 'vitest';

import { StoredCollection } from '../src/internal/index.ts';
import { trialEngine, warningsOfTest } from './trial-engine.ts';

interface Note {
  readonly id: number;
  readonly text: string;
}

const NOTES = 600;
const [OLD_KEY, NEW_KEY] = [1, 2].map((byte) => new Uint8Array(32).fill(byte)) as [Uint8Array, Uint8Array];
const key = (note: Note): number => note.id;
const indexes = { length: (note: Note): number => note.text.length };
const migrate = (note: Note): Note => note;

/** Half of the notes are too short to be compressed. */
async function filled(options: object = {}) {
  const engine = trialEngine();
  const notes = await collection(engine, 'notes', { key, ...options });
  await notes.putMany(
    Array.from({ length: NOTES }, (_, id) => ({ id, text: 'a'.repeat(id % 2 === 0 ? 300 : 3) })),
  );
  return engine;
}

test.for(['ready', 'reencode', 'verify', 'repair'] as const)(
  '%s reports its progress, and stops',
  async (name) => {
    const open = async () => collection(await filled(), 'notes', { key, indexes });
    const seen: Progress[] = [];
    await (await open())[name]({ onProgress: (progress) => void seen.push(progress) });
    const { total } = seen.at(-1)!;
    expect(total).toBeGreaterThanOrEqual(NOTES);
    expect(seen.map((each) => each.total)).toEqual(seen.map(() => total));
    const done = seen.map((each) => each.done);
    expect([done, done[0]! < total, done.at(-1)]).toEqual([done.toSorted((a, b) => a - b), true, total]);

    const reason = new Error('enough');
    const controller = new AbortController();
    const stops: ProgressOptions[] = [
      { signal: AbortSignal.abort(reason) },
      { signal: controller.signal, onProgress: () => controller.abort(reason) },
      { onProgress: () => AbortSignal.abort(reason).throwIfAborted() },
    ];
    for (const options of stops) {
      const notes = await open();
      await expect(notes[name](options)).rejects.toBe(reason);
      expect(await notes.by.length.count()).toBe(NOTES);
    }
    const onProgress = (() => Promise.reject(reason)) as () => void;
    await expect((await open())[name]({ onProgress })).rejects.toBe(reason);
    const notes = await open();
    await expect(notes[name]({ onProgress: 1 as never })).rejects.toThrow(TypeError);
    await expect(notes[name]({ signal: 1 as never })).rejects.toThrow(TypeError);
  },
);

test.for<[string, object, object, number]>([
  ['version', {}, { version: 1, migrate }, NOTES],
  ['compression', {}, { compression: true }, NOTES / 2],
  ['no compression', { compression: true }, {}, NOTES / 2],
  ['encryption', {}, { encryption: { masterKey: NEW_KEY } }, NOTES],
  [
    'master key',
    { encryption: { masterKey: OLD_KEY } },
    { encryption: { masterKey: { writing: NEW_KEY, reading: [OLD_KEY] } } },
    NOTES,
  ],
])('reencode continues after an abort: %s', async ([, before, after, outdated]) => {
  const engine = await filled(before);
  const notes = await collection(engine, 'notes', { key, ...after });
  const controller = new AbortController();
  const onProgress = ({ done }: Progress): void => void (done > 0.8 * NOTES && controller.abort());
  const first = engine.latestSequence();
  await expect(notes.reencode({ signal: controller.signal, onProgress })).rejects.toThrow('aborted');
  // The last write is that of the position.
  const written = engine.latestSequence() - first - 1;
  expect(written).toBeGreaterThan(outdated / 2);
  expect([await notes.reencode(), await notes.reencode()]).toEqual([outdated - written, 0]);
});

test('a migration may reduce documents without a key function to one of their values', async () => {
  const notes = await collection<number>(await filled(), 'notes', {
    version: 1,
    migrate: (note: Note) => note.id,
  });
  expect([await notes.reencode(), await notes.values({ limit: 2 }).toArray()]).toEqual([NOTES, [0, 1]]);
});

test('a build that has failed keeps the time of its last step', async () => {
  const clock = { now: 1000 };
  const engine = trialEngine(clock);
  warningsOfTest();
  await (
    await collection(engine, 'notes', { key })
  ).putMany(Array.from({ length: NOTES }, (_, id) => ({ id, text: '' })));
  clock.now = 2000;
  const failing = { id: (note: Note): number => (note.id === 300 ? expect.unreachable() : note.id) };
  const notes = await collection(engine, 'notes', { key, indexes: failing });
  await expect(notes.ready()).rejects.toThrow('cannot be built');
  clock.now = 9000;
  expect(await new StoredCollection('notes').tasks(engine)).toMatchObject([{ done: 288, advancedAt: 2000 }]);
});

test('with applySchema, reencode writes only what the schema changes, even in place', async () => {
  const validate = (note: unknown) => ({
    value: Object.assign(note as Note, (note as Note).id < 7 && { text: 'new' }),
  });
  const notes = await collection(await filled(), 'notes', {
    key,
    schema: { '~standard': { version: 1, validate } },
  });
  expect([
    await notes.reencode({ applySchema: true }),
    await notes.get(6),
    await notes.reencode({ applySchema: true }),
  ]).toEqual([7, { id: 6, text: 'new' }, 0]);
});

test('the stored progress of a build and of a check rises to their totals', async () => {
  const engine = await filled();
  for (const options of [{}, { version: 1, migrate, unchangedIndexes: { version: 1, names: ['length'] } }]) {
    const seen = new Set<string>();
    const commit = engine.transaction.bind(engine);
    const spy = vi.spyOn(engine, 'transaction').mockImplementation(async (...given) => {
      const result = await commit(...given);
      for (const { kind, done, total } of await new StoredCollection('notes').tasks(engine))
        seen.add(`${kind} ${done}/${total}`);
      return result;
    });
    await (await collection(engine, 'notes', { key, indexes, ...options })).ready();
    spy.mockRestore();
    const steps = [0, 8, 24, 48, 80, 120, 168, 224, 288, 360, 440, 528];
    expect([...seen]).toEqual(
      'version' in options
        ? [...steps, ...[0, 128, 256, 384, 512].map((done) => NOTES + done)].map(
            (done) => `check ${done}/1200`,
          )
        : steps.map((done) => `build ${done}/600`),
    );
  }
});

test.for([true, false])('calls that wait long for a build cause one warning; unique: %s', async (unique) => {
  const engine = await filled();
  const warnings = warningsOfTest();
  const { whenever } = realTime;
  const spy = vi
    .spyOn(realTime, 'whenever')
    .mockImplementation((delayMs, task) => (delayMs === 2000 && task(), whenever(delayMs, task)));
  onTestFinished(() => spy.mockRestore());
  const notes = await collection(engine, 'notes', { key, indexes: { id: { of: key, unique } } });
  await Promise.all([notes.by.id.get(1), notes.by.id.count()]);
  expect(warnings).toEqual(['HTKV_INDEX_WAIT']);
});
