/** Serializes a snapshot whose values a caller replaces, such as with those that it fetches from other machines. */
import {
  ArgumentTypeError,
  assert,
  serializeSnapshot,
  type Entry,
  type SnapshotPosition,
  type SnapshotRecord,
} from '@htkv/state';

import { checkKnownOptions } from '../base/known-options.ts';
import { checkFunction } from '../read/read-with.ts';
import type { SnapshotView } from './snapshot-view.ts';

type HeldValue = Pick<Entry, 'value' | 'outside'>;

export interface TakeSnapshotOptions {
  /**
   * Returns what the snapshot has for a user's entry, expired ones included: the value, or with `outside` its
   * tier pointer. `entry` is as `getHeld` returns it. Up to 16 calls are under way at a time.
   */
  readonly valueOf: (key: Uint8Array, entry: Entry) => HeldValue | Promise<HeldValue>;
  /** Whether `valueOf` may return tier pointers. False unless given. */
  readonly hasValuesOutside?: boolean | undefined;
  /**
   * The position that the snapshot states instead of the engine's own, which counts writes that a full device
   * has rolled back. Reading throws a `RangeError` at a record with a higher version.
   */
  readonly statedPosition?: Pick<SnapshotPosition, 'lastSequence' | 'latestVersion'> | undefined;
}

/** More than the serializer takes for one chunk, so that it never runs out of records between two awaits. */
const READ_AHEAD_BYTES = 2 * 65_544;
const CALLS_AT_ONCE = 16;
/** A record has at least this many bytes in a snapshot besides its key and value. */
const RECORD_BYTES_MIN = 32;

/** Throws a `TypeError` for an invalid option. */
export function checkTakeSnapshotOptions(options: TakeSnapshotOptions): void {
  checkKnownOptions(options, ['valueOf', 'hasValuesOutside', 'statedPosition'], 'options');
  checkKnownOptions(options.statedPosition ?? {}, ['lastSequence', 'latestVersion'], 'statedPosition');
  // Every object inherits a `valueOf`, so only an own property counts.
  checkFunction(Object.hasOwn(options, 'valueOf') ? options.valueOf : undefined, 'valueOf');
  if (typeof (options.hasValuesOutside ?? false) === 'boolean') return;
  throw new ArgumentTypeError('expected hasValuesOutside to be a boolean');
}

export async function* serializeReplaced(
  view: SnapshotView,
  { valueOf, hasValuesOutside = false, statedPosition }: TakeSnapshotOptions,
): AsyncGenerator<Uint8Array, void, undefined> {
  const stored = view.records()[Symbol.iterator]();
  const ready: SnapshotRecord[] = [];
  let readyBytes = 0;
  let isAllRead = false;

  const replace = async ([key, record]: SnapshotRecord): Promise<SnapshotRecord> => {
    if ('deleted' in record) return [key, record];
    const { value, outside } = await valueOf(key, record);
    return [key, { ...record, value, outside }];
  };
  const readAhead = async (): Promise<void> => {
    while (!isAllRead && readyBytes < READ_AHEAD_BYTES) {
      const group: SnapshotRecord[] = [];
      for (let bytes = 0; !isAllRead && group.length < CALLS_AT_ONCE && bytes < READ_AHEAD_BYTES;) {
        const next = stored.next();
        if (next.done === true) isAllRead = true;
        else bytes += bytesOf(group[group.push(next.value) - 1]!);
      }
      for (const record of await Promise.all(group.map(replace))) {
        ready.push(record);
        readyBytes += bytesOf(record);
      }
    }
  };
  function* records(): Generator<SnapshotRecord, void, undefined> {
    for (let record = ready.shift(); record !== undefined; record = ready.shift()) {
      readyBytes -= bytesOf(record);
      yield record;
    }
    assert(isAllRead, 'records are read ahead of the serializer');
  }

  const source = { ...view, records, hasValuesOutside: () => hasValuesOutside };
  for (const chunk of serializeSnapshot(source, { ...view.position, ...statedPosition })) {
    yield chunk;
    await readAhead();
  }
}

function bytesOf([key, record]: SnapshotRecord): number {
  return RECORD_BYTES_MIN + key.length + ('deleted' in record ? 0 : record.value.length);
}
