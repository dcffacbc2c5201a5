/** The keys of a view and its system keys, in an engine that this thread may reach without waiting. */
import type { Awaitable, CommitOptions, Entry, KvStore, SingleInput } from '@htkv/engine';
import type { KeyCondition, SingleCommand } from '@htkv/state';
import { copyBytes, systemKey } from '@htkv/state/internal';
import {
  isPrefixOfSystem,
  pooledKey,
  pooledValue,
  wholeOf,
  type AppliedBatch,
  type KeyPrefix,
  type LocalStore,
  type WriteContext,
} from '@htkv/store/internal';

export type Condition = NonNullable<CommitOptions['conditions']>[number];

/** The state of an engine. A shared store may get another engine, whose stamps are unrelated. */
export interface LocalState {
  readonly store: LocalStore;
  readonly stamp: number;
}

export interface LocalCommit extends Pick<CommitOptions, 'durability' | 'freesRoom'> {
  /** The state before the first read; undefined if a read may be outdated without a write. */
  readonly since: LocalState | undefined;
  /** What was read. Called only if that may have changed. */
  readonly conditions: () => readonly KeyCondition[];
}

export class LocalKeys {
  readonly #view: KvStore;
  readonly #keys: KeyPrefix;
  readonly #system: true | undefined;
  readonly #free: () => LocalStore | undefined;
  /** The prefixes of the view's system keys, by their name. */
  readonly #prefixes = new Map<unknown, Uint8Array>();

  /** `free` is asked at each call, because a store is local only until the next `await`. */
  constructor(view: KvStore, free: () => LocalStore | undefined) {
    this.#view = view;
    this.#keys = wholeOf(view).keys;
    this.#system = isPrefixOfSystem(this.#keys) || undefined;
    this.#free = free;
  }

  /** Undefined while the store is not local. */
  get state(): LocalState | undefined {
    const store = this.#free();
    return store && { store, stamp: store.stamp };
  }

  /** The value may share its buffer. Asks the view while the store is not local. */
  readEntry(key: Uint8Array | string, system?: string): Awaitable<Entry | undefined> {
    const store = this.#free();
    if (store === undefined)
      return (system === undefined ? this.#view : this.#view.system(system)).getEntry(key);
    const whole = this.#whole(key, system);
    return (system ?? this.#system) === undefined ? store.readEntry(whole) : store.readSystemEntry(whole);
  }

  getEntry(key: Uint8Array): Awaitable<Entry | undefined> {
    const entry = this.readEntry(key);
    return entry === undefined || entry instanceof Promise
      ? entry
      : { ...entry, value: copyBytes(entry.value) };
  }

  /** The condition as the engine takes it. */
  condition({ key, version, system }: Condition): KeyCondition {
    return { key: this.#whole(key, system), version, system: system === undefined ? this.#system : true };
  }

  /** Whether a commit of these commands has to go through the store: it is not local, or they have to wait for a reservation. */
  needsStore(commands: readonly SingleInput[], context: WriteContext | undefined): boolean {
    const store = this.#free();
    if (store?.reservations?.isIdle !== false) return store === undefined;
    return store.reservations.holdsBack(
      commands.map((command) => this.condition(command)),
      context,
    );
  }

  /** Applies checked commands, all or none. Returns `undefined` if they were refused. Ask {@link needsStore} first. */
  commit(
    given: readonly SingleInput[],
    { since, conditions, durability, freesRoom }: LocalCommit,
  ): (AppliedBatch & LocalState) | undefined {
    const store = this.#free()!;
    const commands = given.map((command): SingleCommand => {
      const key = this.#whole(command.key, command.system);
      const system = command.system === undefined ? this.#system : true;
      if (command.type === 'delete') return { ...command, key, system };
      return { ...command, key, value: pooledValue(command.value), system };
    });
    const stamp = since?.store === store ? since.stamp : Number.NaN;
    const batch = { type: 'batch', commands, atomic: 'allOrNothing', freesRoom } as const;
    const applied = store.commitBatch(batch, durability, stamp, conditions);
    return applied && { store, stamp: applied.stamp, commit: applied.commit, whenDone: applied.whenDone };
  }

  #whole(key: Uint8Array | string, name: SingleInput['system']): Uint8Array {
    if (name === undefined) return pooledKey(this.#keys.bytes, key);
    let prefix = this.#prefixes.get(name);
    if (prefix === undefined) {
      prefix = systemKey(this.#keys.systemName(name as string), this.#keys.bytes);
      this.#prefixes.set(name, prefix);
    }
    return pooledKey(prefix, key);
  }
}
