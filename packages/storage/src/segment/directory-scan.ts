/**
 * Lists the files in the directory of a store by kind. Refuses foreign files: a store is neither created nor
 * opened beside them.
 */
import { CodedError, errorCode } from '@htkv/base';

import { foreignFile } from '../base/failure.ts';
import { parseStoreFileName, UNFINISHED_FILE_NAME } from '../format/file-names.ts';
import type { FileSystem } from '../fs/file-system.ts';

export interface DirectoryScan {
  readonly manifests: readonly number[];
  readonly segments: ReadonlySet<number>;
  readonly values: ReadonlySet<number>;
  readonly checkpoints: ReadonlySet<number>;
  /** Whether there is a ballast file. A store creates it after its first manifest. */
  readonly hasBallast: boolean;
}

/** Lists the directory; `undefined` if it does not exist. Throws `STORAGE_FOREIGN_FILE` or `STORAGE_INCOMPLETE`. */
export function scanDirectory(fileSystem: FileSystem, directory: string): DirectoryScan | undefined {
  let names: string[];
  try {
    names = fileSystem.list(directory);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
  if (names.includes(UNFINISHED_FILE_NAME)) {
    const message = `a restore or salvage into ${directory} has not finished: wait for it, or run it again`;
    throw new CodedError('STORAGE_INCOMPLETE', message, { details: { path: directory } });
  }
  const manifests: number[] = [];
  const segments = new Set<number>();
  const values = new Set<number>();
  const checkpoints = new Set<number>();
  let hasBallast = false;
  for (const name of names) {
    const parsed = parseStoreFileName(name);
    if (parsed.kind === 'manifest') manifests.push(parsed.id);
    else if (parsed.kind === 'segment') segments.add(parsed.id);
    else if (parsed.kind === 'value') values.add(parsed.id);
    else if (parsed.kind === 'checkpoint') checkpoints.add(parsed.id);
    else if (parsed.kind === 'ballast') hasBallast = true;
    else if (parsed.kind === 'foreign') {
      const path = fileSystem.join(directory, name);
      throw foreignFile(
        path,
        hasStoreFiles(fileSystem, path) || /^\d+$/.test(name)
          ? 'it looks like one of a set of shards or namespaces; ' +
              'leave it there and open the set with ShardedStore or StorageManager, or choose another directory'
          : 'it is not a store file; move it, or choose another directory',
      );
    }
  }
  return { manifests, segments, values, checkpoints, hasBallast };
}

function hasStoreFiles(fileSystem: FileSystem, path: string): boolean {
  try {
    return fileSystem
      .list(path)
      .some((name) => ['manifest', 'segment'].includes(parseStoreFileName(name).kind));
  } catch {
    // No directory, or one that cannot be read: the caller refuses it either way.
    return false;
  }
}

/** Whether the directory has no files of a store. */
export function holdsNoStore(scan: DirectoryScan): boolean {
  return scan.manifests.length === 0 && !needsManifest(scan);
}

/** Whether there are files that a store only creates after its first manifest. */
export function needsManifest(scan: DirectoryScan): boolean {
  return scan.hasBallast || scan.segments.size + scan.values.size + scan.checkpoints.size > 0;
}

/** Whether two scans found the same files. */
export function isSameScan(left: DirectoryScan, right: DirectoryScan): boolean {
  return (
    left.manifests.join() === right.manifests.join() &&
    hasSameMembers(left.segments, right.segments) &&
    hasSameMembers(left.values, right.values) &&
    hasSameMembers(left.checkpoints, right.checkpoints)
  );
}

function hasSameMembers(left: ReadonlySet<number>, right: ReadonlySet<number>): boolean {
  return left.size === right.size && [...left].every((id) => right.has(id));
}
