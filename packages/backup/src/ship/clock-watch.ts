/**
 * Records in the bucket which commits are dated in the future. Once that date has passed, nothing else shows that they were made
 * earlier, and a point-in-time restore would omit them.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { hasMembers } from '@htkv/store/internal';

import type { Catalog } from '../bucket/catalog.ts';
import { beginOf, misdatedName, type Misdated } from '../format/names.ts';
import type { ShipperContext } from './shipper-context.ts';
import { STEP_MS_MIN } from './steady-clock.ts';

const STEPS_MAX = 100;

interface Reading {
  /** The store's time, which stands still while it is ahead of `clock`. */
  readonly now: number;
  readonly clock: number;
  /** The difference between `clock` and the monotonic clock. */
  readonly offset: number;
}

export class ClockWatch {
  readonly #context: ShipperContext;
  #last: Reading | undefined;
  /** The readings that preceded forward steps. */
  #steps: Reading[] = [];
  /** The dates that the clock has taken back, until a state reaches their end. */
  #ahead: Omit<Misdated, 'line'> | undefined;
  /** A clock that reads earlier than the whole backup is itself wrong, as after a boot without a battery. */
  #earliest = 0;
  #recorded: readonly Misdated[] = [];
  readonly #pending: Misdated[] = [];

  constructor(context: ShipperContext) {
    this.#context = context;
  }

  sample(now: number): void {
    const clock = this.#clockAt(now);
    const reading = { now, clock, offset: clock - this.#context.port.environment.monotonicTime() };
    const last = this.#last ?? reading;
    this.#last = reading;
    if (reading.offset > last.offset + STEP_MS_MIN) this.#steps = [...this.#steps.slice(-STEPS_MAX), last];
    const to = Math.max(now, last.now);
    if (to <= clock + STEP_MS_MIN || clock < this.#earliest) return;
    // If this undoes a forward step, all dates since that step were wrong.
    const undone = this.#steps.findLast(({ offset }) => Math.abs(offset - reading.offset) <= STEP_MS_MIN);
    this.#ahead = { from: Math.min(undone?.clock ?? clock, this.#ahead?.from ?? clock), to };
  }

  /** Checks the timelines up to `own`, which the store is about to continue or begin. */
  noteListing({ branches, misdated }: Catalog, own: string): void {
    this.#recorded = misdated;
    this.#earliest = branches[0]?.root.time ?? 0;
    for (const { line, tip } of branches) if (beginOf(line) <= beginOf(own)) this.noteTip(line, tip.time);
  }

  noteTip(line: string, time: number): void {
    const now = this.#context.port.now();
    const future = { from: this.#clockAt(now), to: time };
    const ahead = this.#ahead ?? future;
    // After a reset of the store's clock, new commits get these dates rightly.
    if (time >= ahead.to || now < ahead.to) this.#ahead = undefined;
    for (const dates of [ahead, future]) {
      const [from, to] = [Math.floor(dates.from), Math.ceil(Math.min(time, dates.to))];
      if (to <= from + STEP_MS_MIN || from < this.#earliest) continue;
      const known = [...this.#recorded, ...this.#pending];
      if (!known.some((each) => each.line === line && each.from <= from && to <= each.to))
        this.#pending.push({ line, from, to });
    }
  }

  async upload(): Promise<void> {
    for (let dates = this.#pending[0]; dates !== undefined; dates = this.#pending[0]) {
      await this.#context.bucket.putRecord(misdatedName(dates));
      this.#recorded = [...this.#recorded, ...this.#pending.splice(0, 1)];
    }
  }

  #clockAt(now: number): number {
    const { engine, port, seat } = this.#context;
    if (Math.abs(now - port.environment.systemTime()) < STEP_MS_MIN) return now;
    // The store may have a clock of its own. A cluster reports the same figure as an engine.
    const store = hasMembers<Pick<SingleNodeEngine, 'stats'>>(seat?.store, 'stats') ? seat.store : engine;
    return now - (store.stats().clockAheadMs ?? 0);
  }
}
