/**
 * The media types of values, in system keys. The record of a type has the version after that of its value,
 * which shows whether it belongs to the current value. A record that stays after a crash or on a full device
 * only takes space.
 */
import type { Awaitable, Commit, Entry, KvStore, RangeOptions, SingleInput } from '@htkv/engine';
import { catchDamage } from '@htkv/engine/internal';
import { firstForm, whenReady } from '@htkv/store/internal';

import { canHaveType, MEDIA_TYPES } from './system-keys.ts';

/** A command whose key is bytes. */
export type KeyCommand = SingleInput & { readonly key: Uint8Array };

/** In place of a type: the record is that of a later value. */
export const REPLACED: unique symbol = Symbol('replaced');

type FoundType = string | undefined | typeof REPLACED;

const decoder = new TextDecoder();

export class MediaTypes {
  /** A read would ask other nodes, and damage is that of one replica. */
  readonly #isReplicated: boolean;
  readonly #store: KvStore;
  readonly #records: KvStore;
  /** See {@link at}. */
  readonly #earlier: KvStore | undefined;

  constructor(store: KvStore, records: KvStore = store.system(MEDIA_TYPES), earlier?: KvStore) {
    this.#isReplicated = store.supports.replicated === true;
    this.#store = store;
    this.#records = records;
    this.#earlier = earlier;
  }

  get records(): KvStore {
    return this.#records;
  }

  /**
   * The types of a held state of the values. No state covers both, so these are states of {@link records} from just after and just
   * before it. A type that was replaced in between is found in the earlier one.
   */
  at(later: KvStore, earlier: KvStore): MediaTypes {
    return new MediaTypes(this.#store, later, earlier);
  }

  /** The type of the value that has `version`, or {@link REPLACED}. */
  of(key: Uint8Array, version: number): Awaitable<FoundType> {
    if (!canHaveType(key)) return undefined;
    return whenReady(this.#records.getEntry(key), (record): Awaitable<FoundType> => {
      const type = typeIn(record, version);
      if (type !== REPLACED || this.#earlier === undefined) return type;
      return whenReady(this.#earlier.getEntry(key), (earlier) => typeIn(earlier, version));
    });
  }

  /**
   * The media type command that must directly follow `command` in the same commit; undefined if none is
   * needed.
   */
  recordFor(command: KeyCommand, type: string | undefined): SingleInput | undefined {
    const { key } = command;
    if (!canHaveType(key)) return undefined;
    if (command.type === 'delete') return { type: 'delete', key, system: MEDIA_TYPES };
    if (type === undefined) return undefined;
    return { type: 'set', key, value: type, expiresAt: command.expiresAt, system: MEDIA_TYPES };
  }

  /** Gives types to the values that a commit has written; it is only known afterwards which those are. */
  async add(
    commands: readonly KeyCommand[],
    types: readonly (string | undefined)[],
    { versions }: Commit,
  ): Promise<void> {
    const records = commands.flatMap((command, index): SingleInput[] => {
      const [value, version, { key }] = [types[index], versions[index], command];
      if (command.type !== 'set' || value === undefined || version === undefined || !canHaveType(key))
        return [];
      return [{ type: 'set', key, value, version: version + 1, expiresAt: command.expiresAt }];
    });
    if (records.length > 0) await this.#commitUndamaged(records);
  }

  /** Removes the types of the keys that a commit has deleted. */
  async remove(commands: readonly KeyCommand[], { outcomes, versions }: Commit): Promise<void> {
    // Concurrently, because each read may be a request to another process.
    const records = await Promise.all(
      commands.map(async ({ key }, index) =>
        outcomes[index] === 'removed' && canHaveType(key) ? this.#records.getEntry(key) : undefined,
      ),
    );
    const deletes: SingleInput[] = [];
    for (const [index, { key }] of commands.entries()) {
      const record = records[index];
      // A later record is that of a new value.
      if (record === undefined || record.version > (versions[index] ?? 0)) continue;
      deletes.push({ type: 'delete', key, ifVersion: record.version });
    }
    if (deletes.length > 0) await this.#records.commit(deletes, { durability: 'memory', atomic: 'perItem' });
  }

  /** Removes the types of ranges whose values are deleted next. */
  async clear(ranges: readonly RangeOptions[]): Promise<void> {
    for (const range of ranges) await this.#records.clear(range, { durability: 'memory' });
  }

  /**
   * Removes the damaged types of keys that are written. Nothing shows that such a record is outdated, so it would fail the
   * reads of the new value. No promise if there is nothing to wait for.
   */
  removeDamaged(
    commands: readonly KeyCommand[],
    isConcerned: (index: number) => boolean,
  ): Promise<unknown> | undefined {
    let pending: Promise<unknown>[] | undefined;
    for (const [index, { key }] of this.#isReplicated ? [] : commands.entries()) {
      if (!isConcerned(index) || !canHaveType(key)) continue;
      const checked = catchDamage(
        () => this.#records.has(key),
        () => this.#records.delete(key),
      );
      if (checked instanceof Promise) (pending ??= []).push(checked);
    }
    return pending && Promise.allSettled(pending);
  }

  /** The values are written already, so a damaged record that is left must not fail the request. */
  async #commitUndamaged(records: readonly SingleInput[]): Promise<void> {
    await catchDamage(
      () => this.#records.commit(records),
      () => Promise.all(records.length > 1 ? records.map((record) => this.#commitUndamaged([record])) : []),
    );
  }
}

function typeIn(record: Entry | undefined, version: number): FoundType {
  if (record === undefined || record.version <= version) return undefined;
  if (record.version > version + 1) return REPLACED;
  return decoder.decode(firstForm(record.value, 'the media type of a value'));
}
