/** Writes a file outside a store, such as a backup, that gets its name only when it is complete, durable and verified. */
import { existsSync, fstatSync, linkSync, lstatSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { open, rm, type FileHandle } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';

import { CodedError, errorCode } from '@htkv/base';

import { foreignFile, isSystemFailure, wrapFailure } from '../base/failure.ts';
import { parseStoreFileName } from '../format/file-names.ts';
import { syncDirectoryInBackground } from './node-files.ts';
import { writeAndSync } from './node-replace-file.ts';
import { retried, retriedAsync } from './retry.ts';

export interface NewFile<Result> {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** The first bytes of such files. A partial file that begins so was left by a killed process, and is replaced. */
  readonly magics: readonly string[];
  /** Gets the file as it is read back, and rejects unless it is valid. */
  readonly verify: (written: WrittenFile) => Promise<Result>;
}

export interface WrittenFile {
  readonly path: string;
  readonly bytes: number;
  readonly chunks: AsyncIterable<Uint8Array>;
}

const CHUNK_BYTES = 64 * 1024;

/**
 * Writes `<name>.partial`, and renames it. Rejects with `STORAGE_EXISTS`, `STORAGE_FOREIGN_FILE`, `STORAGE_NO_SPACE` or
 * `STORAGE_IO`, and with what `chunks` and `verify` throw; the partial file is then removed.
 */
export async function writeNewFile<Result>(name: string, content: NewFile<Result>): Promise<Result> {
  const path = resolve(name);
  try {
    if (existsSync(path)) throw fileExists(path);
    if (readdirSync(dirname(path)).some((each) => parseStoreFileName(each).kind === 'manifest')) {
      throw foreignFile(path, 'a data directory cannot contain other files; choose another directory');
    }
    return await writeAndRename(`${path}.partial`, path, content);
  } catch (error) {
    if (errorCode(error) === 'EEXIST') throw fileExists(path);
    throw isSystemFailure(error) ? wrapFailure(path, 'write', error) : error;
  }
}

async function writeAndRename<Result>(
  partial: string,
  path: string,
  content: NewFile<Result>,
): Promise<Result> {
  if (existsSync(partial)) await removeLeftover(partial, content.magics);
  const file = await retriedAsync(() => open(partial, 'wx+', 0o600));
  // Another writer of the same path takes this file for a leftover, and puts its own there.
  const isOwn = (): boolean =>
    lstatSync(partial, { bigint: true, throwIfNoEntry: false })?.ino ===
    fstatSync(file.fd, { bigint: true }).ino;
  let result: Result;
  try {
    await writeAndSync(file, content.chunks);
    result = await content.verify({ path: partial, bytes: (await file.stat()).size, chunks: chunksOf(file) });
    if (!isOwn()) throw fileExists(partial);
    giveName(partial, path);
  } finally {
    try {
      if (isOwn()) retried(() => rmSync(partial));
    } finally {
      await file.close();
    }
  }
  await syncDirectoryInBackground(dirname(path));
  return result;
}

/** Unlike a rename, a link replaces no file that has appeared meanwhile. */
function giveName(partial: string, path: string): void {
  try {
    linkSync(partial, path);
  } catch {
    if (existsSync(path)) throw fileExists(path);
    // The file system has no hard links.
    retried(() => renameSync(partial, path));
  }
}

async function removeLeftover(partial: string, magics: readonly string[]): Promise<void> {
  const file = await retriedAsync(() => open(partial));
  try {
    const { buffer, bytesRead } = await file.read();
    const start = buffer.toString('latin1', 0, bytesRead);
    if (!magics.some((magic) => magic.startsWith(start.slice(0, magic.length)))) throw fileExists(partial);
  } finally {
    await file.close();
  }
  await retriedAsync(() => rm(partial, { force: true }));
}

async function* chunksOf(file: FileHandle): AsyncGenerator<Uint8Array, void, undefined> {
  for (let offset = 0; ;) {
    const { buffer, bytesRead } = await file.read(new Uint8Array(CHUNK_BYTES), 0, CHUNK_BYTES, offset);
    if (bytesRead === 0) return;
    offset += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

function fileExists(path: string): CodedError {
  return new CodedError('STORAGE_EXISTS', `${path} already exists; choose a new file name`, {
    details: { path },
  });
}
