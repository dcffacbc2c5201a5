/**
 * The ballast: a file that only reserves space, which can be released when the device is full. Its content
 * does not compress, and is synced when written, so that it really takes the space. It is not part of the
 * log: removing it loses nothing but the reserve.
 */
import { errorCode } from '@htkv/base';

import { BALLAST_FILE_NAME } from '../format/file-names.ts';
import { removeQuietly } from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';

/** Bytes written at a time. */
export const BALLAST_SLICE_BYTES: number = 1024 * 1024;

/** The content repeats after this many bytes. */
const PATTERN_BYTES = 128 * 1024;

let pattern: Uint8Array | undefined;

export class Ballast {
  readonly #fileSystem: FileSystem;
  readonly #path: string;

  constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.#path = fileSystem.join(directory, BALLAST_FILE_NAME);
  }

  /** Size of the file; 0 if it does not exist or cannot be opened. */
  size(): number {
    try {
      const file = this.#fileSystem.open(this.#path, 'read');
      try {
        return file.size();
      } finally {
        file.close();
      }
    } catch {
      return 0;
    }
  }

  /**
   * Extends the file, which has `held` bytes, by `bytes`, and syncs it; creates it if needed. Throws what the
   * file system throws, after restoring the old size. With `canWait`, the sync runs in the background if the file
   * system supports it, and its promise is returned; if that rejects, the caller has to {@link cut} the file.
   */
  extend(held: number, bytes: number, canWait = false): Promise<void> | undefined {
    const file = this.#openOrCreate();
    try {
      this.#fill(file, held, bytes);
      if (canWait && file.syncSoon !== undefined) return file.syncSoon();
      file.sync();
      return undefined;
    } catch (error) {
      this.#cutQuietly(held);
      throw error;
    } finally {
      file.close();
    }
  }

  /**
   * Checks whether `bytes` more fit after the first `held`, by writing and removing them. Throws what the
   * file system throws.
   */
  probe(held: number, bytes: number): void {
    void this.extend(held, bytes);
    this.cut(held);
  }

  /** Truncates the file to `held` bytes, if possible; it never grows. */
  cut(held: number): void {
    if (held === 0) removeQuietly(this.#fileSystem, this.#path);
    else this.#cutQuietly(held);
  }

  #fill(file: File, held: number, bytes: number): void {
    pattern ??= noise();
    for (let done = 0; done < bytes; done += pattern.length) {
      file.write(pattern.subarray(0, Math.min(pattern.length, bytes - done)), held + done);
    }
  }

  #openOrCreate(): File {
    try {
      return this.#fileSystem.open(this.#path, 'write');
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
      return this.#fileSystem.create(this.#path);
    }
  }

  /** Opens the file again, since a handle whose sync has failed cannot be used any more. */
  #cutQuietly(held: number): void {
    try {
      const file = this.#openOrCreate();
      try {
        file.truncate(held);
      } finally {
        file.close();
      }
    } catch {
      // The file takes more space than recorded until it is truncated again.
    }
  }
}

/** Incompressible bytes, always the same. Xorshift (Marsaglia, 2003). */
function noise(): Uint8Array {
  const words = new Uint32Array(PATTERN_BYTES / 4);
  let state = 0x9e3779b9;
  for (let index = 0; index < words.length; index += 1) {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    words[index] = state;
  }
  return new Uint8Array(words.buffer);
}
