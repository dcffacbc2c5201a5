/**
 * The files of the manifest, one per generation. A new generation is written beside the old one and synced
 * before older ones are removed, so the newest valid manifest is always the current one.
 */
import { errorCode, type CodedError } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';

import { corrupt, foreignFile } from '../base/failure.ts';
import { storeFileName } from '../format/file-names.ts';
import { decodeManifest, encodeManifest, type Manifest, type ManifestReading } from '../format/manifest.ts';
import {
  createFile,
  readWhole,
  removeQuietly,
  syncDirectory,
  syncDirectoryAsync,
  syncFile,
  syncFileAsync,
  writeFile,
} from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';
import { invertChecksum, isUnfinished } from './list-segment.ts';

/** Result of reading the manifest files of a directory. */
export interface ManifestScan {
  /** The newest valid manifest; if there is none, the newest unfinished one. */
  readonly manifest: Manifest | undefined;
  /** Its feature bits that allow this version to read the store but not to write it. */
  readonly readOnlyFeatures: number;
  /** Why the newest file is invalid, if it is newer than `manifest`. */
  readonly damaged: CodedError | undefined;
}

/** Replaces the plain read of a file, for callers that expect damage. */
type ReadManifest = (path: string) => Uint8Array;

/**
 * Reads the newest manifest. Throws `STORAGE_FORMAT_UNSUPPORTED`, and `STORAGE_FOREIGN_FILE` if there are
 * manifests of two stores.
 *
 * An earlier version could remove the last valid manifest in favour of an unfinished one. That one describes
 * the log correctly, since no group is written before it is complete, so it is used if no other is left.
 */
export function scanManifests(
  fileSystem: FileSystem,
  directory: string,
  generations: readonly number[],
  read?: ReadManifest,
): ManifestScan {
  const finished = scanFinishedManifests(fileSystem, directory, generations, read);
  if (finished.manifest !== undefined) return finished;
  const unfinished = newestManifest(fileSystem, directory, generations, read, (bytes) => {
    if (!isUnfinished(bytes)) return false;
    invertChecksum(bytes);
    return true;
  });
  return { ...unfinished, damaged: finished.damaged };
}

/**
 * Reads the newest valid manifest, ignoring unfinished ones. Throws `STORAGE_FORMAT_UNSUPPORTED` and
 * `STORAGE_FOREIGN_FILE`.
 */
export function scanFinishedManifests(
  fileSystem: FileSystem,
  directory: string,
  generations: readonly number[],
  read?: ReadManifest,
): ManifestScan {
  return newestManifest(fileSystem, directory, generations, read, (bytes) => !isUnfinished(bytes));
}

/** Decodes the files whose bytes `accept` returns true for; it may change them. */
function newestManifest(
  fileSystem: FileSystem,
  directory: string,
  generations: readonly number[],
  read: ReadManifest | undefined,
  accept: (bytes: Uint8Array) => boolean,
): ManifestScan {
  const newestFirst = [...generations].sort((left, right) => right - left);
  let manifest: Manifest | undefined;
  let readOnlyFeatures = 0;
  let damaged: CodedError | undefined;
  for (const generation of newestFirst) {
    const path = fileSystem.join(directory, storeFileName('manifest', generation));
    let bytes: Uint8Array;
    try {
      bytes = read?.(path) ?? readWhole(fileSystem, path);
    } catch (error) {
      // Windows lists a replaced manifest, and refuses to open it, until a sync that outlasts closing has let go of it.
      if (manifest !== undefined && errorCode(error) === 'EPERM') continue;
      throw error;
    }
    if (!accept(bytes)) continue;
    const reading = decodeGeneration(bytes, generation);
    if (reading.kind === 'damaged') {
      if (manifest === undefined) damaged ??= corrupt(path, 0, reading.expected, reading.actual);
    } else if (manifest === undefined) {
      ({ manifest, readOnlyFeatures } = reading);
    } else if (!equalBytes(manifest.identity.storeId, reading.manifest.identity.storeId)) {
      throw foreignFile(
        path,
        'it is the manifest of another store; do not mix the files of two stores in one directory',
      );
    }
  }
  return { manifest, readOnlyFeatures, damaged };
}

/** A manifest is only valid under its original name: a copy of an old one must not pass as the newest. */
function decodeGeneration(bytes: Uint8Array, generation: number): ManifestReading {
  const reading = decodeManifest(bytes);
  if (reading.kind === 'damaged' || reading.manifest.generation === generation) return reading;
  return {
    kind: 'damaged',
    expected: `generation ${generation}`,
    actual: `generation ${reading.manifest.generation}`,
  };
}

/**
 * Writes and syncs a new generation. Throws `STORAGE_NO_SPACE` or `STORAGE_IO`. If only the directory cannot be opened, the manifest
 * is complete, and a crash may leave it or the previous one: the files that either lists have to stay.
 */
export function publishManifest(fileSystem: FileSystem, directory: string, manifest: Manifest): void {
  writeManifest(fileSystem, directory, manifest, syncFile);
  syncDirectory(fileSystem, directory);
}

/**
 * Writes a new generation, and syncs it in the background. Resolves when it is durable, and rejects with
 * `STORAGE_IO`.
 */
export function publishManifestAsync(
  fileSystem: FileSystem,
  directory: string,
  manifest: Manifest,
): Promise<void> {
  const sync = writeManifest(fileSystem, directory, manifest, syncFileAsync);
  return syncDirectoryAfter(fileSystem, directory, sync);
}

async function syncDirectoryAfter(
  fileSystem: FileSystem,
  directory: string,
  sync: Promise<void> | undefined,
): Promise<void> {
  await sync;
  await syncDirectoryAsync(fileSystem, directory);
}

/** Creates and writes the file of a new generation, and returns what `sync` returns. */
function writeManifest<Synced>(
  fileSystem: FileSystem,
  directory: string,
  manifest: Manifest,
  sync: (file: File) => Synced,
): Synced {
  const file = createFile(
    fileSystem,
    fileSystem.join(directory, storeFileName('manifest', manifest.generation)),
  );
  try {
    writeFile(file, encodeManifest(manifest), 0);
    return sync(file);
  } finally {
    file.close();
  }
}

/**
 * Writes a new generation that is unfinished until `list-segment.ts` completes it, and syncs nothing. Throws
 * `STORAGE_NO_SPACE` or `STORAGE_IO`, and then leaves no file.
 */
export function writeNewManifest(fileSystem: FileSystem, directory: string, manifest: Manifest): void {
  const path = fileSystem.join(directory, storeFileName('manifest', manifest.generation));
  const bytes = encodeManifest(manifest);
  invertChecksum(bytes);
  const file = createFile(fileSystem, path);
  try {
    writeFile(file, bytes, 0);
  } catch (error) {
    removeQuietly(fileSystem, path);
    throw error;
  } finally {
    file.close();
  }
}

/** Removes manifests that a newer one has replaced. If one remains, the newer one still takes precedence. */
export function removeManifests(
  fileSystem: FileSystem,
  directory: string,
  generations: readonly number[],
): void {
  for (const generation of generations) {
    removeQuietly(fileSystem, fileSystem.join(directory, storeFileName('manifest', generation)));
  }
}

/**
 * The last sequence up to which the log may lack writes; 0 if it is complete. If the manifest does not record
 * it, it is the end of the last gap between segments: there are gaps only where compaction removed segments,
 * or writes were rolled back on a full device.
 */
export function compactedSequenceOf(
  manifest: Pick<Manifest, 'historyFrom' | 'segments' | 'lastSequence'> | undefined,
): number {
  if (manifest === undefined) return 0;
  if (manifest.historyFrom > 0) return manifest.historyFrom - 1;
  let compacted = 0;
  let reached = 0;
  for (const { firstSequence, lastSequence } of manifest.segments) {
    if (firstSequence > reached + 1) compacted = firstSequence - 1;
    reached = Math.max(reached, lastSequence);
  }
  return manifest.lastSequence > reached ? manifest.lastSequence : compacted;
}
