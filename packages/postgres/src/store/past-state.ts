/** One state of a key space. It is only a position and a time, so it holds nothing in the database, and lasts for `historyMs`. */
import type { Entry } from '@htkv/state';
import { copyBytes } from '@htkv/state/internal';
import { keyBytes, type BytesLike, type RangeOptions, type StoreRange } from '@htkv/store';
import {
  allKeyBytes,
  BaseState,
  checkRange,
  GatheredReads,
  whenGathered,
  type SkippedRange,
} from '@htkv/store/internal';

import type { Row, Space } from '../base/wire.ts';
import type { StateRoutine } from '../connection/routines.ts';
import { StoredEntries, type Read } from './stored-entries.ts';

export class PastState extends BaseState {
  readonly #entries: StoredEntries;
  readonly #reads: GatheredReads;

  /** Its first read takes it. */
  constructor(read: Read, space: Space) {
    super();
    let taking: Promise<readonly Row[]> | undefined;
    const entries = (this.#entries = new StoredEntries(async (routine, values, isLong) => {
      const [position, time] = (await (taking ??= read('state', [])))[0]!;
      return read(`past_${routine as StateRoutine}`, [...values, position!, time!], isLong);
    }, space));
    this.#reads = gatheredReads(entries);
  }

  async getEntry(key: BytesLike): Promise<Entry | undefined> {
    return this.#reads.get(copyBytes(keyBytes(key)));
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    return (await this.#entries.get(allKeyBytes(keys))).map((entry) => entry?.value);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#entries.entries(checkRange(range));
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#entries.versions(checkRange(range));
  }

  override async count(range?: RangeOptions): Promise<number> {
    return this.#entries.count(checkRange(range));
  }

  async skip(range: RangeOptions): Promise<SkippedRange> {
    return this.#entries.skip(checkRange(range));
  }

  release(): void {}
}

/** Combines concurrent reads of single keys into one statement. */
export function gatheredReads(entries: StoredEntries): GatheredReads {
  return new GatheredReads({
    one: async (key) => (await entries.get([key]))[0],
    many: (keys) => entries.get(keys),
    gather: (send) => whenGathered(false, send),
  });
}
