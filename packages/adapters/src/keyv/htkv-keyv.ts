/**
 * A store as the storage of Keyv. Keyv puts its namespace in front of each key, and an expiry time into each value. The store
 * gets the expiry time as well, so expired entries are removed without being read.
 */
import type { DurabilityOption, KvStore, SingleInput } from '@htkv/engine/store';

import { argumentTypeError } from '../argument-type-error.ts';
import { decodeText } from '../decode-text.ts';

/** What Keyv passes to `setMany`. */
export interface KeyvItem {
  readonly key: string;
  readonly value: string;
  /** Milliseconds. */
  readonly ttl?: number | undefined;
}

export class HtkvKeyv {
  /** Set by Keyv 5. It is no property before that, because Keyv 6 would no longer put a namespace in front of keys. */
  declare namespace?: string | undefined;
  /** Keyv 5 has an `iterator` only for the dialects that it knows. */
  readonly opts: Record<string, unknown> = { dialect: 'sqlite' };
  readonly #store: KvStore;
  readonly #durability: DurabilityOption;
  readonly #listeners: ((error: unknown) => void)[] = [];

  /** `store` stays open when Keyv disconnects. */
  constructor(store: KvStore, options: DurabilityOption = {}) {
    if (typeof store?.commit !== 'function') throw argumentTypeError('expected a store');
    this.#store = store;
    this.#durability = options;
  }

  /** There is one event: `error`, when `get` fails. Keyv 5 would only treat it as a missing key. */
  on(event: string, listener: (error: unknown) => void): this {
    if (event === 'error') this.#listeners.push(listener);
    return this;
  }

  async get(key: string): Promise<string | undefined> {
    try {
      return textOf(await this.#store.get(key));
    } catch (error) {
      for (const listener of this.#listeners) listener(error);
      throw error;
    }
  }

  async getMany(keys: readonly string[]): Promise<(string | undefined)[]> {
    const values = await this.#store.getMany(keys);
    return values.map(textOf);
  }

  async has(key: string): Promise<boolean> {
    return this.#store.has(key);
  }

  async hasMany(keys: readonly string[]): Promise<boolean[]> {
    return this.#store.hasMany(keys);
  }

  async set(key: string, value: string, ttl?: number): Promise<boolean> {
    await this.#store.put(key, serialized(value), { ...this.#durability, ttl: wholeTtl(ttl) });
    return true;
  }

  /** Writes them as one atomic unit. */
  async setMany(items: readonly KeyvItem[]): Promise<boolean[]> {
    const entries = items.map(
      ({ key, value, ttl }) => [key, serialized(value), { ttl: wholeTtl(ttl) }] as const,
    );
    await this.#store.putMany(entries, this.#durability);
    return items.map(() => true);
  }

  /** Whether the key was present. */
  async delete(key: string): Promise<boolean> {
    return this.deleteMany([key]);
  }

  /** Deletes them as one atomic unit; whether all of them were present. */
  async deleteMany(keys: readonly string[]): Promise<boolean> {
    const commands = keys.map((key): SingleInput => ({ type: 'delete', key }));
    const { existed } = await this.#store.commit(commands, this.#durability);
    return existed.every(Boolean);
  }

  /** Deletes everything in the namespace; without one, everything in the store. */
  async clear(): Promise<void> {
    await this.#store.clear(rangeOf(this.namespace), this.#durability);
  }

  async *iterator(namespace?: string): AsyncGenerator<[key: string, value: string], void> {
    for await (const [key, value] of this.#store.entries(rangeOf(namespace))) {
      yield [decodeText(key), decodeText(value)];
    }
  }
}

function textOf(value: Uint8Array | undefined): string | undefined {
  return value === undefined ? undefined : decodeText(value);
}

function serialized(value: unknown): string {
  if (typeof value === 'string') return value;
  throw argumentTypeError(`expected a value that Keyv has serialized to text, got a ${typeof value}`);
}

/** Undefined for a value that never expires. */
function wholeTtl(ttl: number | undefined): number | undefined {
  return ttl === undefined || ttl === Number.POSITIVE_INFINITY ? undefined : Math.max(0, Math.ceil(ttl));
}

/** Keyv 5 separates the namespace from the key by one colon, Keyv 6 by two. */
function rangeOf(namespace: string | undefined): { readonly prefix?: string } {
  return namespace === undefined ? {} : { prefix: `${namespace}:` };
}
