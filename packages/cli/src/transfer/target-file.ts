/** The output file of an export or a backup: a new one, or an existing one that is continued. */
import { closeSync, constants, fsyncSync, ftruncateSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { gzipSync } from 'node:zlib';

import { errorCode } from '@htkv/engine';
import { syncDirectory } from '@htkv/engine/internal';

import { outputFailure, targetTaken } from '../terminal/failure.ts';

/** Bytes that are collected before they are written: a call for each entry would take longer than the entry. */
const CHUNK_BYTES = 256 * 1024;

export class TargetFile {
  readonly #path: string;
  readonly #descriptor: number;
  readonly #isCompressed: boolean;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  #offset: number;

  private constructor(path: string, descriptor: number, offset: number, isCompressed: boolean) {
    this.#path = path;
    this.#descriptor = descriptor;
    this.#offset = offset;
    this.#isCompressed = isCompressed;
  }

  /** Creates a new file, compressed if it is named `.gz`. Throws `CLI_TARGET_TAKEN` or `CLI_OUTPUT`. */
  static create(path: string): TargetFile {
    try {
      return new TargetFile(path, openSync(path, 'wx', 0o600), 0, path.endsWith('.gz'));
    } catch (error) {
      if (errorCode(error) === 'EEXIST') throw targetTaken(path, 'choose a new file name');
      throw outputFailure(error);
    }
  }

  /** Opens an existing file, or a new one, and truncates it to `bytes`. */
  static resume(path: string, bytes: number): TargetFile {
    try {
      // Not for appending: Windows does not truncate such a file.
      const descriptor = openSync(path, constants.O_WRONLY | constants.O_CREAT, 0o600);
      ftruncateSync(descriptor, bytes);
      return new TargetFile(path, descriptor, bytes, false);
    } catch (error) {
      throw outputFailure(error);
    }
  }

  /** Adds bytes, borrowed until {@link sync}, or text. */
  write(piece: Uint8Array | string): void {
    const bytes = typeof piece === 'string' ? Buffer.from(piece, 'utf8') : piece;
    this.#pieces.push(bytes);
    this.#bytes += bytes.length;
    if (this.#bytes >= CHUNK_BYTES) this.#flush();
  }

  /** Returns when the file is on disk, and its name in its directory. */
  sync(): void {
    this.#flush();
    try {
      fsyncSync(this.#descriptor);
      syncDirectory(dirname(this.#path));
    } catch (error) {
      throw outputFailure(error);
    }
  }

  /** What was written since the last {@link sync} may be lost. */
  close(): void {
    closeSync(this.#descriptor);
  }

  #flush(): void {
    if (this.#bytes === 0) return;
    const chunk = Buffer.concat(this.#pieces, this.#bytes);
    this.#pieces = [];
    this.#bytes = 0;
    // Compressed pieces, one after the other, are one file to every program that reads them.
    const bytes = this.#isCompressed ? gzipSync(chunk) : chunk;
    try {
      for (let done = 0; done < bytes.length;) {
        done += writeSync(this.#descriptor, bytes, done, bytes.length - done, this.#offset + done);
      }
      this.#offset += bytes.length;
    } catch (error) {
      throw outputFailure(error);
    }
  }
}
