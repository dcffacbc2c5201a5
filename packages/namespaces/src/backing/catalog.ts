/** The names of the namespaces, each with its settings and the id of its keys. */
import type { KvStore } from '@htkv/engine';
import { firstForm, CodedError } from '@htkv/state';

import type { NamespaceConfig } from '../base/namespace-config.ts';
import type { NamespaceStats } from '../namespace/totals.ts';

export interface CatalogEntry {
  readonly id: string;
  readonly config: NamespaceConfig;
  /** The totals of the namespace; present only while the storage is closed, after a clean close. */
  readonly stats?: NamespaceStats | undefined;
}

/** A byte order mark is part of a name. */
const text = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * The catalog is synced whatever durability the engines have, because opening deletes keys that have no name
 * in it, and trusts its totals.
 */
const ON_DISK = { durability: 'disk' } as const;

export class Catalog {
  readonly #store: KvStore;

  constructor(store: KvStore) {
    this.#store = store;
  }

  async read(): Promise<Map<string, CatalogEntry>> {
    const found = new Map<string, CatalogEntry>();
    for await (const [key, value] of this.#store.entries()) found.set(text.decode(key), entryOf(value));
    return found;
  }

  async write(entries: Iterable<readonly [name: string, entry: CatalogEntry]>): Promise<void> {
    await this.#store.putMany(
      Array.from(entries, ([name, entry]) => [name, JSON.stringify(entry)]),
      ON_DISK,
    );
  }

  async delete(name: string): Promise<void> {
    await this.#store.delete(name, ON_DISK);
  }
}

function entryOf(value: Uint8Array): CatalogEntry {
  firstForm(value, 'the settings of a namespace');
  try {
    return JSON.parse(text.decode(value)) as CatalogEntry;
  } catch (error) {
    throw new CodedError(
      'NAMESPACES_CATALOG_CORRUPT',
      'expected the settings of a namespace, found other bytes',
      {
        cause: error,
      },
    );
  }
}
