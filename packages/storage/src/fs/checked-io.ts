/**
 * File operations that throw the store's errors. A write that finds no space fails with `STORAGE_NO_SPACE`,
 * and the store can undo it. A failed sync is always `STORAGE_IO`, because the state on disk is then unknown.
 */
import type { CodedError } from '@htkv/base';

import { ioFailure, isSystemCall, wrapFailure } from '../base/failure.ts';
import { storeFileName, type StoreFileKind } from '../format/file-names.ts';
import type { File, Files, FileSystem } from './file-system.ts';

/** The directory of a store. */
export interface StoreDirectory<System extends Files = FileSystem> {
  readonly fileSystem: System;
  readonly directory: string;
}

export function pathOf(
  { fileSystem, directory }: StoreDirectory<Files>,
  kind: StoreFileKind,
  id: number,
): string {
  return fileSystem.join(directory, storeFileName(kind, id));
}

export function createFile(fileSystem: Files, path: string): File {
  try {
    return fileSystem.create(path);
  } catch (error) {
    throw wrapFailure(path, 'create', error);
  }
}

export function openFile(fileSystem: Files, path: string, access: 'read' | 'write'): File {
  try {
    return fileSystem.open(path, access);
  } catch (error) {
    throw wrapFailure(path, 'open', error);
  }
}

export function writeFile(file: File, source: Uint8Array, offset: number): void {
  try {
    file.write(source, offset);
  } catch (error) {
    throw wrapFailure(file.path, 'write', error);
  }
}

/** Fills `target` from `offset` and returns the bytes read, which are fewer only at the end of the file. */
export function readFile(file: File, target: Uint8Array, offset: number): number {
  try {
    return file.read(target, offset);
  } catch (error) {
    throw wrapFailure(file.path, 'read', error);
  }
}

export function syncFile(file: File): void {
  try {
    file.sync();
  } catch (error) {
    throw ioFailure(file.path, 'sync', error);
  }
}

/**
 * Syncs a file in the background if the file system supports that; otherwise syncs it now and returns
 * undefined.
 */
export function syncFileAsync(file: File): Promise<void> | undefined {
  if (file.syncSoon === undefined) {
    syncFile(file);
    return undefined;
  }
  return file.syncSoon().catch((error: unknown) => {
    throw ioFailure(file.path, 'sync', error);
  });
}

export function syncDirectory(fileSystem: Files, directory: string): void {
  try {
    fileSystem.syncDirectory(directory);
  } catch (error) {
    throw directorySyncFailure(directory, error);
  }
}

/**
 * Syncs a directory in the background if the file system supports that; otherwise syncs it now and returns
 * undefined.
 */
export function syncDirectoryAsync(
  fileSystem: Files & Pick<FileSystem, 'syncDirectorySoon'>,
  directory: string,
): Promise<void> | undefined {
  if (fileSystem.syncDirectorySoon === undefined) {
    syncDirectory(fileSystem, directory);
    return undefined;
  }
  return fileSystem.syncDirectorySoon(directory).catch((error: unknown) => {
    throw directorySyncFailure(directory, error);
  });
}

/** Distinguishes a directory that could not be opened, where no sync has failed, from a failed sync. */
function directorySyncFailure(directory: string, error: unknown): CodedError {
  return ioFailure(directory, isSystemCall(error, 'open') ? 'open' : 'sync', error);
}

/** Removes a file that does no harm if it stays. */
export function removeQuietly(fileSystem: Files, path: string): void {
  try {
    fileSystem.remove(path);
  } catch {
    // It remains as an orphan that the next open removes.
  }
}

/** Removes a large file without waiting until its space is free. Ignores errors. */
export function removeAsync(fileSystem: Files, path: string): void {
  try {
    fileSystem.removeSoon(path);
  } catch {
    // The file remains as an orphan that the next open removes.
  }
}

/** All bytes of a file, or its first `limit`, read in one piece. Owned by the caller. */
export function readWhole(
  fileSystem: FileSystem,
  path: string,
  limit: number = Number.MAX_SAFE_INTEGER,
): Uint8Array {
  const file = fileSystem.open(path, 'read');
  try {
    const bytes = new Uint8Array(Math.min(file.size(), limit));
    const read = file.read(bytes, 0);
    return read === bytes.length ? bytes : bytes.subarray(0, read);
  } finally {
    file.close();
  }
}
