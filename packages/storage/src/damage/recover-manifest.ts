/**
 * Determines the segments of a log whose manifest may be damaged, missing or outdated. One flipped bit is corrected, which
 * the other checksums of the file confirm. Otherwise the manifest is rebuilt from the segments, and nothing proves that
 * these are all.
 */
import { equalBytes } from '@htkv/base/internal';

import { correctBit, crc32 } from '../base/crc32.ts';
import { AddressSpace } from '../format/address.ts';
import { PAGE_LOG2_MAX, SLOT_COUNT_MAX } from '../format/geometry.ts';
import { SegmentState, type Manifest, type ManifestEntry } from '../format/manifest.ts';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES, type SegmentHeader } from '../format/segment-header.ts';
import { pathOf, type StoreDirectory } from '../fs/checked-io.ts';
import { readStartAround, readWholeAround } from '../fs/read-around.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import { scanManifests } from '../segment/manifest-files.ts';
import { readRemains, UNBOUNDED, UNCOUNTED, type LogDamage } from './segment-remains.ts';

export interface RecoveredManifest {
  readonly manifest: Manifest;
  readonly readOnlyFeatures: number;
  /** False if no file has a valid header: then records can be read, but no key can be looked up. */
  readonly hasIdentity: boolean;
  readonly damage: LogDamage | undefined;
}

type Headers = ReadonlyMap<number, SegmentHeader | undefined>;

/** Throws `STORAGE_FORMAT_UNSUPPORTED`, `STORAGE_FOREIGN_FILE`, and failures of the file system that are no damage. */
export function recoverManifest(
  store: StoreDirectory,
  scan: Pick<DirectoryScan, 'manifests' | 'segments'>,
): RecoveredManifest {
  const { fileSystem, directory } = store;
  const corrected = new Set<string>();
  const { manifest, readOnlyFeatures } = scanManifests(fileSystem, directory, scan.manifests, (path) => {
    const { bytes } = readWholeAround(fileSystem, path);
    if (correctManifest(bytes)) corrected.add(path);
    return bytes;
  });
  const ids = [...scan.segments].sort((one, other) => one - other);
  const headers = new Map(ids.map((segmentId) => [segmentId, readHeader(store, segmentId)]));
  const path = pathOf(store, 'manifest', Math.max(1, ...scan.manifests));
  const damage = { path, offset: 0, expected: 'a valid manifest (the list of all log files)' };
  if (manifest !== undefined && isCurrent(store, manifest, headers)) {
    const flipped = corrected.has(path) ? { ...damage, actual: 'a flipped bit' } : undefined;
    return { manifest, readOnlyFeatures, hasIdentity: true, damage: flipped };
  }
  const header = [...headers.values()].find((each) => each !== undefined);
  const actual = `${manifest ? 'an outdated one' : 'none'}, so it is unknown whether writes are missing`;
  return {
    manifest: rebuildManifest(store, headers, header ?? manifest, manifest),
    readOnlyFeatures,
    hasIdentity: (header ?? manifest) !== undefined,
    damage: { ...damage, actual, stretch: UNBOUNDED },
  };
}

/** Whether one bit was flipped, and is corrected now. */
function correctManifest(bytes: Uint8Array): boolean {
  if (bytes.length < 4) return false;
  const body = bytes.subarray(0, -4);
  const view = new DataView(bytes.buffer, bytes.byteOffset + body.length);
  if (crc32(body) === view.getUint32(0, true) || !correctBit(body, view.getUint32(0, true))) return false;
  view.setUint32(0, crc32(body), true);
  return true;
}

function readHeader(store: StoreDirectory, segmentId: number): SegmentHeader | undefined {
  const path = pathOf(store, 'segment', segmentId);
  const reading = decodeSegmentHeader(readStartAround(store.fileSystem, path, SEGMENT_HEADER_BYTES));
  return reading.kind === 'ok' && reading.header.segmentId === segmentId ? reading.header : undefined;
}

/** False if groups were written that only a later manifest can have allowed, or if all segments are of another store. */
function isCurrent(store: StoreDirectory, manifest: Manifest, headers: Headers): boolean {
  const storeIds = [...headers.values()].flatMap((header) => (header ? [header.identity.storeId] : []));
  if (storeIds.length > 0 && !storeIds.some((id) => equalBytes(id, manifest.identity.storeId))) return false;
  const later = [...headers.keys()].filter((segmentId) => segmentId >= manifest.nextSegmentId);
  const closed = manifest.segments.filter(({ state }) => manifest.clean && state === SegmentState.active);
  // Recovery copies groups before a manifest lists their segment, and removes the originals afterwards.
  const hasOriginals = manifest.segments.every(({ segmentId }) => headers.has(segmentId));
  return [...closed, ...later.map((segmentId) => openEntry(segmentId, 0, headers))].every((entry) =>
    readRemains(store, { ...manifest, clean: false }, entry).trailers.every(
      ({ end, rewritten }) => end <= entry.bytes || (rewritten && hasOriginals && !manifest.clean),
    ),
  );
}

/** The entry of a segment that reaches as far as its groups do. */
function openEntry(segmentId: number, slot: number, headers: Headers): ManifestEntry {
  return {
    segmentId,
    slot,
    state: SegmentState.active,
    bytes: SEGMENT_HEADER_BYTES,
    chain: 0,
    firstSequence: headers.get(segmentId)?.firstSequence ?? 1,
    lastSequence: 0,
    recordCount: UNCOUNTED,
    deleteCount: 0,
  };
}

/** A manifest that is only good for reading: its slots and its geometry need not be those of the store. */
function rebuildManifest(
  store: StoreDirectory,
  headers: Headers,
  known: Pick<Manifest, 'identity' | 'keyHashSeed'> | undefined,
  outdated: Manifest | undefined,
): Manifest {
  const manifest: Manifest = {
    identity: known?.identity ?? { storeId: new Uint8Array(16), salt: new Uint8Array(16) },
    keyHashSeed: known?.keyHashSeed ?? 0,
    generation: outdated?.generation ?? 0,
    alignmentLog2: AddressSpace.withSlots(Math.min(headers.size, SLOT_COUNT_MAX))!.alignmentLog2,
    // No record crosses the largest page either.
    pageLog2: PAGE_LOG2_MAX,
    clean: false,
    incomplete: false,
    segments: [...headers.keys()].map((segmentId, slot) => openEntry(segmentId, slot, headers)),
    nextSegmentId: 1,
    nextValueId: 1,
    highestVersion: outdated?.highestVersion ?? 0,
    lastSequence: 0,
    clockHighWater: outdated?.clockHighWater ?? 0,
    checkpointId: 0,
    historyFrom: 0,
    features: 0,
  };
  const segments = withoutPartialCopies(store, manifest);
  const successors = new Map(
    segments.map(({ segmentId }) => headers.get(segmentId)).map((each) => [each?.predecessorId, each]),
  );
  return {
    ...manifest,
    segments: segments.map((entry) => {
      const next = successors.get(entry.segmentId);
      if (next === undefined) return entry;
      const { predecessorBytes: bytes, predecessorChain: chain, firstSequence } = next;
      return { ...entry, state: SegmentState.cut, bytes, chain, lastSequence: firstSequence - 1 };
    }),
  };
}

/** Leaves out the last segments if an interrupted recovery has copied only some of the groups before them. */
function withoutPartialCopies(store: StoreDirectory, manifest: Manifest): readonly ManifestEntry[] {
  const { segments } = manifest;
  let [kept, reached] = [0, -1];
  for (let count = segments.length; count > 0; count -= 1) {
    const { trailers } = readRemains(store, manifest, segments[count - 1]!);
    const lastSequence = trailers.at(-1)?.lastSequence ?? 0;
    const isOriginal = trailers.some(({ rewritten }) => !rewritten);
    if (lastSequence > reached) [kept, reached] = [count, lastSequence];
    if (isOriginal) break;
  }
  return segments.slice(0, kept);
}
