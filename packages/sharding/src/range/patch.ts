/** The missing writes of one key space in one shard. It returns copies. */
import type { Entry, RangeOptions } from '@htkv/engine';
import { compareBytes } from '@htkv/state';
import { isExpired, keyText } from '@htkv/state/internal';
import { checkRange, isInside } from '@htkv/store/internal';

export class Patch {
  highestVersion = 0;
  readonly #writes = new Map<string, { key: Uint8Array; version: number; entry: Entry | undefined }>();

  add(key: Uint8Array, version: number, entry: Entry | undefined): void {
    const name = keyText(key);
    this.highestVersion = Math.max(this.highestVersion, version);
    if (version > (this.#writes.get(name)?.version ?? 0)) this.#writes.set(name, { key, version, entry });
  }

  /** Whether the key is written, or deleted. */
  has(key: Uint8Array): boolean {
    return this.#writes.has(keyText(key));
  }

  entry(key: Uint8Array, now: number): Entry | undefined {
    const entry = this.#writes.get(keyText(key))?.entry;
    if (entry === undefined || isExpired(entry, now)) return undefined;
    return { ...entry, value: new Uint8Array(entry.value) };
  }

  /** The keys that it {@link has} between the bounds of a range, in its order. */
  keys({ gt, gte, lt, lte, prefix, reverse }: RangeOptions = {}): Uint8Array[] {
    const bounds = checkRange({ gt, gte, lt, lte, prefix }).keys;
    const keys = [...this.#writes.values()].flatMap(({ key }) =>
      isInside(key, bounds) ? [new Uint8Array(key)] : [],
    );
    return keys.sort((left, right) => compareBytes(left, right) * (reverse === true ? -1 : 1));
  }

  /** Likewise, the entries that it adds. */
  entries(range: RangeOptions | undefined, now: number): [key: Uint8Array, entry: Entry][] {
    return this.keys(range).flatMap((key): [Uint8Array, Entry][] => {
      const entry = this.entry(key, now);
      return entry === undefined ? [] : [[key, entry]];
    });
  }
}
