/**
 * The writes of committed batches that their shards have had no space for. Reads show them in place of what the shard has, and
 * other writes of their keys are refused, so that no call can tell an unfinished batch from a finished one.
 */
import type { Entry, RangeOptions } from '@htkv/engine';
import type { SingleCommand } from '@htkv/state';
import { splitSystemKey } from '@htkv/state/internal';

import type { RoutedKey } from '../placement/routed-key.ts';
import { Patch } from '../range/patch.ts';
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

function inSpace({ key, system }: RoutedKey): {
  readonly name: string | undefined;
  readonly key: Uint8Array;
} {
  return system === true ? splitSystemKey(key) : { name: undefined, key };
}
