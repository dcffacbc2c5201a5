/** Waits for an entry to go: a lock, or the ticket of an earlier waiter. */
import { errorCode } from '@htkv/state';
import type { Entry, KvStore, Position } from '@htkv/store';
import { backOff, clockOf, inBackground } from '@htkv/store/internal';

import { hasFakeTimers, startAlarm, untilClockStops } from '../base/timers.ts';

type Head = Pick<Entry, 'version' | 'timestamp' | 'expiresAt'>;

/** The least wait for an expiry. It doubles while the store's clock is later than expected. */
const RETRY_MS_FIRST = 10;
const RETRY_MS_MAX = 1_000;
/** Covers the rounding of clocks. */
const MARGIN_MS = 50;

export class Blocker {
  readonly key: string;
  readonly #store: KvStore;
  #version: number | undefined;
  /** The monotonic time by which the writer of that version has given up, whatever the store's clock says. */
  #staleAt = Infinity;
  #retryMs = RETRY_MS_FIRST;

  constructor(store: KvStore, key: string) {
    this.#store = store;
    this.key = key;
  }

  /** Resolves with true if the entry is absent. Otherwise with false, once it is deleted or has probably expired. */
  async isGone(signal: AbortSignal): Promise<boolean> {
    const [store, key] = [this.#store, this.key];
    // Writes nothing. A watch from its sequence on misses no deletion, however long it takes to begin.
    const { sequence } = await store.commit(
      [],
      inBackground({
        conditions: [{ key, version: undefined }],
        durability: 'memory',
      }),
    );
    const entry = await store.getEntry(key);
    if (entry === undefined) return true;
    // After its clock was set back, the store's time stands still, and nothing expires.
    if (entry.version === this.#version && performance.now() >= this.#staleAt)
      await store.delete(key, inBackground({ ifVersion: entry.version }));
    else await this.#watch(entry, sequence, signal);
    if (hasFakeTimers() && !signal.aborted) await untilClockStops();
    return false;
  }

  async #watch(entry: Head, since: Position, signal: AbortSignal): Promise<void> {
    const changes = this.#store.watch({ key: this.key, since, signal });
    let cancelAlarm: (() => void) | undefined;
    const endAtExpiry = (head: Head): void => {
      cancelAlarm?.();
      const leftMs = this.#note(head);
      if (leftMs < Infinity) cancelAlarm = startAlarm(leftMs, () => void changes.return());
    };
    try {
      endAtExpiry(entry);
      for await (const change of changes) {
        if (change.type === 'delete') return;
        endAtExpiry(change);
      }
    } catch (error) {
      if (!signal.aborted && errorCode(error) !== 'ENGINE_SEQUENCE_COMPACTED') throw error;
    } finally {
      cancelAlarm?.();
    }
  }

  /** Returns how long to wait before reading the entry again. */
  #note({ version, timestamp, expiresAt = Infinity }: Head): number {
    const now = performance.now();
    if (version === this.#version) this.#retryMs = backOff(this.#retryMs, RETRY_MS_MAX);
    else
      [this.#version, this.#staleAt, this.#retryMs] = [
        version,
        now + expiresAt - timestamp + MARGIN_MS,
        RETRY_MS_FIRST,
      ];
    return Math.max(this.#retryMs, Math.min(expiresAt - clockOf(this.#store)(), this.#staleAt - now));
  }
}
