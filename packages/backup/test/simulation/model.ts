/** The model: a tree of commits, each with all that the store has after it. A store names its last commit in the key `id`. */
import assert from 'node:assert/strict';

import type { SingleInput, SingleNodeEngine } from '@htkv/engine';
import { systemKeysOf } from '@htkv/engine/internal';
import { utf8 } from '@htkv/state';
import { systemKey } from '@htkv/state/internal';
import type { SeededRandom } from '@htkv/storage/testing';

interface ModelEntry {
  readonly value: string;
  readonly version: number;
  readonly timestamp: number;
  readonly expiresAt: number | undefined;
}

export interface ModelCommit {
  readonly id: number;
  readonly parent: ModelCommit | undefined;
  readonly time: number;
  readonly entries: ReadonlyMap<string, ModelEntry>;
}

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'system/a', 'system/b'];
const text = new TextDecoder();

export class Model {
  readonly #commits: ModelCommit[] = [{ id: 0, parent: undefined, time: 0, entries: new Map() }];

  /** The last commit that a store has. */
  headOf(engine: SingleNodeEngine): ModelCommit {
    return this.#commits[Number(text.decode(engine.get('id')))]!;
  }

  /** Makes a random commit, or one that `clears` the store, and returns its highest version. */
  write(engine: SingleNodeEngine, random: SeededRandom, now: number, { clears = false } = {}): number {
    const parent = this.headOf(engine);
    const id = this.#commits.length;
    const changes = Array.from({ length: clears ? KEYS.length : random.below(4) }, (_, index) => ({
      name: clears ? KEYS[index]! : random.pick(KEYS),
      // The longest values have files of their own.
      value:
        clears || random.chance(0.2)
          ? undefined
          : `${id}.`.repeat(random.chance(0.03) ? 25_000 : random.pick([0, 1, 900])),
      timestamp: random.chance(0.1) ? random.pick([0, now + 1e12]) : undefined,
      expiresAt: random.chance(0.2) ? now + random.pick([10, 1e5, 1e8]) : undefined,
    }));
    changes.splice(random.below(changes.length + 1), 0, {
      name: 'id',
      value: String(id),
      timestamp: undefined,
      expiresAt: undefined,
    });
    const commands = changes.map(({ name, value, timestamp, expiresAt }): SingleInput => {
      const place = name.startsWith('system/')
        ? { key: storedKey(name), system: true as const }
        : { key: name };
      return value === undefined
        ? { type: 'delete', ...place, timestamp }
        : { type: 'set', ...place, value, timestamp, expiresAt };
    });
    const { versions } = engine.commitSync(commands, { durability: random.pick(['memory', 'disk']) });
    const entries = new Map(parent.entries);
    for (const [index, { name, value, timestamp = now, expiresAt }] of changes.entries()) {
      if (value === undefined) entries.delete(name);
      else entries.set(name, { value, version: versions[index]!, timestamp, expiresAt });
    }
    this.#commits.push({ id, parent, time: now, entries });
    return engine.latestVersion();
  }

  /** Compares a store whose time is `now` with its last commit, and returns that. */
  check(engine: SingleNodeEngine, now: number): ModelCommit {
    const head = this.headOf(engine);
    for (const name of KEYS) {
      const entry = name.startsWith('system/')
        ? systemKeysOf(engine).getEntry(storedKey(name))
        : engine.getEntry(name);
      const expected = head.entries.get(name);
      const found = entry && { expiresAt: undefined, ...entry, value: text.decode(entry.value) };
      assert.deepEqual(found, (expected?.expiresAt ?? Infinity) > now ? expected : undefined);
    }
    return head;
  }
}

/** The commit and its ancestors, newest first. */
export function lineageOf(commit: ModelCommit): ModelCommit[] {
  const lineage = [];
  for (let each: ModelCommit | undefined = commit; each !== undefined; each = each.parent) lineage.push(each);
  return lineage;
}

function storedKey(name: string): Uint8Array {
  return systemKey('model', utf8(name));
}
