/**
 * Determines the format version of the files of a store, and the one that this build writes. Only headers are
 * read. Unknown newer formats are refused.
 */
import { errorCode } from '@htkv/base';

import { corrupt, wrapFailure } from '../base/failure.ts';
import { CHECKPOINT_HEADER_BYTES, decodeCheckpointHeader } from '../format/checkpoint.ts';
import {
  fileHeaderLayout,
  FORMAT_MAJOR,
  FORMAT_MINOR,
  requireValid,
  type Reading,
} from '../format/file-header.ts';
import type { StoreFileKind } from '../format/file-names.ts';
import { LayoutView } from '../format/layout.ts';
import { decodeManifest, type Manifest } from '../format/manifest.ts';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES } from '../format/segment-header.ts';
import { decodeValueHeader, VALUE_HEADER_BYTES } from '../format/value-header.ts';
import { readWhole } from '../fs/checked-io.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { inspectStore, type InspectedFile } from './store-inspection.ts';

export interface FormatVersion {
  readonly major: number;
  readonly minor: number;
}

export interface InspectedFormat {
  readonly path: string;
  readonly version: FormatVersion;
}

export interface FormatInspection {
  /** The format version that this build writes, which is the newest it supports. */
  readonly known: FormatVersion;
  /** The files that make up the store, the manifest first. */
  readonly files: readonly InspectedFormat[];
}

/**
 * Reads the format version of each file. Throws `STORAGE_FORMAT_UNSUPPORTED` for a newer format,
 * `STORAGE_CORRUPT` for an invalid header, or any error from {@link inspectStore}. O(files).
 */
export function inspectFormat(fileSystem: FileSystem, directory: string): FormatInspection {
  try {
    return lookOnce(fileSystem, directory);
  } catch (error) {
    // A writer may have replaced the file meanwhile. If it is really missing, the second attempt reports it.
    if (errorCode((error as Error).cause) !== 'ENOENT') throw error;
    return lookOnce(fileSystem, directory);
  }
}

function lookOnce(fileSystem: FileSystem, directory: string): FormatInspection {
  const { files, manifest, damagedManifest } = inspectStore(fileSystem, directory);
  if (manifest === undefined) {
    throw damagedManifest ?? corrupt(directory, 0, 'a valid manifest', 'none');
  }
  const inUse = files.filter((file) => isInUse(file, manifest));
  const first = inUse.findIndex(({ kind }) => kind === 'manifest');
  const ordered = [...inUse.splice(first, 1), ...inUse];
  return {
    known: { major: FORMAT_MAJOR, minor: FORMAT_MINOR },
    files: ordered.map((file) => ({ path: file.path, version: versionOf(fileSystem, file) })),
  };
}

/** Whether the store uses a file. Leftovers of an interrupted step are ignored. */
function isInUse({ kind, id }: InspectedFile, { generation, segments, checkpointId }: Manifest): boolean {
  if (kind === 'manifest') return id === generation;
  if (kind === 'checkpoint') return id === checkpointId;
  if (kind === 'segment') return segments.some(({ segmentId }) => segmentId === id);
  return kind === 'value';
}

const HEADER_BYTES: Readonly<Record<StoreFileKind, number>> = {
  manifest: Number.MAX_SAFE_INTEGER,
  segment: SEGMENT_HEADER_BYTES,
  value: VALUE_HEADER_BYTES,
  checkpoint: CHECKPOINT_HEADER_BYTES,
};

function versionOf(fileSystem: FileSystem, { path, kind, bytes: fileBytes }: InspectedFile): FormatVersion {
  const known = kind as StoreFileKind;
  try {
    const bytes = readWhole(fileSystem, path, HEADER_BYTES[known]);
    requireValid(path, DECODERS[known](bytes, fileBytes));
    const view = new LayoutView(fileHeaderLayout, bytes);
    return { major: view.get('formatMajor'), minor: view.get('formatMinor') };
  } catch (error) {
    throw wrapFailure(path, 'read', error);
  }
}

const DECODERS: Readonly<Record<StoreFileKind, (bytes: Uint8Array, fileBytes: number) => Reading<object>>> = {
  manifest: decodeManifest,
  segment: decodeSegmentHeader,
  value: decodeValueHeader,
  checkpoint: decodeCheckpointHeader,
};
