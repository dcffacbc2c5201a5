/**
 * When keys were last read, roughly: the engine marks what each thread reads, and a mark says in which eighth of the migration
 * age that was. Keys with the same mark seem read when one of them is, and a restart forgets everything; both cost a move or
 * a read more, never a value.
 */
import type { ReadMarks, SingleNodeEngine } from '@htkv/engine';

import { tierClosed } from '../base/failure.ts';

const STAMPS = 255;
/** Stamps in the migration age. */
const STEPS = 8;
const STEP_MS_MIN = 1_000;

/** An engine has one set of marks, so the tiers over its parts share one clock for them: that of the first. */
const shared = new WeakMap<SingleNodeEngine, { readonly reads: EngineReads; tiers: number }>();

/** The reads of all engines below a tier. */
export class ReadAges {
  readonly #migrationAgeMs: number;
  readonly #now: () => number;
  readonly #engines = new Set<SingleNodeEngine>();
  #isClosed = false;

  constructor(migrationAgeMs: number, now: () => number) {
    this.#migrationAgeMs = migrationAgeMs;
    this.#now = now;
  }

  /** Reads are noted from the first call for an engine on. */
  of(engine: SingleNodeEngine): EngineReads {
    if (this.#isClosed) throw tierClosed();
    const use = shared.get(engine) ?? {
      reads: new EngineReads(engine, this.#migrationAgeMs, this.#now),
      tiers: 0,
    };
    if (this.#engines.has(engine)) return use.reads;
    this.#engines.add(engine);
    use.tiers += 1;
    shared.set(engine, use);
    return use.reads;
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
  readonly #stepMs: number;
  readonly #now: () => number;
  /** Whether no tier of another thread had begun to note reads. */
  readonly #isFirst: boolean;
  #steps: number;
  readonly #timer: NodeJS.Timeout;

  constructor(engine: SingleNodeEngine, migrationAgeMs: number, now: () => number) {
    this.#engine = engine;
    this.#marks = engine.readMarks();
    this.#stepMs = Math.max(STEP_MS_MIN, migrationAgeMs / STEPS);
    this.#now = now;
    this.#steps = this.#stepsNow();
    // Without a stamp there was no tier that has kept the marks up to date.
    this.#isFirst = this.#marks.stamp === 0;
    if (this.#isFirst) this.#marks.forget();
    this.#marks.stamp = stampOf(this.#steps);
    this.#timer = setInterval(() => this.advance(), this.#stepMs).unref();
  }

  close(): void {
    clearInterval(this.#timer);
    if (this.#isFirst) this.#marks.stamp = 0;
  }

  /** Gives reads from now on the stamp of this time. The reads that have it are the oldest of all. */
  advance(): void {
    const steps = this.#stepsNow();
    if (steps === this.#steps) return;
    if (steps - this.#steps >= STAMPS) this.#marks.forget();
    else for (let step = this.#steps + 1; step <= steps; step += 1) this.#marks.forget(stampOf(step));
    this.#steps = steps;
    this.#marks.stamp = stampOf(steps);
  }

  /** At least how long before the last {@link advance} `key` was read, in milliseconds; infinity if that is not known. */
  ageOf(key: Uint8Array): number {
    return this.#ageOf(this.#engine.hashOf(key));
  }

  /** Notes a read, and returns whether there was one within the migration age. */
  note(key: Uint8Array): boolean {
    this.advance();
    const hash = this.#engine.hashOf(key);
    const wasRead = this.#ageOf(hash) <= STEPS * this.#stepMs;
    this.#marks.note(hash);
    return wasRead;
  }

  /** As `getInto` of the engine, and no read. */
  copyUnnoticed(key: Uint8Array, target: Uint8Array, offset: number): number | undefined {
    const { stamp } = this.#marks;
    // Other threads may lose a mark meanwhile.
    this.#marks.stamp = 0;
    try {
      return this.#engine.getInto(key, target, offset);
    } finally {
      this.#marks.stamp = stamp;
    }
  }

  #ageOf(hash: number): number {
    const mark = this.#marks.of(hash);
    if (mark === 0) return Number.POSITIVE_INFINITY;
    return ((stampOf(this.#steps) - mark + STAMPS) % STAMPS) * this.#stepMs;
  }

  #stepsNow(): number {
    return Math.floor(this.#now() / this.#stepMs);
  }
}

function stampOf(steps: number): number {
  return (steps % STAMPS) + 1;
}
