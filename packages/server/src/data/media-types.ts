/**
 * The media types of values, in system keys. The record of a type has the version after that of its value,
 * which shows whether it belongs to the current value. A record that stays after a crash or on a full device
 * only takes space.
 */
import type { Awaitable, Commit, Entry, KvStore, RangeOptions, SingleInput } from '@htkv/engine';
import { firstForm } from '@htkv/engine/store';

import { canHaveType, MEDIA_TYPES } from './own-records.ts';
import { isDamagedRecord } from './versions-past-damage.ts';

/** A command whose key is bytes. */
export type KeyCommand = SingleInput & { readonly key: Uint8Array };

const decoder = new TextDecoder();

export class MediaTypes {
  readonly #store: KvStore;
  readonly #records: KvStore;

  constructor(store: KvStore) {
    this.#store = store;
    this.#records = store.system(MEDIA_TYPES);
  }

  /** The type of the value that has `version`. */
  of(key: Uint8Array, version: number): Awaitable<string | undefined> {
    if (!canHaveType(key)) return undefined;
    const record = this.#records.getEntry(key);
    return record instanceof Promise
      ? record.then((found) => typeIn(found, version))
      : typeIn(record, version);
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
    const deletes: SingleInput[] = [];
    for (const [index, { key }] of commands.entries()) {
      const record =
        outcomes[index] === 'removed' && canHaveType(key) ? await this.#records.getEntry(key) : undefined;
      // A later record is that of a new value.
      if (record === undefined || record.version > (versions[index] ?? 0)) continue;
      deletes.push({ type: 'delete', key, ifVersion: record.version });
    }
    if (deletes.length > 0) await this.#records.commit(deletes, { durability: 'memory' });
  }

  /**
   * Removes the types of ranges whose values are deleted next. A damaged record would stop that deletion, and leave
   * values without their types, so it throws `STORAGE_CORRUPT` before it removes any.
   */
  async clear(ranges: readonly RangeOptions[]): Promise<void> {
    let count = 0;
    for (const range of ranges) count += await readVersions(this.#records, range);
    if (count === 0) return;
    for (const range of ranges) await readVersions(this.#store, range);
    for (const range of ranges) await this.#records.clear(range, { durability: 'memory' });
  }

  /** The values are written already, so a damaged record must not fail the request. Reading its type still fails. */
  async #commitUndamaged(records: readonly SingleInput[]): Promise<void> {
    try {
      await this.#records.commit(records);
    } catch (error) {
      if (!isDamagedRecord(error)) throw error;
      if (records.length > 1) await Promise.all(records.map((record) => this.#commitUndamaged([record])));
    }
  }
}

/** Reads each record of a range, and returns their number. */
async function readVersions(store: KvStore, range: RangeOptions): Promise<number> {
  let count = 0;
  for await (const _ of store.versions(range)) count += 1;
  return count;
}

function typeIn(record: Entry | undefined, version: number): string | undefined {
  if (record?.version !== version + 1) return undefined;
  return decoder.decode(firstForm(record.value, 'the media type of a value'));
}
