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

  async set(objectId: string, record: ObjectRecord): Promise<void> {
    await write(this.#store, { type: 'set', key: `${OBJECTS}${objectId}`, value: JSON.stringify(record) });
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
      records.set(text.decode(key).slice(OBJECTS.length), recordFrom(value));
    }
    return records;
  }

  /** The name under which this store owns its part of a bucket, as {@link setOwner} has it. */
  async owner(): Promise<string | undefined> {
    const name = await this.#store.get(OWNER);
    return name === undefined ? undefined : text.decode(firstForm(name, 'the owner of a cold tier'));
  }

  async setOwner(name: string): Promise<void> {
    await write(this.#store, { type: 'set', key: OWNER, value: name });
  }
}

/** No late write can follow, so it is dated to time 0: compaction need not keep its tombstone for `tombstoneGraceMs`. */
function deletion(key: BytesLike): SingleInput {
  return { type: 'delete', key, timestamp: 0 };
}

async function write(store: KvStore, ...commands: SingleInput[]): Promise<void> {
  await store.commit(commands, { durability: 'disk', freesRoom: true });
}

function recordFrom(value: Uint8Array): ObjectRecord {
  firstForm(value, 'the record of a cold object');
  try {
    return JSON.parse(text.decode(value)) as ObjectRecord;
  } catch (error) {
    throw tieringFailure('TIERING_CORRUPT', 'expected the record of an object, found other bytes', error);
  }
}
