/**
 * What other threads can do between two steps of a read. None may call `getString` or `getInto`, whose scratch memory
 * the simulated threads share.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import type { SingleNodeEngine } from '@htkv/engine';
import { beginForcedPass } from '@htkv/storage/internal';
import { strict as assert } from 'node:assert';

import { evictAll, FILLER_VALUE, FILLERS, type KeyState } from './read-stage.ts';
import type { SimulatedThread } from './simulated-threads.ts';

export interface Scene {
  /** The key that is being read. */
  readonly key: string;
  readonly newThread: () => SimulatedThread;
}

export interface Actor {
  readonly name: string;
  /** The states of the keys that it can affect. Default: all. */
  readonly states?: readonly KeyState[];
  /** Whether it depends on the removal of files, which a snapshot prevents. */
  readonly removesFiles?: boolean;
  readonly act: (scene: Scene) => void;
}

/** Looks like a record in no place, and like a large length in most. */
const NOISE = new Uint8Array(700).fill(0x11);

export const ACTORS: readonly Actor[] = [
  {
    name: 'writes evict every page',
    act: ({ newThread }) => {
      const { engine } = newThread();
      const { ring } = engine.parts.store.context;
      for (const end = ring.evictions + ring.frames; ring.evictions < end;)
        engine.putSync('noise', FILLER_VALUE, AT_MEMORY);
    },
  },
  {
    name: 'the read cache evicts every page',
    act: ({ newThread }) => {
      const { engine } = newThread();
      const { ring } = engine.parts.store.context;
      engine.parts.store.commit(false);
      for (let round = 0; round < 3; round += 1) for (const key of FILLERS) engine.has(key);
      assert.ok(ring.copyFrames >= ring.frames - 1);
    },
  },
  {
    name: 'the read cache takes the key',
    states: ['on disk', 'on disk and read once', 'evicted from the index'],
    act: ({ key, newThread }) => {
      for (let thread = 0; thread < 2; thread += 1) newThread().engine.has(key);
    },
  },
  {
    name: 'the hash table is rebuilt twice',
    act: ({ newThread }) => {
      const { engine } = newThread();
      const { table } = engine.parts.store.context.index;
      const end = table.rebuilds + 2;
      for (let index = 0; table.rebuilds < end || table.onlyTable === 0; index += 1)
        engine.putSync(`new ${index}`, '', AT_MEMORY);
    },
  },
  { name: 'the slots are reused', removesFiles: true, act: (scene) => void reuseSlots(scene) },
  {
    name: 'the slots are reused, and their pages evicted',
    removesFiles: true,
    act: (scene) => evictAll(reuseSlots(scene)),
  },
  {
    name: 'a batch replaces the key, and compaction frees the slots',
    act: (scene) => {
      const { engine } = scene.newThread();
      engine.putManySync(
        [scene.key, 'other'].map((key) => [key, 'new']),
        AT_MEMORY,
      );
      compact(scene);
    },
  },
  {
    name: 'the value moves to a cold tier and back',
    states: ['in a file of its own'],
    removesFiles: true,
    act: (scene) => {
      const { engine } = scene.newThread();
      const { version, value } = engine.getEntry(scene.key)!;
      const command = { type: 'set', key: scene.key, ifVersion: version } as const;
      assert.equal(
        engine.submitSync({ ...command, value: 'pointer', move: 'outside' }, AT_MEMORY),
        'applied',
      );
      assert.equal(engine.submitSync({ ...command, value, move: 'inside' }, AT_MEMORY), 'applied');
      compact(scene);
    },
  },
  {
    name: 'a rollback erases the open group, and another record takes its place',
    states: ['not written yet', 'in memory', 'never written'],
    act: ({ newThread }) => {
      const { engine, machine } = newThread();
      machine.faults.plan({ at: 1, kinds: ['open'], code: 'EMFILE', isSticky: true });
      assert.throws(() => engine.parts.store.commit(true), { code: 'STORAGE_IO' });
      machine.faults.heal();
      engine.putSync('n', NOISE, AT_MEMORY);
    },
  },
];

/** Empties all segments but that of the fillers, and returns their number. */
export function compact({ newThread }: Pick<Scene, 'newThread'>): number {
  const { store } = newThread().engine.parts;
  store.withLock(() => store.log.seal(false));
  const paths = store.context.segments.inLog.slice(1).map(({ path }) => path);
  const pass = beginForcedPass(store, { paths });
  while (pass.step());
  assert.ok(pass.report.segmentsRemoved + pass.report.segmentsRetained >= paths.length);
  return paths.length;
}

function reuseSlots(scene: Scene): SingleNodeEngine {
  const freed = compact(scene);
  // A new thread takes the lowest free slot.
  const { engine } = scene.newThread();
  const { store } = engine.parts;
  for (let segment = 0; segment < freed; segment += 1) {
    store.withLock(() => store.log.seal(false));
    for (let index = 0; index < 3; index += 1) engine.putSync(`${segment}`, NOISE, { durability: 'os' });
  }
  return engine;
}
