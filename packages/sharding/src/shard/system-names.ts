/**
 * The names of packages that have system keys in the store: a resize has to move those keys too. The first
 * shard records each name before its first key is written.
 */
import type { BatchCommand } from '@htkv/state';
import { splitSystemKey } from '@htkv/state/internal';

import { setRecord } from '../records/records.ts';
import type { Shard } from './shard.ts';

const PREFIX = 'system/';
const NOTHING = new Uint8Array(0);

export class SystemNames {
  readonly #known = new Set<string>();

  /**
   * Records the package names that a batch uses, and resolves when they are durable; undefined if all are
   * known.
   */
  note(first: Shard, { commands }: BatchCommand): Promise<void> | undefined {
    const unknown = new Set<string>();
    for (const { key, system } of commands) {
      if (system === undefined) continue;
      const { name } = splitSystemKey(key);
      if (!this.#known.has(name)) unknown.add(name);
    }
    return unknown.size === 0 ? undefined : this.#add(first, unknown);
  }

  async #add(first: Shard, names: ReadonlySet<string>): Promise<void> {
    const records = Array.from(names, (name) => setRecord(PREFIX + name, NOTHING));
    // A commit that deletes keys on a full device may be the first with its name.
    await first.records.commit(records, { durability: 'disk', freesRoom: true });
    for (const name of names) this.#known.add(name);
  }
}

export async function systemNamesIn({ records }: Shard): Promise<string[]> {
  const text = new TextDecoder();
  const names: string[] = [];
  // Iterates asynchronously, because the first range may have to build the ordered index.
  for await (const key of records.keys({ prefix: PREFIX })) names.push(text.decode(key).slice(PREFIX.length));
  return names;
}
