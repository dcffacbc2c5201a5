/**
 * Proves that the ordered index lists exactly the keys that point reads find, however far it lags behind the
 * log and however little memory it has. Seeded steps write, delete, compact, roll back, save, crash and
 * reopen; ranges are rare, so that most of this happens to an index that is not loaded yet, lags, is full or
 * is being spilled.
 */
import { compareBytes, errorCode } from '@htkv/base';
import { toHex } from '@htkv/base/internal';
import type { CheckpointRun, LogStore, RecordWrite } from '@htkv/storage/internal';
import { FaultyFileSystem, MemoryFileSystem, SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { openTrialStore, type TrialOptions } from '../../trial-store.ts';
import { EVERYTHING } from './key-tree/tree-trial.ts';

interface Shape {
  readonly keys: number;
  readonly keyBytes: number;
  readonly writesMax: number;
  readonly steps: number;
  /** Makes the value of a set; by default, 8 zeros. */
  readonly value?: (random: SeededRandom) => Uint8Array;
  readonly options: Omit<TrialOptions, 'fileSystem'>;
}

const SHAPES: Readonly<Record<string, Shape>> = {
  // Every record has 64 bytes, so an address in a removed segment is likely to be that of another record later.
  'records of one size in slots that are reused': {
    keys: 300,
    keyBytes: 8,
    writesMax: 60,
    steps: 600,
    options: { memoryBudget: 2 ** 22 },
  },
  // An address in a removed segment is likely to be inside a value later, each unit of which begins as a set with sequence 0 does.
  'values that look like records, in slots that are reused': {
    keys: 300,
    keyBytes: 16,
    writesMax: 60,
    steps: 600,
    value: (random) => Uint8Array.from({ length: random.below(200) }, (_, at) => Number(at % 16 === 2)),
    options: { memoryBudget: 2 ** 22 },
  },
  'keys that overflow the memory again and again': {
    keys: 2500,
    keyBytes: 200,
    writesMax: 500,
    steps: 200,
    options: { maxSegmentSize: 2 ** 17, orderedBytesMax: 2 ** 18 },
  },
};

class OrderTrial {
  readonly #random: SeededRandom;
  readonly #shape: Shape;
  readonly #keys: readonly Uint8Array[];
  #memory = new MemoryFileSystem();
  #disk!: FaultyFileSystem;
  #store!: LogStore;
  #checkpoint: CheckpointRun | undefined;

  constructor(shape: Shape, random: SeededRandom) {
    this.#random = random;
    this.#shape = shape;
    this.#keys = Array.from({ length: shape.keys }, () => random.bytes(shape.keyBytes)).sort(compareBytes);
    this.#reopen();
  }

  get orderedBytes(): number {
    return this.#store.stats().orderedBytes;
  }

  step(): void {
    const roll = this.#random.below(100);
    if (roll < 40) this.#write();
    else if (roll < 55) this.#compact();
    else if (roll < 68) this.#store.advanceOrder(this.#random.chance(0.3));
    else if (roll < 80) this.#continueCheckpoint();
    else if (roll < 84) this.#rollBack();
    else if (roll < 92) expectAgreement(this.#store, this.#keys);
    else if (roll < 94) expectAgreement(this.#open(this.#memory.killed(), true), this.#keys);
    else this.#stop();
  }

  #open(fileSystem: TrialOptions['fileSystem'], readOnly: boolean): LogStore {
    const compaction = { garbageRatio: 0.3, tombstoneGraceMs: 0 };
    return openTrialStore({
      indexBytesMax: 2 ** 18,
      compaction,
      ...this.#shape.options,
      fileSystem,
      readOnly,
    });
  }

  #reopen(): void {
    this.#checkpoint = undefined;
    this.#disk = new FaultyFileSystem(this.#memory);
    this.#store = this.#open(this.#disk, false);
  }

  #write(): void {
    const random = this.#random;
    const deleteShare = random.pick([0, 0.3, 0.9]);
    for (let count = 1 + random.below(this.#shape.writesMax); count > 0; count -= 1) {
      const head = { key: random.pick(this.#keys), version: 1, timestamp: 0 };
      const write: RecordWrite = random.chance(deleteShare)
        ? { ...head, type: 'delete' }
        : { ...head, type: 'set', value: this.#shape.value?.(random) ?? new Uint8Array(8) };
      this.#store.apply([random.chance(0.1) ? { ...write, system: true } : write]);
    }
  }

  #compact(): void {
    const pass = this.#store.compactor.begin(this.#random.chance(0.3));
    while (pass.step()) if (this.#random.chance(0.05)) this.#store.advanceOrder();
  }

  #continueCheckpoint(): void {
    const run = (this.#checkpoint ??= this.#store.beginCheckpoint());
    for (let steps = this.#random.pick([3, 100]); steps > 0 && this.#checkpoint === run; steps -= 1) {
      if (run.step()) this.#checkpoint = undefined;
    }
  }

  #rollBack(): void {
    this.#write();
    if (this.#random.chance(0.5)) this.#store.advanceOrder();
    this.#disk.plan({ at: 1, kinds: ['write'], code: 'ENOSPC' });
    try {
      this.#store.commit(true);
    } catch (error) {
      if (errorCode(error) !== 'STORAGE_NO_SPACE') throw error;
    }
  }

  #stop(): void {
    if (this.#random.chance(0.5))
      this.#memory = this.#memory.crashed({ random: this.#random, keep: 'random' });
    else {
      this.#checkpoint?.discard();
      this.#store.close();
    }
    this.#reopen();
  }
}

function expectAgreement(store: LogStore, keys: readonly Uint8Array[]): void {
  for (const system of [undefined, true] as const) {
    const heads = keys.map((key) => (system ? store.system : store).head(key));
    const known = keys.filter((_, index) => heads[index] !== undefined);
    const live = keys.filter((_, index) => heads[index]?.deleted === false);
    expect(listed(store, system, Infinity)).toBe(joined(live));
    expect(listed(store, system, 0)).toBe(joined(known));
    expect(store.liveKeys(0, system)).toBe(live.length);
  }
}

function listed(store: LogStore, system: true | undefined, since: number): string {
  const keys: Uint8Array[] = [];
  for (let before = -1; before < keys.length;) {
    before = keys.length;
    const range = { ...EVERYTHING, lower: keys.at(-1), lowerInclusive: false, ...(system && { system }) };
    keys.push(...store.collectKeys(range, false, 50, since));
  }
  return joined(keys);
}

function joined(keys: readonly Uint8Array[]): string {
  return keys.map((key) => toHex(key.subarray(0, 4))).join('\n');
}

test.for(Object.entries(SHAPES))('ranges agree with point reads: %s', ([name, shape]) => {
  const trial = new OrderTrial(shape, new SeededRandom(name));
  for (let step = 0; step < shape.steps; step += 1) {
    trial.step();
    expect(trial.orderedBytes).toBeLessThanOrEqual(shape.options.orderedBytesMax ?? Infinity);
  }
});
