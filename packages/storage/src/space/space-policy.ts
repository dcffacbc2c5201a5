/**
 * Decides how much space a store reserves, and how long its segments may be in a short log or on a small device. Sizes are in
 * bytes.
 */
import { manifestEntryLayout } from '../format/manifest.ts';

/** Overhead of copying records: padding, and the sections and footer of a segment. */
const COPY_SHARE = 1 / 16;
/**
 * Space for a new segment, manifests, and partly used blocks: a segment and this number of blocks, up to a
 * fixed maximum.
 */
const FILES_BLOCKS = 16;
const FILES_BYTES_MAX = 64 * 1024;
/** Space for manifests is reserved in steps of this many segments, so that the ballast rarely grows. */
const MANIFEST_SEGMENTS_STEP = 32;

/** Share of the log reserved for deletes: enough of them that emptying segments pays off. */
const DELETIONS_SHARE = 1 / 32;
const DELETIONS_BYTES_MAX = 64 * 1024 * 1024;

/** From the opening of a store on, the ballast has space to empty a segment of this size. */
const EMPTIED_SEGMENT_BYTES_MIN = 128 * 1024;

/** Minimum number of segments that fit on a device. */
const SEGMENTS_PER_DEVICE = 64;
const SEGMENT_BYTES_MIN = 64 * 1024;

/** Space for the files that come and go with a few writes, on a device with the given block size. */
export function roomForFiles(maxSegmentSize: number, blockBytes: number): number {
  return Math.min(FILES_BYTES_MAX, maxSegmentSize + FILES_BLOCKS * blockBytes);
}

/**
 * Space for two more manifests that list `segments` segments, beyond what {@link roomForFiles} reserves for
 * short ones.
 */
export function spaceForManifests(segments: number): number {
  return 2 * manifestEntryLayout.totalBytes * (segments - (segments % MANIFEST_SEGMENTS_STEP));
}

/** Space needed to empty a segment with `liveBytes` of live records; `filesBytes` is the share for files. */
export function spaceToEmpty(liveBytes: number, filesBytes: number = FILES_BYTES_MAX): number {
  return liveBytes + Math.ceil(liveBytes * COPY_SHARE) + filesBytes;
}

/**
 * Space for deletes in a log of this size. Rounded up to a power of two, so that a log which grows rarely needs more: each
 * time costs a sync, for which commits wait.
 */
function spaceForDeletions(logBytes: number): number {
  return Math.min(DELETIONS_BYTES_MAX, 2 ** Math.ceil(Math.log2(Math.ceil(logBytes * DELETIONS_SHARE))));
}

/**
 * Intended size of the ballast: space to empty the longest segment, with its length rounded up to a power of two, and a
 * share of the log for deletes. Each of the two needs `filesBytes`, the result of {@link roomForFiles}.
 */
export function ballastFor(
  segments: readonly { readonly bytes: number }[],
  maxSegmentSize: number,
  filesBytes: number,
): number {
  let logBytes = 0;
  let longest = EMPTIED_SEGMENT_BYTES_MIN;
  for (const { bytes } of segments) {
    logBytes += bytes;
    longest = Math.max(longest, bytes);
  }
  const rounded = Math.min(maxSegmentSize, 2 ** Math.ceil(Math.log2(longest)));
  const forFiles = Math.max(FILES_BYTES_MAX, 2 * filesBytes);
  return spaceToEmpty(rounded, forFiles) + spaceForManifests(segments.length) + spaceForDeletions(logBytes);
}

/** A device is short of space if less than this many segments fit beside the ballast. */
export const SHORT_SEGMENTS = 2;

/**
 * Maximum length of segments: `most`, or on a device smaller than 64 times that, a power of two that is small
 * enough.
 */
export function segmentBytesOn(deviceBytes: number | undefined, most: number): number {
  if (deviceBytes === undefined || deviceBytes >= SEGMENTS_PER_DEVICE * most) return most;
  const share = 2 ** Math.floor(Math.log2(Math.max(1, deviceBytes / SEGMENTS_PER_DEVICE)));
  return Math.min(most, Math.max(SEGMENT_BYTES_MIN, share));
}

/**
 * A growing segment is at most this share of the log before it. A smaller share would save more ballast, but each segment costs
 * syncs, a descriptor, and a read for ranges.
 */
const SEGMENTS_PER_LOG = 4;

/** The length of a segment after `logBytes` of log: `least`, doubled as the log grows, up to `most`. The ballast follows it. */
export function segmentBytesAfter(logBytes: number, least: number, most: number): number {
  let bytes = least;
  while (bytes < most && 2 * bytes * SEGMENTS_PER_LOG <= logBytes) bytes *= 2;
  return Math.min(bytes, most);
}

/** Maximum number of bytes per step of compaction: about a millisecond of work. */
const STEP_BYTES = 512 * 1024;
/**
 * Limits for a step on a full device: a share of a segment, and a minimum. After a crash, the last step may
 * be rewritten, which needs space.
 */
const FULL_DEVICE_STEP_SHARE = 1 / 16;
const FULL_DEVICE_STEP_BYTES = 16 * 1024;

/** Bytes of a segment that a step of compaction reads, and may copy. */
export function stepBytesOf(maxSegmentSize: number, isDeviceFull: boolean): number {
  if (!isDeviceFull) return STEP_BYTES;
  return Math.min(STEP_BYTES, Math.max(FULL_DEVICE_STEP_BYTES, maxSegmentSize * FULL_DEVICE_STEP_SHARE));
}
