/**
 * A store as a driver of unstorage. A key is `a:b:c` in the store too, without the place where the driver is mounted.
 */
import type { DurabilityOption, KvStore } from '@htkv/engine/store';

import { argumentTypeError } from '../argument-type-error.ts';
import { decodeText } from '../decode-text.ts';

export interface DriverOptions extends DurabilityOption {
  /** It stays open when the storage is disposed. */
  readonly store: KvStore;
  /** Seconds until an item expires, unless it is set with another `ttl`. */
  readonly ttl?: number | undefined;
}

/** The options of single calls, as callers of unstorage pass them. */
export interface ItemOptions {
  /** Seconds. */
  readonly ttl?: number;
}

export interface DriverItem {
  readonly key: string;
  readonly value: string;
  readonly options?: ItemOptions;
}

/** Not an interface, which TypeScript would not accept as the metadata of unstorage, where callers can add more. */
export type DriverMeta = {
  /** When the item was set. */
  readonly mtime: Date;
  /** Bytes of the value. */
  readonly size: number;
  /** Seconds until the item expires. */
  readonly ttl?: number;
};

export type DriverWatcher = (event: 'update' | 'remove', key: string) => unknown;

/** `Driver` of unstorage. Its own type would make every user install what its other drivers take. */
export interface HtkvDriver {
  readonly name: string;
  readonly flags: { readonly maxDepth: true; readonly ttl: true };
  readonly options: DriverOptions;
  getInstance(): KvStore;
  hasItem(key: string): Promise<boolean>;
  getItem(key: string): Promise<string | null>;
  getItems(items: readonly { readonly key: string }[]): Promise<{ key: string; value: string | null }[]>;
  getItemRaw(key: string): Promise<Uint8Array | null>;
  setItem(key: string, value: string, options?: ItemOptions): Promise<void>;
  setItems(items: readonly DriverItem[], options?: ItemOptions): Promise<void>;
  setItemRaw(key: string, value: unknown, options?: ItemOptions): Promise<void>;
  removeItem(key: string): Promise<void>;
  getMeta(key: string): Promise<DriverMeta | null>;
  getKeys(base?: string, options?: { readonly maxDepth?: number }): Promise<string[]>;
  clear(base?: string): Promise<void>;
  /** Absent if the store cannot be watched. */
  watch?(watcher: DriverWatcher): () => Promise<void>;
}

export function htkvDriver(options: DriverOptions): HtkvDriver {
  const { store, durability } = options;
  if (typeof store?.commit !== 'function') throw argumentTypeError('expected the option store to be a store');

  /** In milliseconds; as in other drivers, 0 is none. */
  const ttlOf = ({ ttl = options.ttl }: ItemOptions = {}): number | undefined =>
    (ttl ?? 0) === 0 || ttl === Number.POSITIVE_INFINITY ? undefined : Math.ceil(ttl! * 1000);

  const put = async (key: string, value: string | Uint8Array, itemOptions?: ItemOptions): Promise<void> => {
    await store.put(key, value, { durability, ttl: ttlOf(itemOptions) });
  };

  return {
    name: 'htkv',
    flags: { maxDepth: true, ttl: true },
    options,
    getInstance: () => store,

    hasItem: async (key) => store.has(key),
    getItem: async (key) => textOf(await store.get(key)),
    async getItems(items) {
      const values = await store.getMany(items.map(({ key }) => key));
      return items.map(({ key }, index) => ({ key, value: textOf(values[index]) }));
    },
    getItemRaw: async (key) => (await store.get(key)) ?? null,

    setItem: put,
    async setItems(items, commonOptions) {
      const entries = items.map(
        ({ key, value, options: own }) => [key, value, { ttl: ttlOf({ ...commonOptions, ...own }) }] as const,
      );
      await store.putMany(entries, { durability });
    },
    setItemRaw: async (key, value, itemOptions) => put(key, rawBytes(value), itemOptions),
    async removeItem(key) {
      await store.delete(key, { durability });
    },

    async getMeta(key) {
      const entry = await store.getEntry(key);
      if (entry === undefined) return null;
      const { timestamp, expiresAt, value } = entry;
      return {
        mtime: new Date(timestamp),
        size: value.length,
        ...(expiresAt === undefined ? {} : { ttl: Math.ceil((expiresAt - Date.now()) / 1000) }),
      };
    },
    async getKeys(base = '', { maxDepth = Number.POSITIVE_INFINITY } = {}) {
      const keys: string[] = [];
      for await (const key of store.keys({ prefix: base })) {
        const text = decodeText(key);
        if (text.split(':').length - 1 <= maxDepth) keys.push(text);
      }
      return keys;
    },
    async clear(base = '') {
      await store.clear({ prefix: base }, { durability });
    },
    ...(store.supports.watch ? { watch: (watcher: DriverWatcher) => watch(store, watcher) } : {}),
  };
}

/**
 * Reports the changes of all writers, each when it is on disk. unstorage has no call that an error could be reported by, so one
 * that ends the watch is an unhandled rejection.
 */
function watch(store: KvStore, watcher: DriverWatcher): () => Promise<void> {
  const changes = store.watch();
  const report = async (): Promise<void> => {
    for await (const { type, key } of changes) watcher(type === 'set' ? 'update' : 'remove', decodeText(key));
  };
  void report();
  return async () => {
    await changes.return();
  };
}

function textOf(value: Uint8Array | undefined): string | null {
  return value === undefined ? null : decodeText(value);
}

function rawBytes(value: unknown): string | Uint8Array {
  if (typeof value === 'string' || value instanceof Uint8Array) return value;
  if (value instanceof ArrayBuffer) return new Uint8Array(value);
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  throw argumentTypeError(`expected a raw value to be bytes or text, got ${typeof value}`);
}
