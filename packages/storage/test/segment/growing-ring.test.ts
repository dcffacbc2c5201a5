/** Proves that a ring keeps every page when it gets more frames: in any state, and wherever the thread that adds them dies. */
import { forSeeds } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import { assert, expect, test } from 'vitest';

import { PageRing } from '../../src/segment/page-ring.ts';
import { ControlMemory, controlBytes } from '../../src/threads/shared-memory.ts';
import { DyingThread } from '../threads/dying-thread.ts';

const PAGE_LOG2 = 17;
const PAGE_BYTES = 2 ** PAGE_LOG2;
const FRAMES_MAX = 24;

const addressOf = (page: number): number => page * 2 ** (PAGE_LOG2 - 4);

/** A ring whose pages each begin with their number, and its views for further threads. */
class Trial {
  readonly buffer = new SharedArrayBuffer(2 * PAGE_BYTES, { maxByteLength: FRAMES_MAX * PAGE_BYTES });
  readonly table = new SharedArrayBuffer(4 * 2 ** 19);
  readonly control = new SharedArrayBuffer(controlBytes(FRAMES_MAX));
  readonly ring = this.join();
  #pages = 0;

  constructor() {
    this.ring.lend((FRAMES_MAX - 2) * PAGE_BYTES);
  }

  join(): PageRing {
    const control = new ControlMemory(this.control, FRAMES_MAX);
    return new PageRing(this.buffer, new Int32Array(this.table), PAGE_LOG2, control);
  }

  /** The pages in memory. Each must have its own content. */
  resident(ring: PageRing = this.ring): number[] {
    const pages = Array.from({ length: this.#pages }, (_, page) => page + 1);
    const found = pages.filter((page) => ring.find(addressOf(page)) >= 0);
    ring.followGrowth();
    assert.deepEqual(
      found.map((page) => ring.bytes[ring.find(addressOf(page))]),
      found,
    );
    return found;
  }

  load(ring: PageRing = this.ring): void {
    ring.evict(1, () => true);
    this.#pages += 1;
    ring.fill(addressOf(this.#pages), Uint8Array.of(this.#pages));
  }

  use(random: SeededRandom): void {
    for (let step = random.between(0, 12); step > 0; step -= 1) {
      const page = addressOf(random.between(0, this.#pages));
      if (random.chance(0.7)) this.load();
      else if (random.chance(0.3)) this.ring.evict(random.between(1, this.ring.frames), () => true);
      else if (random.chance(0.5)) this.ring.forget(page, 1);
      else if (this.ring.find(page) >= 0) this.ring.noteUse(this.ring.findWord(page));
    }
  }
}

test('added frames take new pages, also in a thread that has not seen them, and no other page leaves', () =>
  forSeeds('growing ring', 200, (seed) => {
    const random = new SeededRandom(seed);
    const trial = new Trial();
    const other = trial.join();
    for (let round = 0; round < 5; round += 1) {
      trial.use(random);
      const before = trial.resident();
      const count = random.between(1, 4);
      trial.ring.addFrames(count);
      for (let added = 0; added < count; added += 1) trial.load(random.pick([trial.ring, other]));
      const after = trial.resident(other);
      expect([after.slice(0, -count), after.length]).toEqual([before, before.length + count]);
    }
  }));

test('a thread may die at any instruction while it adds frames', () =>
  forSeeds('dying while growing', 30, (seed) => {
    for (let step = 1, hasDied = true; hasDied; step += 1) {
      const trial = new Trial();
      trial.ring.addFrames(3);
      trial.use(new SeededRandom(seed));
      const before = trial.resident();
      const thread = new DyingThread([trial.buffer, trial.table, trial.control]);
      const dying = thread.build(() => trial.join());
      hasDied = thread.run(step, () => dying.addFrames(2));
      trial.ring.repair();
      expect(trial.resident()).toEqual(before);
      const { frames } = trial.ring;
      for (let count = 0; count < 3 * frames; count += 1) trial.load();
      expect(trial.resident()).toHaveLength(frames);
    }
  }));
