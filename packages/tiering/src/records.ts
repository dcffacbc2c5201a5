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
import type { KvStore, SingleInput } from '@htkv/engine';

import { tieringFailure } from './failure.ts';
import { enginesOf } from './holders.ts';

export interface ObjectRecord {
  readonly state: 'writing' | 'there' | 'garbage';
  /** When it came to this state, in milliseconds since the epoch. */
  readonly since: number;
  /** Length of the object. */
  readonly bytes: number;
  readonly values: number;
}

const OBJECTS = 'object/';
const OWNER = 'owner';
/** Each engine has this record for itself, under a name of its own: writing it makes the engine sync. */
const SYNC = 'tiering/sync';
const SETTLED = { type: 'set', key: 'settled', value: '' } as const;
const text = new TextDecoder();

export class Records {
  readonly #below: KvStore;
  readonly #store: KvStore;

  /** `below` is the store below the tier. */
  constructor(below: KvStore) {
    this.#below = below;
    this.#store = below.system('tiering');
  }

  async set(objectId: string, record: ObjectRecord): Promise<void> {
    await write(this.#store, { type: 'set', key: `${OBJECTS}${objectId}`, value: JSON.stringify(record) });
  }

  /** Resolves when everything that was written before is on disk: moves too, which have no place in the commit order. */
  async settle(): Promise<void> {
    const engines = enginesOf(this.#below);
    await Promise.all(engines.map((engine) => write(engine.system(SYNC), SETTLED)));
  }

  async remove(objectId: string): Promise<void> {
    await this.#store.delete(`${OBJECTS}${objectId}`);
  }

  /** All objects, by id. */
  async all(): Promise<Map<string, ObjectRecord>> {
    const records = new Map<string, ObjectRecord>();
    for await (const [key, value] of this.#store.entries({ prefix: OBJECTS })) {
      records.set(text.decode(key).slice(OBJECTS.length), recordFrom(value));
    }
    return records;
  }

  /** The name under which this store owns its part of a bucket, as {@link setOwner} has it. */
  async owner(): Promise<string | undefined> {
    const name = await this.#store.get(OWNER);
    return name === undefined ? undefined : text.decode(name);
  }

  async setOwner(name: string): Promise<void> {
    await write(this.#store, { type: 'set', key: OWNER, value: name });
  }
}

async function write(store: KvStore, command: SingleInput): Promise<void> {
  await store.commit([command], { durability: 'disk', freesRoom: true });
}

function recordFrom(value: Uint8Array): ObjectRecord {
  try {
    return JSON.parse(text.decode(value)) as ObjectRecord;
  } catch (error) {
    throw tieringFailure('TIERING_CORRUPT', 'expected the record of an object, found other bytes', error);
  }
}
