/** A shared store that has a key in each state that a read can meet, and that can be reset to that moment. */
import { AT_MEMORY } from '@htkv/development/durability';
import { copySparse } from '@htkv/development/sparse-copy';
import type { EngineHandle, SingleNodeEngine } from '@htkv/engine';
import type { MemoryFileSystem } from '@htkv/storage/testing';

import { SimulatedThreads } from './simulated-threads.ts';

/** Together they are larger than the memory budget. */
export const FILLERS: readonly string[] = Array.from({ length: 44 }, (_, index) => `filler ${index}`);
export const FILLER_VALUE = new Uint8Array(30_000).fill(0x21);
/** Larger than a quarter of a page, so it has a file of its own. */
const LARGE_BYTES = 33_000;

const CONFIG = { maxSegmentSize: 2 ** 21, indexLoadFactor: 0.1, historyMs: 0 };
const INDEX_BYTES = 2 ** 18 + 2048;
/** Holds 102 keys. */
const SMALL_INDEX_BUDGET = 2 ** 15;

/** The states, which are also the keys. */
export const STATES = [
  'in memory',
  'not written yet',
  'with an expiry time',
  'deleted',
  'never written',
  'on disk',
  'on disk and read once',
  'in the read cache',
  'in a file of its own',
  'behind a key with its hash',
  'evicted from the index',
] as const;
export type KeyState = (typeof STATES)[number];

export class ReadStage {
  /** Over {@link buffers}. */
  readonly handle: EngineHandle;
  readonly buffers: ArrayBuffer[] = [];
  /** The content of each buffer after {@link reset}. */
  readonly #images: ArrayBuffer[] = [];
  readonly #disk: MemoryFileSystem;
  readonly #colliding: readonly [string, string];

  /** With `evictsKeys`, the hash index has a memory budget. */
  constructor(evictsKeys: boolean) {
    const threads = new SimulatedThreads();
    const budget = evictsKeys ? { indexMemoryBudget: SMALL_INDEX_BUDGET } : {};
    const { engine } = threads.open(CONFIG, {
      indexBytesMax: INDEX_BYTES,
      orderedBytesMax: 2 ** 18,
      ...budget,
    });
    const handle = engine.share();
    this.#colliding = collidingKeys(engine);
    this.#fill(engine, evictsKeys);
    this.#disk = threads.disk.killed();
    this.handle = { ...handle, store: { ...handle.store, memory: this.#copyOf(handle.store.memory) } };
  }

  keyOf(state: KeyState): string {
    return state === 'behind a key with its hash' ? this.#colliding[1] : `${state}.`;
  }

  /** The value that a read of the key has to return while nothing changes. */
  valueOf(state: KeyState): string | undefined {
    if (state === 'deleted' || state === 'never written') return undefined;
    return `value ${state}`.padEnd(state === 'in a file of its own' ? LARGE_BYTES : 0, '.');
  }

  /** Returns to the first moment. Threads from before must not be used again. */
  reset(): SimulatedThreads {
    for (const [index, buffer] of this.buffers.entries()) copySparse(this.#images[index]!, buffer);
    return new SimulatedThreads(this.#disk.killed());
  }

  #fill(engine: SingleNodeEngine, evictsKeys: boolean): void {
    const { store } = engine.parts;
    const put = (state: KeyState, ttl?: number): void =>
      void engine.putSync(this.keyOf(state), this.valueOf(state) ?? '', { ...AT_MEMORY, ttl });
    const seal = (): void => store.withLock(() => store.log.seal());
    for (const key of FILLERS) engine.putSync(key, FILLER_VALUE, AT_MEMORY);
    seal();
    const onDisk = [
      'on disk',
      'on disk and read once',
      'in the read cache',
      'evicted from the index',
    ] as const;
    for (const state of onDisk) put(state);
    engine.putSync(this.#colliding[0], 'another key', AT_MEMORY);
    seal();
    for (let index = 1; evictsKeys && index <= 300; index += 1) {
      engine.putSync(`pushes out ${index}`, '', AT_MEMORY);
      if (index % 100 === 0) seal();
    }
    // Leaves frames free: an eviction would make readers notice a reused slot by chance.
    evictAll(engine);
    put('in memory');
    put('with an expiry time', 60_000);
    put('in a file of its own');
    put('deleted');
    put('behind a key with its hash');
    engine.deleteSync(this.keyOf('deleted'), { durability: 'disk' });
    engine.parts.store.advanceOrder(true);
    for (let round = 0; round < 4; round += 1) {
      engine.get(this.keyOf('in the read cache'));
      engine.get(round === 3 ? this.keyOf('on disk and read once') : FILLERS[round]!);
    }
    engine.putSync(this.keyOf('not written yet'), 'the value before', { durability: 'disk' });
    put('not written yet');
  }

  /** Memory that is not shared is faster to reset. */
  #copyOf<Part>(part: Part): Part {
    if (typeof part !== 'object') return part;
    if (part instanceof Int32Array) return new Int32Array(this.#copyOf(part.buffer), 0, 0) as Part;
    if (!(part instanceof SharedArrayBuffer)) {
      const entries = Object.entries(part as object).map(([name, value]) => [name, this.#copyOf(value)]);
      return Object.fromEntries(entries) as Part;
    }
    const image = new ArrayBuffer(part.maxByteLength);
    copySparse(part, image);
    this.#images.push(image);
    this.buffers.push(new ArrayBuffer(image.byteLength));
    return this.buffers.at(-1) as Part;
  }
}

/** Ends the active segment, and frees every frame. */
export function evictAll(engine: SingleNodeEngine): void {
  const { store } = engine.parts;
  store.withLock(() => {
    store.log.seal(false);
    store.context.ring.clear(0);
  });
}

function collidingKeys(engine: SingleNodeEngine): [string, string] {
  const seen = new Map<number, string>();
  for (let index = 0; ; index += 1) {
    const key = `collides ${index}.`;
    const other = seen.get(engine.hashOf(key));
    if (other !== undefined) return [other, key];
    seen.set(engine.hashOf(key), key);
  }
}
