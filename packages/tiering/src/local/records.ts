/**
 * The system keys of a tier. The record of an object is durable before the next step is taken:
 *
 * ```
 * writing -- uploaded, and its end compared --> there -- no value in use any more --> garbage -- kept long enough --> gone
 * ```
 *
 * So each object that may exist has a record. One that a crash has left `writing` is garbage.
 */
import type { KvStore } from '@htkv/engine';
import { tieringFailure } from '@htkv/object-store/internal';
import { firstForm } from '@htkv/state/internal';
import { TIER_KEYS } from '@htkv/store/internal';

import type { StoredSettings } from '../settings/options.ts';
import { deletion, TIERING, type Backend } from './backend.ts';
import { enginesOf } from './holders.ts';

export interface ObjectRecord {
  readonly state: 'writing' | 'there' | 'garbage';
  /** When it came to this state, in milliseconds since the epoch. */
  readonly since: number;
  /** Length of the object. */
  readonly bytes: number;
  readonly values: number;
  /** When a scan first found one of its values deleted, overwritten or local again. */
  readonly staleSince?: number | undefined;
}

/** The offloaded values, as the last scan has counted them, with the moves since. */
export interface ValueCount {
  readonly values: number;
  readonly valueBytes: number;
  readonly countedAt?: number | undefined;
}

/** What the records say about the objects, without a scan of the entries. */
export interface Figures {
  readonly objects: number;
  readonly objectBytes: number;
  readonly garbageBytes: number;
  readonly count: ValueCount;
}

export const NO_FIGURES: Figures = {
  objects: 0,
  objectBytes: 0,
  garbageBytes: 0,
  count: { values: 0, valueBytes: 0 },
};

/** A store's claim on a prefix of a bucket; see `owner.ts`. */
export interface PrefixClaim {
  readonly name: string;
  readonly generation: number;
  readonly nonce: string;
}

const OBJECTS = TIER_KEYS.objects;
const CLAIMS = TIER_KEYS.claims;
/** The only claim of a store from before generations: its name. */
const OWNER = TIER_KEYS.owner;
const LOCATION = 'location';
const SETTINGS = 'settings';
const COUNT = 'count';
const DELETIONS_PER_COMMIT = 1_000;
const text = new TextDecoder();

export class Records {
  readonly #backend: Backend;
  readonly #store: KvStore;

  /** `below` is the store below the tier. */
  constructor(below: KvStore, backend: Backend) {
    this.#backend = backend;
    this.#store = below.system(TIERING);
  }

  get(objectId: string): Promise<ObjectRecord | undefined> {
    return this.#get(`${OBJECTS}${objectId}`, 'the record of a cold object');
  }

  set(objectId: string, record: ObjectRecord): Promise<void> {
    return this.#set(`${OBJECTS}${objectId}`, record);
  }

  remove(objectId: string): Promise<void> {
    return this.#backend.writeRecords([deletion(`${OBJECTS}${objectId}`)]);
  }

  /** Removes every record. The caller has brought all values back. */
  async clear(): Promise<void> {
    const keys = await this.#store.keys().toArray();
    for (let first = 0; first < keys.length; first += DELETIONS_PER_COMMIT) {
      await this.#backend.writeRecords(keys.slice(first, first + DELETIONS_PER_COMMIT).map(deletion));
    }
    await this.#backend.retire();
  }

  /** All objects, by id. */
  async all(): Promise<Map<string, ObjectRecord>> {
    const records = new Map<string, ObjectRecord>();
    for await (const [key, value] of this.#store.entries({ prefix: OBJECTS })) {
      records.set(
        text.decode(key).slice(OBJECTS.length),
        parsed(value, 'the record of a cold object') as ObjectRecord,
      );
    }
    return records;
  }

  /** The store's claims, the latest first. */
  async claims(): Promise<PrefixClaim[]> {
    const claims = await this.#get<PrefixClaim[]>(CLAIMS, 'the claims of a cold tier');
    if (claims !== undefined) return claims;
    const name = await this.#store.get(OWNER);
    if (name === undefined) return [];
    return [{ name: text.decode(firstForm(name, 'the owner of a cold tier')), generation: 0, nonce: '' }];
  }

  setClaims(claims: readonly PrefixClaim[]): Promise<void> {
    return this.#set(CLAIMS, claims);
  }

  /** Where the objects are; undefined if that is not known. */
  location(): Promise<string | undefined> {
    return this.#get(LOCATION, 'the location of a cold tier');
  }

  setLocation(location: string): Promise<void> {
    return this.#set(LOCATION, location);
  }

  async settings(): Promise<StoredSettings> {
    return (await this.#get<StoredSettings>(SETTINGS, 'the settings of a cold tier')) ?? {};
  }

  setSettings(settings: StoredSettings): Promise<void> {
    return this.#set(SETTINGS, settings);
  }

  /** Lets the values of namespaces move, unless the settings say otherwise. */
  async enableNamespaces(): Promise<void> {
    const settings = await this.settings();
    if (settings.namespaces === undefined) await this.setSettings({ ...settings, namespaces: true });
  }

  async count(): Promise<ValueCount> {
    const count = (await this.#get<ValueCount>(COUNT, 'the count of cold values')) ?? NO_FIGURES.count;
    // A store that was restored from a backup with values has the count of its original.
    const hasNone =
      count.values > 0 && !enginesOf(this.#backend.local).some((engine) => engine.stats().hasValuesOutside);
    return hasNone ? NO_FIGURES.count : count;
  }

  setCount(count: ValueCount): Promise<void> {
    return this.#set(COUNT, count);
  }

  async figures(): Promise<Figures> {
    const sum = { ...NO_FIGURES, count: await this.count() };
    for (const { state, bytes } of (await this.all()).values()) {
      sum.objects += 1;
      sum.objectBytes += bytes;
      if (state !== 'there') sum.garbageBytes += bytes;
    }
    return sum;
  }

  async #get<Value>(key: string, what: string): Promise<Value | undefined> {
    const bytes = await this.#store.get(key);
    return bytes === undefined ? undefined : (parsed(bytes, what) as Value);
  }

  #set(key: string, value: unknown): Promise<void> {
    return this.#backend.writeRecords([{ type: 'set', key, value: JSON.stringify(value) }]);
  }
}

function parsed(value: Uint8Array, what: string): unknown {
  firstForm(value, what);
  try {
    return JSON.parse(text.decode(value));
  } catch (error) {
    throw tieringFailure(
      'TIERING_CORRUPT',
      `the cold tier's metadata is corrupt: cannot decode ${what}; restore the store from a backup`,
      error,
    );
  }
}
