/** The keys and ranges of a guest's calls that have no reply yet. A read from the files must not overtake a call with its key. */
import { keyBytes, type BytesLike, type RangeOptions } from '@htkv/store';
import { checkRange, isInside, type CheckedRange } from '@htkv/store/internal';

import type { Request } from '../protocol/requests.ts';

const BUCKETS = 2048;

export class WaitingKeys {
  /** How often the keys of each bucket wait, and how often to be written. */
  readonly #counts = new Int32Array(BUCKETS);
  readonly #writeCounts = new Int32Array(BUCKETS);
  readonly #ranges = new Set<CheckedRange['keys']>();
  #calls = 0;

  /** May also be true for another key of the same bucket. */
  has(key: Uint8Array): boolean {
    if (this.#calls === 0) return false;
    for (const range of this.#ranges) if (isInside(key, range)) return true;
    return this.#counts[bucketOf(key)]! > 0;
  }

  /** As {@link has}, for the keys that a call writes. */
  hasWrite(key: Uint8Array): boolean {
    return this.#calls > 0 && this.#writeCounts[bucketOf(key)]! > 0;
  }

  /** Adds what `request` reads, writes or depends on, until the result is called. */
  add(request: Request): (() => void) | undefined {
    // System keys are never read from the files.
    if (request.isSystem) return undefined;
    const buckets = keysOf(request).map((key) => bucketOf(keyBytes(key)));
    const ranges = rangesOf(request).map((range) => checkRange(range).keys);
    if (buckets.length + ranges.length === 0) return undefined;
    // Those of a commit come first.
    const written = buckets.slice(
      0,
      request.type === 'commit' ? request.commands.length : Number(request.type === 'increment'),
    );
    this.#calls += 1;
    for (const bucket of written) this.#writeCounts[bucket]! += 1;
    for (const bucket of buckets) this.#counts[bucket]! += 1;
    for (const range of ranges) this.#ranges.add(range);
    return () => {
      this.#calls -= 1;
      for (const bucket of written) this.#writeCounts[bucket]! -= 1;
      for (const bucket of buckets) this.#counts[bucket]! -= 1;
      for (const range of ranges) this.#ranges.delete(range);
    };
  }
}

function keysOf(request: Request): readonly BytesLike[] {
  if (request.type === 'commit')
    return [...request.commands, ...(request.options.conditions ?? [])].map(({ key }) => key);
  return 'key' in request ? [request.key] : 'keys' in request ? request.keys : [];
}

function rangesOf(request: Request): readonly RangeOptions[] {
  if (request.type !== 'commit') return 'range' in request ? [request.range] : [];
  return request.options.ranges?.map(({ gt, gte, lt, lte, prefix }) => ({ gt, gte, lt, lte, prefix })) ?? [];
}

/** FNV-1a, because calls also wait while no owner has told the seed of the store's hash. */
function bucketOf(key: Uint8Array): number {
  let hash = 0x811c9dc5 | 0;
  for (let index = 0; index < key.length; index += 1) hash = Math.imul(hash ^ key[index]!, 0x01000193);
  return hash & (BUCKETS - 1);
}
