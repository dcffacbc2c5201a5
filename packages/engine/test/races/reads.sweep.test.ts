/**
 * Proves that a read without the lock validates every answer: each reading call, of a key in each state, is overtaken
 * by each action of another thread, at each point at which that is possible.
 */
import { forCases } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { describe, expect, test } from 'vitest';

import { lentEntries, lentValue, lentValues } from '../lent-text.ts';
import { interruptEverywhere, type Race } from './interrupted-read.ts';
import { ACTORS, compact, type Actor } from './read-actors.ts';
import { evictAll, ReadStage, STATES, type KeyState } from './read-stage.ts';

/** The engine inherits its reading calls from the same class as its snapshots. */
type Read = (reader: SingleNodeEngine, key: string) => unknown;

const POINT_READS: Record<string, Read> = {
  get: (reader, key) => reader.get(key),
  getString: (reader, key) => reader.getString(key),
  getInto: (reader, key) => {
    const target = Buffer.alloc(34_000);
    const length = reader.getInto(key, target, 1);
    return [length, target];
  },
  // A single key would be looked up by itself.
  getMany: (reader, key) => reader.getMany([key, 'absent']),
  has: (reader, key) => reader.has(key),
  hasMany: (reader, key) => reader.hasMany([key]),
  getEntry: (reader, key) => reader.getEntry(key),
  readEntry: (reader, key) => reader.readEntry(Buffer.from(key)),
  getHeld: (reader, key) => reader.getHeld(key),
};

/** These collect their entries under the writer lock, and then look up what has changed, or has a file of its own. */
const RANGE_READS: Record<string, Read> = {
  getPrefix: (reader, prefix) => reader.getPrefix(prefix),
  entries: (reader, prefix) => [...reader.entries({ prefix })],
  keys: (reader, prefix) => [...reader.keys({ prefix })],
  values: (reader, prefix) => [...reader.values({ prefix })],
  versions: (reader, prefix) => [...reader.versions({ prefix })],
  heads: (reader, prefix) => [...reader.heads({ prefix })],
  fullEntries: (reader, prefix) => [...reader.fullEntries({ prefix })],
  heldEntries: (reader, prefix) => [...reader.heldEntries({ prefix })],
  count: (reader, prefix) => reader.count({ prefix }),
  readWhenOrdered: (reader, prefix) => reader.readWhenOrdered((ordered) => [...ordered.entries({ prefix })]),
};

/** The four ways to look up a key, which meet every state. The other calls differ only in what they do with the record. */
const LOOKUPS = new Set(['get', 'getMany', 'has', 'getEntry']);
const RECORD_STATES: readonly KeyState[] = ['not written yet', 'in the read cache', 'in a file of its own'];
/** A snapshot finds the newer record as the engine does, and follows its link. */
const OLDER_STATES: readonly KeyState[] = [
  'not written yet',
  'never written',
  'on disk',
  'in a file of its own',
];

const READS = { ...POINT_READS, ...RANGE_READS };
const stages: ReadStage[] = [];

test('every reading call is tried', () => {
  const reader: unknown = Object.getPrototypeOf(Object.getPrototypeOf(SingleNodeEngine.prototype));
  expect(['constructor', ...Object.keys(READS)].toSorted()).toEqual(
    Object.getOwnPropertyNames(reader).toSorted(),
  );
});

test('the keys are in the states that they are named after', () => {
  expect(costOf('in memory')).toEqual([0, 0, 0]);
  expect(costOf('on disk')).toEqual([1, 1, 0]);
  expect(costOf('on disk and read once')).toEqual([1, 0, 1]);
  expect(costOf('in the read cache')).toEqual([0, 0, 2]);
  expect(costOf('in a file of its own')).toEqual([1, 1, 0]);
  expect(costOf('behind a key with its hash')[0]).toBe(1);
  const stage = stageFor('evicted from the index');
  const { engine } = stage.reset().attach(stage.handle);
  const hash = engine.hashOf(stage.keyOf('evicted from the index'));
  expect(engine.parts.store.context.index.table.find(hash, { matches: () => true })).toBe(0);
});

describe.for(Object.entries(READS))('%s', ([name, read]) => {
  const fewStates = RECORD_STATES.filter((state) => name in POINT_READS || state !== 'in the read cache');
  const [states, olderStates] = LOOKUPS.has(name) ? [STATES, OLDER_STATES] : [fewStates, fewStates.slice(-1)];

  test('of the engine', () => tryAll(name, states, ACTORS, (key) => (engine) => () => read(engine, key)));

  // Transactions read in the same way.
  test('of a snapshot that is older than the last write', () => {
    const actors = ACTORS.filter(({ removesFiles }) => removesFiles !== true);
    return tryAll(name, olderStates, actors, (key) => (engine, newThread) => {
      const snapshot = engine.snapshot() as unknown as SingleNodeEngine;
      newThread().engine.putSync(key, 'too new');
      return () => read(snapshot, key);
    });
  });
});

test.for<[string, Read]>([
  ['takeValue', lentValue],
  ['takeValues', (engine, key) => lentValues(engine, [key, 'absent'])],
  ['takeRange', (engine, prefix) => lentEntries(engine, { prefix })],
])('%s of the engine, which snapshots lack', ([name, read]) =>
  tryAll(name, RECORD_STATES, ACTORS, (key) => (engine) => () => read(engine, key)),
);

test.for<[string, Read]>([
  ['get', POINT_READS['get']!],
  ['stats', (engine) => engine.stats().lastSequence],
])('%s in a thread that has not seen the newest segment yet', ([name, read]) =>
  tryAll(name, ['on disk'], ACTORS, (key) => (engine, newThread) => {
    compact({ newThread });
    evictAll(newThread().engine);
    return () => read(engine, key);
  }),
);

async function tryAll(
  name: string,
  states: readonly KeyState[],
  actors: readonly Actor[],
  prepare: (key: string) => Race['prepare'],
): Promise<void> {
  const races = actors.flatMap((actor) =>
    states.filter((state) => actor.states?.includes(state) ?? true).map((state) => ({ state, actor })),
  );
  let total = 0;
  const tried = await forCases(name, races, 1, ({ state, actor }) => {
    const stage = stageFor(state);
    const key = stage.keyOf(state);
    try {
      const { answer, points } = interruptEverywhere({ stage, key, act: actor.act, prepare: prepare(key) });
      if (name === 'getString') expect(answer).toBe(stage.valueOf(state));
      total += points;
    } catch (error) {
      throw new Error(`a key ${state}, while ${actor.name}: ${(error as Error).message}`, { cause: error });
    }
  });
  if (tried === races.length) expect(total).toBeGreaterThan(races.length);
}

function stageFor(state: KeyState): ReadStage {
  const evictsKeys = state === 'evicted from the index';
  return (stages[Number(evictsKeys)] ??= new ReadStage(evictsKeys));
}

/** The file reads of two threads that read a key one after the other, and their hits in the read cache. */
function costOf(state: KeyState): number[] {
  const stage = stageFor(state);
  const threads = stage.reset();
  const [first, second] = [threads.attach(stage.handle).engine, threads.attach(stage.handle).engine];
  const { hits } = first.stats().readCache;
  for (const engine of [first, second]) engine.get(stage.keyOf(state));
  return [first.coldReads, second.coldReads, first.stats().readCache.hits - hits];
}
