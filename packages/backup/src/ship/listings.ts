/** When a shipper lists the bucket, whether it can trust the result, and which conflicts that shows. */
import { CodedError } from '@htkv/state';

import { backupFailure, isLoss } from '../base/failure.ts';
import type { Catalog } from '../bucket/catalog.ts';
import { isUnchanged, nextState, unchangedToken } from '../format/names.ts';
import { conflictsOnceShipped, type Placement } from './reconcile.ts';
import { IDLE_LISTING_MS } from './retention.ts';
import type { ShipperContext } from './shipper-context.ts';

/** After a fork the parent may still be running, so the bucket is listed after 1, 2, 4, ... seconds, until this age. */
const WATCH_MS = 600_000;
const WATCH_MS_FIRST = 1000;

export class Listings {
  /** When the last listing began, by the store's clock and by the monotonic one. */
  last: { readonly at: number; readonly monotonic: number } | undefined;
  /** The name of the object that leads to the shipper's state, if this run has uploaded it. */
  lastUpload: string | undefined;
  /** When this run forked from a parent, by the monotonic clock. */
  forkedAt: number = -Infinity;
  /** Whether the store has no write since its fork, and its first one will cause a conflict. */
  hasLatentConflict = false;
  readonly #context: ShipperContext;
  readonly #startedAt: number;
  #reported = '';

  constructor(context: ShipperContext) {
    this.#context = context;
    this.#startedAt = context.port.environment.monotonicTime();
  }

  /** Whether this run is still as young as a deployment that may be rolled back. */
  get isStarting(): boolean {
    return this.#context.port.environment.monotonicTime() - this.#startedAt < WATCH_MS;
  }

  get isWatchingParent(): boolean {
    return this.#lastMonotonic - this.forkedAt < WATCH_MS;
  }

  get isWatchDue(): boolean {
    return (
      this.isWatchingParent && this.#ageMs >= Math.max(WATCH_MS_FIRST, this.#lastMonotonic - this.forkedAt)
    );
  }

  get isIdleDue(): boolean {
    return this.#ageMs >= IDLE_LISTING_MS;
  }

  isOlder(ageMs: number): boolean {
    return Math.max(Math.abs(this.#context.port.now() - (this.last?.at ?? 0)), this.#ageMs) >= ageMs;
  }

  /** Rejects if the listing omits the last upload although that exists: a restore would not find it either. */
  async requireLastUpload({ objects }: Catalog): Promise<void> {
    const [{ bucket }, name] = [this.#context, this.lastUpload];
    if (name === undefined || objects.some((object) => object.name === name)) return;
    try {
      await bucket.read({ name, bytes: 1 });
    } catch (error) {
      if (isLoss(error)) return;
      throw error;
    }
    throw new CodedError(
      'TIERING_UNAVAILABLE',
      `the object ${name} was uploaded, but ${bucket.location} does not list it. Check the prefix for repeated slashes, and that the provider's listings are complete`,
    );
  }

  /**
   * Reports a conflict once, and its end. Returns true if the conflict only exists once this store ships another state, because a later
   * timeline passes for its successor. That is considered only if the store `willShip` such a state.
   */
  reportConflicts(catalog: Catalog, placement: Placement, willShip: boolean): boolean {
    const { port, bucket, onResult } = this.#context;
    const { line, head } = placement;
    const written = nextState(head, port.now());
    const next = isUnchanged(head) ? nextState(head, port.now(), unchangedToken()) : written;
    const [present = '', lines = '', afterWrite] = [head, willShip ? next : head, written].map((tip) =>
      conflictsOnceShipped(catalog, placement, tip).join(' '),
    );
    this.hasLatentConflict = isUnchanged(head) && afterWrite !== lines;
    if (lines !== this.#reported) {
      const message =
        `several stores have written to ${bucket.location}, and each may be missing the others' writes. A restore must choose one of the timelines ${lines}; ` +
        `this store uses ${line}. Copy what you need from the others, then delete them with htkvctl backups prune --line`;
      onResult('conflict', lines === '' ? undefined : backupFailure('BACKUP_AMBIGUOUS', message, { lines }));
    }
    this.#reported = lines;
    return lines !== present;
  }

  get #lastMonotonic(): number {
    return this.last?.monotonic ?? 0;
  }

  get #ageMs(): number {
    return this.#context.port.environment.monotonicTime() - this.#lastMonotonic;
  }
}
