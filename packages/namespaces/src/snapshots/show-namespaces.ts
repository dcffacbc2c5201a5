/** The entries of namespaces as they are at one moment, while writes continue. */
import type { Entry, KvStore } from '@htkv/engine';
import { withoutPauses } from '@htkv/store/internal';

import type { Space } from '../backing/backing.ts';
import { tooManyConflicts } from '../base/failure.ts';

type Entries = Iterable<[key: Uint8Array, entry: Entry]>;

export interface ShownNamespaces extends Disposable {
  /** One for each namespace, in key order. Each can be iterated more than once. */
  readonly entries: readonly Entries[];
}

const ATTEMPTS_MAX = 100;

/** Over engines, takes snapshots of all; each namespace of another store is read whole, at a moment of its own. */
export async function showNamespaces(spaces: readonly Space[]): Promise<ShownNamespaces> {
  if (spaces.every(({ snapshot }) => snapshot !== undefined)) {
    const views = spaces.map(({ snapshot }) => snapshot!());
    return {
      entries: views.map((view) => ({
        *[Symbol.iterator]() {
          for (const key of view.keys()) yield [key, view.getEntry(key)!];
        },
      })),
      [Symbol.dispose]() {
        for (const view of views) view[Symbol.dispose]();
      },
    };
  }
  const entries: Entries[] = [];
  for (const { store } of spaces) entries.push(await withoutPauses(() => readWhole(store)));
  return { entries, [Symbol.dispose]() {} };
}

/** Any write that comes in between makes it start over. */
async function readWhole(store: KvStore): Promise<Entries> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const entries = await store.fullEntries().toArray();
    const versions = entries.map(([key, { version }]) => [key, version] as const);
    if ((await store.commit([], { ranges: [{ versions }] })).applied) return entries;
  }
  throw tooManyConflicts(ATTEMPTS_MAX);
}
