/**
 * The writes of committed batches that their shards have had no space for. Reads show them in place of what the shard has, and
 * other writes of their keys are refused, so that no call can tell an unfinished batch from a finished one.
 */
import type { Entry, RangeOptions } from '@htkv/engine';
import { compareBytes, type SingleCommand } from '@htkv/state';
import { isExpired, keyText, splitSystemKey } from '@htkv/state/internal';
import { checkRange, isInside } from '@htkv/store/internal';

import type { RoutedKey } from '../placement/routed-key.ts';
import type { BatchRecord } from '../records/batch-record.ts';
import type { EngineShard, Shard } from '../shard/shard.ts';
import { storedIn } from '../shard/stored-entry.ts';
import type { Completion, MissingPart } from './complete-batches.ts';

export class MissingWrites {
  static readonly NONE: MissingWrites = new MissingWrites({ missing: [], failure: undefined });

  readonly #parts: readonly MissingPart[];
  readonly #failure: unknown;
  /** By shard, and by the name of the system keys; that of user keys is undefined. */
  readonly #patches = new Map<Shard, Map<string | undefined, Patch>>();

  /** Throws the failure if only its shard can tell the result of a part. Requires that nothing else writes to the shards. */
  constructor({ missing, failure }: Pick<Completion, 'missing' | 'failure'>) {
    this.#parts = missing;
    this.#failure = failure;
    for (const { shard, batch, commands } of missing) {
      for (const command of commands) {
        const isArriving = batch.isMove && command.type === 'set';
        if (!shard.isImmediate || command.version === undefined || isArriving) throw failure;
        this.#add(shard as EngineShard, command, command.version);
      }
    }
  }

  get isEmpty(): boolean {
    return this.#parts.length === 0;
  }

  /** The writes to the system keys of `name` in a shard, or to its user keys. */
  patchOf(shard: Shard, name?: string): Patch | undefined {
    return this.isEmpty ? undefined : this.#patches.get(shard)?.get(name);
  }

  /** Whether the shard lacks a part; of `batch`, if that is given. */
  lacks(shard: Shard, batch?: BatchRecord): boolean {
    return this.#parts.some(
      (part) =>
        part.shard === shard &&
        (batch === undefined || (part.batch.run === batch.run && part.batch.turn === batch.turn)),
    );
  }

  /** Throws why the writes are missing, if there are any. */
  requireNone(): void {
    if (!this.isEmpty) throw this.#failure;
  }

  /** Likewise, if one is of these keys or in these ranges, which cover the system keys of `rangesOf` or user keys. */
  requireNoneOf(keys: readonly RoutedKey[], ranges: readonly RangeOptions[] = [], rangesOf?: string): void {
    if (this.hasAny(keys, ranges, rangesOf)) throw this.#failure;
  }

  hasAny(keys: readonly RoutedKey[], ranges: readonly RangeOptions[] = [], rangesOf?: string): boolean {
    for (const patches of this.#patches.values()) {
      const hasKey = keys.map(inSpace).some(({ name, key }) => patches.get(name)?.has(key) === true);
      if (hasKey || ranges.some((range) => (patches.get(rangesOf)?.keys(range).length ?? 0) > 0)) return true;
    }
    return false;
  }

  /** As in the shard, a write takes effect only if its version is higher. */
  #add(shard: EngineShard, command: SingleCommand, version: number): void {
    if (version <= ((storedIn(shard, command) as Entry | undefined)?.version ?? 0)) return;
    const { name, key } = inSpace(command);
    const patches = this.#patches.get(shard) ?? new Map<string | undefined, Patch>();
    const patch = patches.get(name) ?? new Patch();
    this.#patches.set(shard, patches.set(name, patch));
    const timestamp = command.timestamp ?? shard.now();
    if (command.type === 'delete') patch.add(key, version, undefined);
    else {
      const { value, expiresAt } = command;
      patch.add(key, version, { value, version, timestamp, ...(expiresAt !== undefined && { expiresAt }) });
    }
  }
}

/** The missing writes of one key space in one shard. It returns copies. */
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

function inSpace({ key, system }: RoutedKey): {
  readonly name: string | undefined;
  readonly key: Uint8Array;
} {
  return system === true ? splitSystemKey(key) : { name: undefined, key };
}
