/**
 * The damaged keys that a snapshot has left out. Their list ends the snapshot, so that a restore knows what is missing. It
 * has the form of system records whose keys begin with a byte that no system key begins with; see `docs/internals/format.md`.
 */
import {
  serializeSnapshot,
  type CodedError,
  type Entry,
  type RecordSource,
  type SnapshotPosition,
  type SnapshotRecord,
  type Tombstone,
} from '@htkv/state';
import { splitSystemKey } from '@htkv/state/internal';

export interface SkippedKeys {
  /** The skipped keys. If `system` is set, the key belongs to `engine.system(system)`. */
  readonly keys: readonly { readonly key: Uint8Array; readonly system?: string }[];
  /** The number of additional lost records whose keys are unreadable. */
  readonly unnamed: number;
  /**
   * Set if the store has lost writes whose keys are unknown. Entries up to this version may be stale, and an
   * unknown number may be missing.
   */
  readonly uncertainUpToVersion?: number | undefined;
}

const LIST_MARK = 0xff;
const LIST_KEY_BYTES = 6;
const Item = { userKey: 0, systemKey: 1, unnamed: 2, uncertainUpToVersion: 3 } as const;

/** Gives the damage that ends a backup the remedy that lets it continue. */
export function withSkipHint(error: CodedError): CodedError {
  return error.withRemedy(
    'use skipDamaged (--skip-damaged) to save all other keys, or run htkvctl check to see what is affected',
  );
}

/** Serializes `source`, whose records add to `skips` as they are read, and then that list. */
export function serializeSkipping(
  source: RecordSource,
  position: SnapshotPosition,
  skips: SkipList | undefined,
): Iterable<Uint8Array> {
  if (skips === undefined) return serializeSnapshot(source, position);
  // The records of the list need a version, even if the store has lost all of its own.
  const latestVersion = Math.max(1, position.latestVersion);
  const systemRecords = (): Iterable<SnapshotRecord> => skips.after(source.systemRecords?.() ?? []);
  return serializeSnapshot({ ...source, systemRecords, skipsDamaged: true }, { ...position, latestVersion });
}

export class SkipList {
  readonly #items: (readonly [kind: number, bytes: Uint8Array])[] = [];

  add(key: Uint8Array, system: true | undefined): void {
    this.#items.push([system === true ? Item.systemKey : Item.userKey, key.slice()]);
  }

  addNumber(name: 'unnamed' | 'uncertainUpToVersion', number: number): void {
    this.#items.push([Item[name], new TextEncoder().encode(String(number))]);
  }

  /** Undefined if nothing was skipped. */
  get skipped(): SkippedKeys | undefined {
    if (this.#items.length === 0) return undefined;
    const keys: SkippedKeys['keys'][number][] = [];
    let unnamed = 0;
    let uncertainUpToVersion: number | undefined;
    for (const [kind, bytes] of this.#items) {
      if (kind === Item.userKey) keys.push({ key: bytes });
      else if (kind === Item.systemKey) {
        const { key, name } = splitSystemKey(bytes);
        keys.push({ key, system: name });
      } else if (kind === Item.unnamed) unnamed += Number(new TextDecoder().decode(bytes));
      else uncertainUpToVersion = Number(new TextDecoder().decode(bytes));
    }
    return { keys, unnamed, ...(uncertainUpToVersion !== undefined && { uncertainUpToVersion }) };
  }

  /** Yields `systemRecords`, and then the list as it is by then. */
  *after(systemRecords: Iterable<SnapshotRecord>): Generator<SnapshotRecord, void, undefined> {
    yield* systemRecords;
    for (const [index, [kind, value]] of this.#items.entries()) {
      const key = Uint8Array.of(LIST_MARK, index >>> 24, index >>> 16, index >>> 8, index, kind);
      yield [key, { value, version: 1, timestamp: 0 }];
    }
  }

  /** Takes a system record of a snapshot if it belongs to the list, and returns whether it does. */
  take(key: Uint8Array, record: Entry | Tombstone): boolean {
    if (key[0] !== LIST_MARK || key.length !== LIST_KEY_BYTES || 'deleted' in record) return false;
    this.#items.push([key.at(-1)!, record.value]);
    return true;
  }
}
