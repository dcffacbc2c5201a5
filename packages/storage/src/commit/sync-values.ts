/**
 * Makes the separate values of a group durable before the group is written.
 *
 * The thread that makes a write hands the value to the system, which costs no more than copying it in memory, and
 * leaves the sync to the commit. Until then the pointer in the record notes what is left to do ({@link ValueSync}).
 * The thread that syncs the value clears the note, so the record is written without it.
 *
 * A value is synced through the file handle that wrote it: through another one, an error that the system has met in
 * between could go unnoticed. If that handle is gone, or was taken by a thread that did not finish, the value is
 * read, checked and written to the same place again before it is synced.
 */
import { crc32 } from '../base/crc32.ts';
import { ioFailure } from '../base/failure.ts';
import { PageWalk } from '../format/page-walk.ts';
import { storeFileName } from '../format/file-names.ts';
import {
  decodeRecordHead,
  RecordFlag,
  POINTER_SYNC_OFFSET,
  pointerOffset,
  recordPointer,
} from '../format/record.ts';
import { VALUE_HEADER_BYTES } from '../format/value-header.ts';
import { openFile, readFile, syncFile, writeFile } from '../fs/checked-io.ts';
import type { File, Files } from '../fs/file-system.ts';
import { systemError } from '../fs/system-error.ts';
import { pieces, type ClosedGroup } from '../log/group-writer.ts';
import type { PageRing } from '../segment/page-ring.ts';
import { ValueSync } from '../segment/value-sync.ts';

/** Bytes read and written at a time. */
const SLICE_BYTES = 256 * 1024;

export interface ValuePlace {
  readonly fileSystem: Files;
  readonly directory: string;
  readonly ring: PageRing;
}

interface UnsyncedValue {
  readonly valueId: number;
  readonly valueBytes: number;
  readonly checksum: number;
  readonly sync: number;
}

/** Syncs the values that were written with the records of a group. Throws `STORAGE_NO_SPACE` or `STORAGE_IO`. */
export function syncValues(place: ValuePlace, group: ClosedGroup): void {
  const { fileSystem, directory } = place;
  for (const value of unsyncedValues(place.ring, group)) {
    const path = fileSystem.join(directory, storeFileName('value', value.valueId));
    if (value.sync >= ValueSync.descriptor && fileSystem.syncDescriptor !== undefined) {
      syncDescriptor(fileSystem, value.sync - ValueSync.descriptor, path);
    } else {
      writeAgain(fileSystem, path, value);
    }
  }
}

/** Takes the notes of the group's values, and returns those that are not synced. */
function* unsyncedValues(ring: PageRing, group: ClosedGroup): Generator<UnsyncedValue, void, undefined> {
  const { view, words } = ring;
  for (const { offset, bytes } of pieces(ring.pageBytes, group.start, group.trailerOffset)) {
    const start = ring.atOffset(group.slot, offset);
    for (const walk = new PageWalk(view, start, start + bytes); walk.nextRecord();) {
      if ((walk.flags & RecordFlag.separated) === 0) continue;
      const { at } = walk;
      const head = decodeRecordHead(view, at);
      if (head === undefined) continue;
      const { valueId, checksum } = recordPointer(view, at, head);
      // Compaction copies records of older groups, whose values are durable.
      if (valueId < group.firstValueId) continue;
      const sync = Atomics.exchange(
        words,
        (pointerOffset(at, head) + POINTER_SYNC_OFFSET) / 4,
        ValueSync.writeAgain,
      );
      if (sync !== ValueSync.nothing) yield { valueId, valueBytes: head.valueBytes, checksum, sync };
    }
  }
}

function syncDescriptor(fileSystem: Files, descriptor: number, path: string): void {
  try {
    fileSystem.syncDescriptor!(descriptor, path);
  } catch (error) {
    throw ioFailure(path, 'sync', error);
  }
}

function writeAgain(fileSystem: Files, path: string, value: UnsyncedValue): void {
  const file = openFile(fileSystem, path, 'write');
  try {
    if (copyOnto(file, value.valueBytes, value.valueId >>> 0) !== value.checksum) {
      throw ioFailure(path, 'write', systemError('EIO', 'read', path, 'its checksum has changed'));
    }
    syncFile(file);
  } finally {
    file.close();
  }
}

/** Writes what the file of a value holds to the same place again; returns the checksum of the value. */
function copyOnto(file: File, valueBytes: number, seed: number): number {
  const end = VALUE_HEADER_BYTES + valueBytes;
  const buffer = new Uint8Array(Math.min(SLICE_BYTES, end));
  let checksum = seed;
  for (let offset = 0; offset < end; offset += buffer.length) {
    const slice = buffer.subarray(0, Math.min(buffer.length, end - offset));
    // Whatever is missing in a shorter file changes the checksum.
    const read = slice.subarray(0, readFile(file, slice, offset));
    checksum = crc32(offset === 0 ? read.subarray(VALUE_HEADER_BYTES) : read, checksum);
    writeFile(file, read, offset);
  }
  return checksum;
}
