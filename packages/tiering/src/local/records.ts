/**
 * What the tier notes of its objects, durable before the next step is taken:
 *
 * ```
 * writing -- uploaded, and its end looked at --> there -- no value in use any more --> garbage -- kept long enough --> gone
 * ```
 *
 * So each object that may exist has a record. One that a crash has left `writing` is garbage. On a full device the records go
 * where the store keeps room for deletions, since values have to move for it to have room again.
 */
import type { BytesLike, KvStore, SingleInput } from '@htkv/engine';
import { firstForm } from '@htkv/state';

import { tieringFailure } from '../base/failure.ts';
import type { StoredSettings } from '../settings/options.ts';
import { enginesOf } from './holders.ts';

export interface ObjectRecord {
  readonly state: 'writing' | 'there' | 'garbage';
  /** When it came to this state, in milliseconds since the epoch. */
  readonly since: number;
  /** Length of the object. */
  readonly bytes: number;
  readonly values: number;
}

/** A store's claim on a prefix of a bucket; see `owner.ts`. */
export interface Claim {
  readonly name: string;
  readonly generation: number;
  readonly nonce: string;
}

const OBJECTS = 'object/';
const CLAIMS = 'claims';
/** The only claim of a store from before generations: its name. */
const OWNER = 'owner';
const LOCATION = 'location';
const SETTINGS = 'settings';
/** Each engine has this record for itself, under a name of its own: writing it makes the engine sync. */
const SYNC = 'tiering/sync';
const SETTLED = { type: 'set', key: 'settled', value: '' } as const;
const DELETIONS_PER_COMMIT = 1_000;
const text = new TextDecoder();

export class Records {
  readonly #below: KvStore;
  readonly #store: KvStore;

  /** `below` is the store below the tier. */
  constructor(below: KvStore) {
    this.#below = below;
    this.#store = below.system('tiering');
  }

  set(objectId: string, record: ObjectRecord): Promise<void> {
    return this.#set(`${OBJECTS}${objectId}`, record);
  }

  /** Resolves when everything that was written before is on disk: moves too, which have no place in the commit order. */
  async settle(): Promise<void> {
    const engines = enginesOf(this.#below);
    await Promise.all(engines.map((engine) => write(engine.system(SYNC), SETTLED)));
  }

  async remove(objectId: string): Promise<void> {
    await write(this.#store, deletion(`${OBJECTS}${objectId}`));
  }

  /** Removes every record. No value lies outside. */
  async clear(): Promise<void> {
    const keys = await this.#store.keys().toArray();
    for (let first = 0; first < keys.length; first += DELETIONS_PER_COMMIT) {
      await write(this.#store, ...keys.slice(first, first + DELETIONS_PER_COMMIT).map(deletion));
    }
    for (const engine of enginesOf(this.#below)) await write(engine.system(SYNC), deletion(SETTLED.key));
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

  /** The latest first. */
  async claims(): Promise<Claim[]> {
    const claims = await this.#get<Claim[]>(CLAIMS, 'the claims of a cold tier');
    if (claims !== undefined) return claims;
    const name = await this.#store.get(OWNER);
    if (name === undefined) return [];
    return [{ name: text.decode(firstForm(name, 'the owner of a cold tier')), generation: 0, nonce: '' }];
  }

  setClaims(claims: readonly Claim[]): Promise<void> {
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

  async #get<Value>(key: string, what: string): Promise<Value | undefined> {
    const bytes = await this.#store.get(key);
    return bytes === undefined ? undefined : (parsed(bytes, what) as Value);
  }

  #set(key: string, value: unknown): Promise<void> {
    return write(this.#store, { type: 'set', key, value: JSON.stringify(value) });
  }
}

/** No late write can follow, so it is dated to time 0: compaction need not keep its tombstone for `tombstoneGraceMs`. */
function deletion(key: BytesLike): SingleInput {
  return { type: 'delete', key, timestamp: 0 };
}

async function write(store: KvStore, ...commands: SingleInput[]): Promise<void> {
  await store.commit(commands, { durability: 'disk', freesRoom: true });
}

function parsed(value: Uint8Array, what: string): unknown {
  firstForm(value, what);
  try {
    return JSON.parse(text.decode(value));
  } catch (error) {
    throw tieringFailure('TIERING_CORRUPT', `expected ${what}, found other bytes`, error);
  }
}
