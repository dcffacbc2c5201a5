/**
 * What saves an attempt requests. A first attempt takes the entries that rarely change to be as before, and a retry asks at once for
 * the keys that the lost attempt has read. A guess that the callback uses may be outdated already, so a commit has to check it.
 */
import type { Entry } from '@htkv/state';
import { equalBytes } from '@htkv/state/internal';

import type { Awaitable } from '../base/awaitable.ts';
import { ByKey } from '../base/by-key.ts';
import { realTime } from '../base/real-time.ts';

/** Bounds the request that repeats the reads of a lost attempt. */
const LIKELY_KEYS_MAX = 256;
const LIKELY_VALUE_BYTES_MAX = 16 * 1024;

/** Entries that rarely change, by the array of their key, as the transactions of one store have last read them. */
export type SteadyEntries = WeakMap<Uint8Array, Entry | undefined>;

/** No literal, for the reason given at `plainSet`. */
export class KeyRead {
  readonly key: Uint8Array;
  /** A promise while the read is pending, and after it has failed. */
  entry: Awaitable<Entry | undefined>;

  constructor(key: Uint8Array) {
    this.key = key;
  }
}

export class Guesses {
  /** Whether the attempt has relied on one. */
  areUsed = false;
  readonly #steady: SteadyEntries;
  readonly #isFirst: boolean;
  readonly #likelyKeys: readonly Uint8Array[];
  #ahead: ByKey<KeyRead> | undefined;

  constructor(steady: SteadyEntries, isFirst: boolean, likelyKeys: readonly Uint8Array[] = []) {
    this.#steady = steady;
    this.#isFirst = isFirst;
    this.#likelyKeys = likelyKeys;
  }

  /** `read` is called unless the entry is guessed. */
  steadyEntry(key: Uint8Array, read: () => Promise<Entry | undefined>): Awaitable<Entry | undefined> {
    const steady = this.#steady;
    if (!this.#isFirst || !steady.has(key)) return read().then((entry) => (steady.set(key, entry), entry));
    this.areUsed = true;
    return steady.get(key);
  }

  get isAhead(): boolean {
    return this.#ahead !== undefined;
  }

  /**
   * Starts the reads of the likely keys beside the `first` of the attempt. They serve only the turn of the event loop in which they
   * arrive: a callback that has waited for anything else may have written one of the keys outside the transaction.
   */
  readAhead(first: KeyRead, start: (read: KeyRead) => Awaitable<Entry | undefined>): void {
    if (this.#likelyKeys.length === 0) return;
    const ahead = (this.#ahead = new ByKey<KeyRead>());
    for (const key of this.#likelyKeys) {
      if (equalBytes(key, first.key)) continue;
      const read = new KeyRead(key);
      // A failure is reported if the callback asks for the key.
      Promise.resolve((read.entry = start(read))).catch(() => undefined);
      ahead.set(read);
    }
    const dropSoon = (): void => realTime.soon(() => this.dropAhead());
    void Promise.resolve(first.entry).then(dropSoon, dropSoon);
  }

  takeAhead(key: Uint8Array): KeyRead | undefined {
    const read = this.#ahead?.find(key);
    this.areUsed ||= read !== undefined;
    return read;
  }

  dropAhead(): void {
    this.#ahead = undefined;
  }
}

/** The keys of a lost attempt that cost little to read again. A single key gains nothing. */
export function likelyKeysOf(reads: readonly KeyRead[]): Uint8Array[] {
  const keys = reads
    .slice(0, LIKELY_KEYS_MAX)
    .filter(
      ({ entry }) => !(entry instanceof Promise) && (entry?.value.length ?? 0) <= LIKELY_VALUE_BYTES_MAX,
    )
    .map(({ key }) => key);
  return keys.length > 1 ? keys : [];
}
