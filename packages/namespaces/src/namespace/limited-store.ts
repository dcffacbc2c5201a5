/**
 * A namespace as a store, for whatever works on any store: versions, conditions, ranges, transactions. Its
 * writes keep the limits of the namespace. It takes no expiry times, because the totals would miss a key that
 * expires.
 */
import type {
  Commit,
  CommitOptions,
  Entry,
  Position,
  RangeOptions,
  SingleInput,
  StoreRange,
  StoreSupport,
  StoreWatch,
  WatchOptions,
} from '@htkv/engine';
import { BaseStore, commitCommand, keyBytes, valueBytes } from '@htkv/engine/store';
import type { ShardedStore } from '@htkv/sharding';
import { keyText, type ApplyOutcome } from '@htkv/state';

import { expiryRefused, namespaceFull, systemKeysRefused, valueTooLarge } from '../base/failure.ts';
import type { Limits } from '../batch/planned-writes.ts';
import { readEntries } from './read-entries.ts';
import type { Totals } from './totals.ts';
import type { SizedEntry, ValueSizes } from './value-sizes.ts';

type CurrentEntries = ReadonlyMap<string, SizedEntry | undefined>;

export interface LimitedContext {
  readonly store: ShardedStore;
  readonly sizes: ValueSizes;
  readonly totals: Totals;
  readonly limits: () => Limits;
  readonly requireOpen: () => void;
}

export class LimitedStore extends BaseStore {
  readonly #context: LimitedContext;

  constructor(context: LimitedContext) {
    super();
    this.#context = context;
  }

  get supports(): StoreSupport {
    // System keys would take space that the limits do not count.
    return { ...this.#store.supports, systemKeys: false };
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    return this.#store.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[Uint8Array, Entry]> {
    return this.#store.fullEntries(range);
  }

  override versions(range?: RangeOptions): StoreRange<[Uint8Array, number]> {
    return this.#store.versions(range);
  }

  override async count(range?: RangeOptions): Promise<number> {
    return this.#store.count(range);
  }

  async commit(given: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const { sizes, totals, limits, requireOpen } = this.#context;
    requireOpen();
    const { receipt: _receipt, ...others } = options;
    const { commands, conditions = [] } = commitCommand(given, others);
    if ([...commands, ...conditions].some((each) => each.system !== undefined)) throw systemKeysRefused();
    this.#checkValues(commands);
    const keys = commands.map(({ key }) => key);
    const distinct = new Map(keys.map((key) => [keyText(key), key]));
    await totals.begin();
    let taken = 0;
    try {
      for (;;) {
        const read = readEntries(sizes, keys);
        const current = read instanceof Promise ? await read : read;
        const { maxKeys } = limits();
        const added = Math.max(0, newKeys(commands, current) - deletedKeys(commands, current, options));
        const granted = totals.take(added, maxKeys);
        if (typeof granted !== 'number') {
          await granted;
          continue;
        }
        taken = granted;
        if (granted < added) throw namespaceFull(maxKeys);
        const unchanged = Array.from(distinct, ([name, key]) => ({
          key,
          version: current.get(name)?.version,
        }));
        const result = await totals.commit(
          commands,
          { ...options, conditions: [...conditions, ...unchanged] },
          ({ outcomes }) => difference(commands, outcomes, current),
        );
        // If nothing has changed, a condition of the caller does not hold.
        if (result.applied || isSame(current, await readEntries(sizes, keys))) return result;
        totals.giveBack(taken);
        taken = 0;
      }
    } finally {
      totals.end(taken);
    }
  }

  /** Watches the namespace. Only in a storage with a `dataDir`. */
  watch(options?: WatchOptions<Position>): StoreWatch {
    return this.#store.watch(options);
  }

  /** Does nothing: the namespace stays open. */
  async close(): Promise<void> {}

  get #store(): ShardedStore {
    this.#context.requireOpen();
    return this.#context.store;
  }

  #checkValues(commands: readonly SingleInput[]): void {
    const { maxValueSize } = this.#context.limits();
    for (const command of commands) {
      if (command.type !== 'set') continue;
      if (command.expiresAt !== undefined) throw expiryRefused();
      const { length } = valueBytes(command.value);
      if (maxValueSize > 0 && length > maxValueSize) throw valueTooLarge(length, maxValueSize);
    }
  }
}

function isSame(before: CurrentEntries, after: CurrentEntries): boolean {
  return [...before].every(([name, entry]) => after.get(name)?.version === entry?.version);
}

/** How many keys the commands may add. Those that need their key add none. */
function newKeys(commands: readonly SingleInput[], current: CurrentEntries): number {
  const names = commands
    .filter(
      ({ type, ifPresent, ifVersion }) => type === 'set' && ifPresent !== true && ifVersion === undefined,
    )
    .map(({ key }) => keyText(keyBytes(key)));
  return new Set(names.filter((name) => current.get(name) === undefined)).size;
}

/** How many keys are certain to be gone if any of the commands is applied. */
function deletedKeys(
  commands: readonly SingleInput[],
  current: CurrentEntries,
  { atomic }: CommitOptions,
): number {
  const last = new Map(commands.map((command) => [keyText(keyBytes(command.key)), command]));
  return [...last].filter(([name, { type, version, ifVersion }]) => {
    const isCertain = atomic === 'allOrNothing' || (version === undefined && ifVersion === undefined);
    return type === 'delete' && isCertain && current.get(name) !== undefined;
  }).length;
}

/** The number of keys and of bytes that the commit has added; negative if it has removed some. */
function difference(
  commands: readonly SingleInput[],
  outcomes: readonly ApplyOutcome[],
  current: CurrentEntries,
): [keys: number, bytes: number] {
  const after = new Map(Array.from(current, ([name, entry]) => [name, entry?.value.length]));
  for (const [index, command] of commands.entries()) {
    const name = keyText(keyBytes(command.key));
    if (outcomes[index] === 'removed') after.set(name, undefined);
    else if (outcomes[index] === 'applied' && command.type === 'set') {
      after.set(name, valueBytes(command.value).length);
    }
  }
  let [keys, bytes] = [0, 0];
  for (const [name, entry] of current) {
    const length = after.get(name);
    keys += Number(length !== undefined) - Number(entry !== undefined);
    bytes += (length ?? 0) - (entry?.value.length ?? 0);
  }
  return [keys, bytes];
}
