/** The keys and ranges that an attempt has read, and the keys that it has tried to write. */
import type { KeyBounds } from '@htkv/state';

import { checkRange, isInside, type KeyRange } from '../input/range.ts';
import { ByKey } from './by-key.ts';

export interface UsedKey {
  readonly key: Uint8Array;
  readonly system?: unknown;
}

/** A commit, whose conditions are what its caller has read. */
export interface UsedKeys {
  readonly commands: readonly (UsedKey & { readonly ifVersion?: unknown; readonly ifAbsent?: unknown })[];
  readonly conditions?: readonly (UsedKey & { readonly version?: number | undefined })[] | undefined;
  readonly ranges?: readonly (KeyBounds & { readonly system?: unknown })[] | undefined;
}

/** An attempt that is still reading. Its keys are those of users. */
export interface RunningReads {
  hasRead(key: Uint8Array): boolean;
}

interface SpaceReads {
  readonly keys: ByKey<UsedKey>;
  readonly ranges: KeyRange[];
}

export class Footprint {
  readonly written: readonly UsedKey[];
  running: RunningReads | undefined;
  readonly #user: SpaceReads = { keys: new ByKey(), ranges: [] };
  readonly #system: SpaceReads = { keys: new ByKey(), ranges: [] };

  /** Borrows the keys. */
  constructor(used: UsedKeys) {
    this.written = used.commands.map(({ key, system }) => ({ key, system }));
    this.addReads(used);
  }

  addReads({ commands, conditions = [], ranges = [] }: UsedKeys): void {
    const compared = commands.filter(
      ({ ifVersion, ifAbsent }) => ifVersion !== undefined || ifAbsent === true,
    );
    for (const { key, system } of [...conditions, ...compared]) this.#readsIn(system).keys.set({ key });
    for (const { gt, gte, lt, lte, system } of ranges)
      this.#readsIn(system).ranges.push(checkRange({ gt, gte, lt, lte }).keys);
  }

  hasReadAny(keys: readonly UsedKey[]): boolean {
    for (const { key, system } of keys) {
      const reads = this.#readsIn(system);
      if (reads.keys.find(key) !== undefined || reads.ranges.some((range) => isInside(key, range)))
        return true;
      if (system === undefined && this.running?.hasRead(key) === true) return true;
    }
    return false;
  }

  /** Whether one writes what the other has read. */
  conflictsWith(other: Footprint): boolean {
    return this.hasReadAny(other.written) || other.hasReadAny(this.written);
  }

  #readsIn(system: unknown): SpaceReads {
    return system === undefined ? this.#user : this.#system;
  }
}
