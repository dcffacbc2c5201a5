/**
 * Computes how much of each segment is still needed: live records, deletes, and replaced records. Reads the
 * whole log, and keeps every key in memory meanwhile.
 */
import { storeMissing } from '../base/failure.ts';
import type { Manifest } from '../format/manifest.ts';
import { RecordType } from '../format/record.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { readSegment, recordsOf } from './segment-reading.ts';
import { STATE_NAMES, inspectStore } from './store-inspection.ts';

/** The space usage of a segment in bytes. The categories add up to the file size. */
export interface SegmentSpace {
  readonly segmentId: number;
  readonly state: 'active' | 'sealed' | 'cut';
  readonly fileBytes: number;
  /** Records of existing entries. */
  readonly liveBytes: number;
  /** Deletes that are the newest record of their key. */
  readonly tombstoneBytes: number;
  /** Records that were replaced or have expired. */
  readonly deadBytes: number;
  /** Header, trailers, padding, footer, and anything that does not belong to the log. */
  readonly otherBytes: number;
}

interface Newest {
  readonly segment: number;
  readonly bytes: number;
  readonly version: number;
  readonly kind: 'live' | 'tombstone' | 'dead';
}

/**
 * Returns the space usage of each segment. Expiry is evaluated at `now`, in milliseconds since the epoch.
 * Throws `STORAGE_CORRUPT` or `STORAGE_IO`. O(log).
 */
export function spaceMap(fileSystem: FileSystem, directory: string, now: number): SegmentSpace[] {
  const { manifest } = inspectStore(fileSystem, directory);
  if (manifest === undefined) throw storeMissing(directory);
  const sizes = manifest.segments.map(() => ({ file: 0, records: 0, live: 0, tombstone: 0 }));
  const newest = new Map<string, Newest>();
  manifest.segments.forEach(({ segmentId }, index) => {
    const reading = readSegment(fileSystem, directory, segmentId);
    const size = sizes[index]!;
    size.file = reading.bytes.length;
    for (const { key, bytes, head: header } of recordsOf(reading, limitOf(manifest, index))) {
      size.records += bytes;
      const isDue = header.expiresAt !== undefined && header.expiresAt <= now;
      const set = isDue ? 'dead' : 'live';
      const kind = header.type === RecordType.delete ? 'tombstone' : set;
      const name = nameOf(key);
      const { version } = header;
      // Of two records with the same version, the index points at the later one.
      if (version < (newest.get(name)?.version ?? 0)) continue;
      newest.set(name, { segment: index, bytes, version, kind });
    }
  });
  for (const { segment, bytes, kind } of newest.values()) {
    if (kind !== 'dead') sizes[segment]![kind] += bytes;
  }
  return manifest.segments.map(({ segmentId, state }, index) => {
    const { file, records, live, tombstone } = sizes[index]!;
    return {
      segmentId,
      state: STATE_NAMES[state],
      fileBytes: file,
      liveBytes: live,
      tombstoneBytes: tombstone,
      deadBytes: records - live - tombstone,
      otherBytes: file - records,
    };
  });
}

function limitOf(manifest: Manifest, index: number): number {
  const entry = manifest.segments[index]!;
  const isLast = index === manifest.segments.length - 1;
  return isLast && !manifest.clean ? Number.POSITIVE_INFINITY : entry.bytes;
}

const decoder = new TextDecoder('latin1');

/** A unique string for each key. */
function nameOf(key: Uint8Array): string {
  return decoder.decode(key);
}
