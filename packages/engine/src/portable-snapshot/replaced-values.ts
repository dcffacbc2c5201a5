/** Serializes a snapshot whose values a caller replaces, such as with those that it fetches from other machines. */
import { assert, type Entry, type SnapshotPosition, type SnapshotRecord } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { isDamage } from '@htkv/storage/internal';
import { checkKnownOptions } from '@htkv/store';
import { checkFunction } from '@htkv/store/internal';

import { serializeSkipping, type SkipList } from './skipped-keys.ts';
import type { SnapshotView } from './snapshot-view.ts';

type HeldValue = Pick<Entry, 'value' | 'outside'>;

export interface SkipDamagedOption {
  /** Allow the snapshot to omit unreadable keys. Default: `false`. */
  readonly skipDamaged?: boolean | undefined;
}

export interface TakeSnapshotOptions extends SkipDamagedOption {
  /**
   * Returns the value to save for an entry, or its tier pointer with `outside`. It is called for every user
   * entry, including expired ones, and for offloaded system keys. `entry` is the result of `getHeld`. Up to
   * 16 calls run concurrently. With `skipDamaged`, a `STORAGE_CORRUPT` error skips the key.
   */
  readonly valueOf: (key: Uint8Array, entry: Entry) => HeldValue | Promise<HeldValue>;
  /** Whether `valueOf` may return tier pointers. Default: `false`. */
  readonly hasValuesOutside?: boolean | undefined;
  /**
   * Overrides the position recorded in the snapshot. The engine's own position includes writes that were
   * rolled back on a full device. Reading throws a `RangeError` if a record has a higher version. When set,
   * `maxLogSize` is not recorded.
   */
  readonly statedPosition?: Pick<SnapshotPosition, 'lastSequence' | 'latestVersion'> | undefined;
}

/** More than the serializer takes for one chunk, so that it never runs out of records between two awaits. */
const READ_AHEAD_BYTES = 2 * 65_544;
const CALLS_AT_ONCE = 16;
/** A record has at least this many bytes in a snapshot besides its key and value. */
const RECORD_BYTES_MIN = 32;

/** Throws a `TypeError` for an invalid option. */
export function checkTakeSnapshotOptions(options: TakeSnapshotOptions | SkipDamagedOption): void {
  checkKnownOptions(options, ['valueOf', 'hasValuesOutside', 'statedPosition', 'skipDamaged'], 'options');
  checkFlag(options.skipDamaged, 'skipDamaged');
  if (!replacesValues(options)) return;
  checkKnownOptions(options.statedPosition ?? {}, ['lastSequence', 'latestVersion'], 'statedPosition');
  // Every object inherits a `valueOf`, so only an own property counts.
  checkFunction(Object.hasOwn(options, 'valueOf') ? options.valueOf : undefined, 'valueOf');
  checkFlag(options.hasValuesOutside, 'hasValuesOutside');
}

export function checkFlag(flag: boolean | undefined, name: string): void {
  if (typeof (flag ?? false) !== 'boolean') throw new ArgumentTypeError(`${name} must be a boolean`);
}

export function replacesValues(
  options: TakeSnapshotOptions | SkipDamagedOption,
): options is TakeSnapshotOptions {
  return Object.keys(options).join() !== 'skipDamaged';
}

export async function* serializeReplaced(
  view: SnapshotView,
  { valueOf, hasValuesOutside = false, statedPosition }: TakeSnapshotOptions,
  skips: SkipList | undefined,
): AsyncGenerator<Uint8Array, void, undefined> {
  const replace = async (
    [key, record]: SnapshotRecord,
    system?: true,
  ): Promise<SnapshotRecord | undefined> => {
    if ('deleted' in record) return [key, record];
    try {
      const { value, outside } = await valueOf(key, record);
      return [key, { ...record, value, outside }];
    } catch (error) {
      if (skips === undefined || !isDamage(error)) throw error;
      skips.add(key, system);
      return undefined;
    }
  };
  const ofUsers = new ReadAhead(view.records(skips), (item) => replace(item));
  const ofSystem = new ReadAhead(view.systemRecords(skips), async (item) =>
    'outside' in item[1] ? replace(item, true) : item,
  );
  const source = {
    ...view,
    records: () => ofUsers.records(),
    systemRecords: () => ofSystem.records(),
    hasValuesOutside: () => hasValuesOutside,
  };
  // The header says whether there are system keys.
  await ofSystem.fill();
  const position = statedPosition
    ? { ...view.position, ...statedPosition, maxLogSize: undefined }
    : view.position;
  for (const chunk of serializeSkipping(source, position, skips)) {
    yield chunk;
    await ofUsers.fill();
    await ofSystem.fill();
  }
}

/** Replaces records asynchronously, ahead of a serializer that takes them synchronously. */
class ReadAhead {
  readonly #stored: Iterator<SnapshotRecord>;
  readonly #replace: (record: SnapshotRecord) => Promise<SnapshotRecord | undefined>;
  readonly #ready: SnapshotRecord[] = [];
  #readyBytes = 0;
  #isAllRead = false;

  constructor(
    stored: Iterable<SnapshotRecord>,
    replace: (record: SnapshotRecord) => Promise<SnapshotRecord | undefined>,
  ) {
    this.#stored = stored[Symbol.iterator]();
    this.#replace = replace;
  }

  async fill(): Promise<void> {
    while (!this.#isAllRead && this.#readyBytes < READ_AHEAD_BYTES) {
      const group: SnapshotRecord[] = [];
      for (let bytes = 0; !this.#isAllRead && group.length < CALLS_AT_ONCE && bytes < READ_AHEAD_BYTES;) {
        const next = this.#stored.next();
        if (next.done === true) this.#isAllRead = true;
        else bytes += bytesOf(group[group.push(next.value) - 1]!);
      }
      for (const record of await Promise.all(group.map(this.#replace))) {
        if (record === undefined) continue;
        this.#ready.push(record);
        this.#readyBytes += bytesOf(record);
      }
    }
  }

  *records(): Generator<SnapshotRecord, void, undefined> {
    for (let record = this.#ready.shift(); record !== undefined; record = this.#ready.shift()) {
      this.#readyBytes -= bytesOf(record);
      yield record;
    }
    assert(this.#isAllRead, 'records are read ahead of the serializer');
  }
}

function bytesOf([key, record]: SnapshotRecord): number {
  return RECORD_BYTES_MIN + key.length + ('deleted' in record ? 0 : record.value.length);
}
