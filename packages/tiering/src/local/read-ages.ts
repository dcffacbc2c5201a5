/**
 * When keys were last read, roughly: the engine marks what each thread reads, and a mark says in which eighth of the migration
 * age that was. A key may seem read because others were, and a restart forgets everything; both cost a move or
 * a read more, never a value.
 */
import type { KeySpace, ReadMarks } from '@htkv/engine/internal';
import type { SingleNodeEngine } from '@htkv/engine';
import { tierClosed } from '@htkv/object-store/internal';
import { realTime, TIMER_MS_MAX } from '@htkv/store/internal';

import type { CheckedSettings } from '../settings/options.ts';

const STAMPS = 255;
/** Stamps in the migration age. */
const STEPS = 8;
const STEP_MS_MIN = 1_000;
/** For a tier that moves values only under pressure. */
const STEP_MS_WITHOUT_AGE = 3_600_000;
/** Keys share these counters of reads by their hashes. */
const COUNTERS = 2 ** 18;

type ReadSettings = Pick<CheckedSettings, 'migrationAgeMs' | 'valueBytesMin'>;

/**
 * An engine has one set of marks, so the tiers over its prefixed views share one clock for them: that of the
 * first.
 */
const shared = new WeakMap<SingleNodeEngine, { readonly reads: EngineReads; tiers: number }>();

/** The reads of all engines below a tier. */
export class ReadAges {
  readonly #settings: ReadSettings;
  readonly #now: () => number;
  readonly #engines = new Set<SingleNodeEngine>();
  #isClosed = false;

  constructor(settings: ReadSettings, now: () => number) {
    this.#settings = settings;
    this.#now = now;
  }

  /** Reads are marked from the first call for an engine on. */
  of(engine: SingleNodeEngine): EngineReads {
    if (this.#isClosed) throw tierClosed();
    const use = shared.get(engine) ?? {
      reads: new EngineReads(engine, this.#settings, this.#now),
      tiers: 0,
    };
    if (this.#engines.has(engine)) return use.reads;
    this.#engines.add(engine);
    use.tiers += 1;
    use.reads.include(this.#settings.valueBytesMin);
    shared.set(engine, use);
    return use.reads;
  }

  /** Gives the reads from now on the stamp of this time. */
  advance(): void {
    for (const engine of this.#engines) shared.get(engine)!.reads.advance();
  }

  close(): void {
    this.#isClosed = true;
    for (const engine of this.#engines) {
      const use = shared.get(engine)!;
      use.tiers -= 1;
      if (use.tiers > 0) continue;
      use.reads.close();
      shared.delete(engine);
    }
  }
}

export class EngineReads {
  readonly #engine: SingleNodeEngine;
  readonly #marks: ReadMarks;
  readonly stepMs: number;
  readonly #migrationAgeMs: number;
  readonly #now: () => number;
  /** Whether no tier of another thread had begun to mark reads before this one. */
  readonly #isFirst: boolean;
  #steps: number;
  readonly #stopTimer: () => void;
  #counters: Uint32Array | undefined;

  constructor(engine: SingleNodeEngine, { migrationAgeMs, valueBytesMin }: ReadSettings, now: () => number) {
    this.#engine = engine;
    this.#marks = engine.readMarks();
    const stepMs = Number.isFinite(migrationAgeMs) ? migrationAgeMs / STEPS : STEP_MS_WITHOUT_AGE;
    this.stepMs = Math.min(TIMER_MS_MAX, Math.max(STEP_MS_MIN, stepMs));
    this.#migrationAgeMs = migrationAgeMs;
    this.#now = now;
    this.#steps = this.#stepsNow();
    // Without a stamp there was no tier that has kept the marks up to date.
    this.#isFirst = this.#marks.stamp === 0;
    if (this.#isFirst) {
      this.#marks.forget();
      this.#marks.valueBytesMin = valueBytesMin;
    }
    this.#marks.stamp = stampOf(this.#steps);
    this.#stopTimer = realTime.every(this.stepMs, () => this.advance());
    this.fit();
  }

  close(): void {
    this.#stopTimer();
    if (this.#isFirst) this.#marks.stamp = 0;
  }

  /**
   * Gives reads from now on the stamp of this time, and forgets the marks that still have it, which are the
   * oldest of all.
   */
  advance(): void {
    const steps = this.#stepsNow();
    if (steps === this.#steps) return;
    if (steps - this.#steps >= STAMPS) this.#marks.forget();
    else for (let step = this.#steps + 1; step <= steps; step += 1) this.#marks.forget(stampOf(step));
    this.#steps = steps;
    this.#marks.stamp = stampOf(steps);
  }

  /** Marks reads of values from this length on too. */
  include(valueBytesMin: number): void {
    this.#marks.valueBytesMin = Math.min(this.#marks.valueBytesMin, valueBytesMin);
  }

  /** Grows the table of marks to fit the number of keys in the engine. */
  fit(): void {
    if (this.#isFirst) this.#marks.growFor(this.#engine.stats().indexedKeys);
  }

  /** How often a value has come back, in any thread. */
  get returns(): number {
    return this.#marks.returns;
  }

  countReturn(): void {
    this.#marks.countReturn();
  }

  /** At least how long before the last {@link advance} `key` was read, in milliseconds; infinity if that is not known. */
  ageOf(space: KeySpace, key: Uint8Array): number {
    return this.#ageOf(space.hashOf(key));
  }

  mark(space: KeySpace, key: Uint8Array): void {
    this.#marks.note(space.hashOf(key));
  }

  /**
   * Marks a read of an offloaded value, and returns whether it is the `nth`, each within the migration age of the one before.
   * The marks of all threads show a second read; further ones are counted by this thread.
   */
  isNthRead(space: KeySpace, key: Uint8Array, nth: number): boolean {
    this.advance();
    const hash = space.hashOf(key);
    const age = this.#ageOf(hash);
    const isRepeated = Number.isFinite(age) && age <= Math.max(this.#migrationAgeMs, STEPS * STEP_MS_MIN);
    this.#marks.note(hash);
    if (nth <= 2) return nth > 0 && (nth <= 1 || isRepeated);
    const counters = (this.#counters ??= new Uint32Array(COUNTERS));
    const index = hash & (COUNTERS - 1);
    counters[index] = isRepeated ? counters[index]! + 1 : 1;
    return counters[index] >= nth;
  }

  /** `getInto` of the key space, without marking a read. */
  copyUnmarked(space: KeySpace, key: Uint8Array, target: Uint8Array, offset: number): number | undefined {
    const { stamp } = this.#marks;
    // Other threads may lose a mark meanwhile.
    this.#marks.stamp = 0;
    try {
      return space.getInto(key, target, offset);
    } finally {
      this.#marks.stamp = stamp;
    }
  }

  #ageOf(hash: number): number {
    const mark = this.#marks.of(hash);
    if (mark === 0) return Number.POSITIVE_INFINITY;
    return ((stampOf(this.#steps) - mark + STAMPS) % STAMPS) * this.stepMs;
  }

  #stepsNow(): number {
    return Math.floor(this.#now() / this.stepMs);
  }
}

function stampOf(steps: number): number {
  return (steps % STAMPS) + 1;
}
