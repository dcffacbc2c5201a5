/**
 * Lists the files in the directory of a store, and reads its newest manifest, without changing anything or
 * stopping at the first problem. Foreign files are listed, not refused.
 */
import { errorCode, type CodedError } from '@htkv/base';

import { ioFailure, storeMissing } from '../base/failure.ts';
import { parseStoreFileName, storeFileName, type StoreFileName } from '../format/file-names.ts';
import { SegmentState, type Manifest } from '../format/manifest.ts';
import type { FileSystem } from '../fs/file-system.ts';
import { readWholeAround } from '../fs/read-around.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import { scanManifests } from '../segment/manifest-files.ts';

export interface InspectedFile {
  readonly name: string;
  readonly path: string;
  readonly kind: StoreFileName['kind'];
  /** The number in its name; undefined if there is none. */
  readonly id: number | undefined;
  readonly bytes: number;
}

export interface StoreInspection {
  readonly directory: string;
  readonly files: readonly InspectedFile[];
  /** The newest valid manifest, if there is one. */
  readonly manifest: Manifest | undefined;
  readonly manifestPath: string | undefined;
  /** Why a newer manifest is invalid, if there is one. */
  readonly damagedManifest: CodedError | undefined;
}

/** Names of the states in a manifest. */
export const STATE_NAMES: Readonly<Record<SegmentState, 'active' | 'sealed' | 'cut'>> = {
  [SegmentState.active]: 'active',
  [SegmentState.sealed]: 'sealed',
  [SegmentState.cut]: 'cut',
};

/**
 * Inspects the directory of a store. Throws `STORAGE_NOT_FOUND`, `STORAGE_FOREIGN_FILE`,
 * `STORAGE_FORMAT_UNSUPPORTED` or `STORAGE_IO`.
 */
export function inspectStore(fileSystem: FileSystem, directory: string): StoreInspection {
  const files = listFiles(fileSystem, directory);
  const isStore = files.some(({ kind }) => !['lock', 'ballast', 'ignored', 'foreign'].includes(kind));
  if (!isStore) throw storeMissing(directory);
  const generations = files.flatMap(({ kind, id }) => (kind === 'manifest' && id !== undefined ? [id] : []));
  const { manifest, damaged } = scanManifests(
    fileSystem,
    directory,
    generations,
    (path) => readWholeAround(fileSystem, path).bytes,
  );
  const manifestPath = manifest && fileSystem.join(directory, storeFileName('manifest', manifest.generation));
  return { directory, files, manifest, manifestPath, damagedManifest: damaged };
}

function listFiles(fileSystem: FileSystem, directory: string): InspectedFile[] {
  let names: string[];
  try {
    names = fileSystem.list(directory);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') throw storeMissing(directory);
    throw ioFailure(directory, 'list', error);
  }
  return names.flatMap((name) => {
    const parsed = parseStoreFileName(name);
    if (parsed.kind === 'ignored') return [];
    const path = fileSystem.join(directory, name);
    const bytes = parsed.kind === 'foreign' ? 0 : sizeOf(fileSystem, path);
    // A writer may have removed it since.
    if (bytes === undefined) return [];
    return [{ name, path, kind: parsed.kind, id: 'id' in parsed ? parsed.id : undefined, bytes }];
  });
}

/** The surveyed files by kind. */
export function scanOf(files: readonly InspectedFile[]): DirectoryScan {
  const idsOf = (wanted: InspectedFile['kind']): number[] =>
    files.flatMap(({ kind, id }) => (kind === wanted ? [id!] : []));
  return {
    manifests: idsOf('manifest'),
    segments: new Set(idsOf('segment')),
    values: new Set(idsOf('value')),
    checkpoints: new Set(idsOf('checkpoint')),
    hasBallast: files.some(({ kind }) => kind === 'ballast'),
  };
}

function sizeOf(fileSystem: FileSystem, path: string): number | undefined {
  try {
    const file = fileSystem.open(path, 'read');
    try {
      return file.size();
    } finally {
      file.close();
    }
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw ioFailure(path, 'open', error);
  }
}
