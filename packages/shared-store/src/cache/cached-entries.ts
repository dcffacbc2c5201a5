/** Entries by the hash of their key, within a bound in bytes. Of two keys with one hash, only the later is kept. */
import type { Entry } from '@htkv/store';

import { hashOf } from './change-file.ts';
import type { CachedEntry } from '../protocol/requests.ts';

/** The memory that an entry takes beside its key and value. */
const OVERHEAD_BYTES = 400;
/** The part of the bound that is freed at once, and that one entry may take at most. */
const EVICTED_PART = 1 / 16;
/** Below the limit of a `Map`. */
const COUNT_MAX = 2 ** 22;

export class CachedEntries {
  readonly #bytesMax: number;
  /** Oldest first. */
  readonly #entries = new Map<number, CachedEntry>();
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  find(key: Uint8Array): CachedEntry | undefined {
    const cached = this.#entries.get(hashOf(key));
    if (cached?.keyBytes !== key.length) return undefined;
    const { bytes } = cached;
    for (let index = 0; index < key.length; index += 1) if (bytes[index] !== key[index]) return undefined;
    return cached;
  }

  /** Copies the key and the entry. An entry that expires is not kept: only the owner's clock decides when it does. */
  add(key: Uint8Array, entry: Entry | undefined, hasValue: boolean): void {
    const length = key.length + (entry?.value.length ?? 0);
    if (entry?.expiresAt !== undefined || OVERHEAD_BYTES + length > this.#bytesMax * EVICTED_PART) return;
    const bytes = new Uint8Array(length);
    bytes.set(key);
    if (entry !== undefined) bytes.set(entry.value, key.length);
    const hash = hashOf(key);
    this.delete(hash);
    if (this.#bytes + OVERHEAD_BYTES + length > this.#bytesMax || this.#entries.size === COUNT_MAX)
      this.#evict();
    const state = entry === undefined ? 'absent' : hasValue ? 'whole' : 'present';
    const { version = 0, timestamp = 0 } = entry ?? {};
    this.#entries.set(hash, { state, bytes, keyBytes: key.length, version, timestamp });
    this.#bytes += OVERHEAD_BYTES + length;
  }

  delete(hash: number): void {
    const cached = this.#entries.get(hash);
    if (cached === undefined) return;
    this.#entries.delete(hash);
    this.#bytes -= OVERHEAD_BYTES + cached.bytes.length;
  }

  clear(): void {
    this.#entries.clear();
    this.#bytes = 0;
  }

  /** Evicts many at once, because a new iterator of a `Map` has to skip the entries that were deleted. */
  #evict(): void {
    const bytesLeft = this.#bytes - this.#bytesMax * EVICTED_PART;
    for (const hash of this.#entries.keys()) {
      this.delete(hash);
      if (this.#bytes <= bytesLeft) return;
    }
  }
}

/** The caller owns the result. */
export function entryOf({ state, bytes, keyBytes, version, timestamp }: CachedEntry): Entry | undefined {
  return state === 'absent' ? undefined : { value: bytes.slice(keyBytes), version, timestamp };
}
