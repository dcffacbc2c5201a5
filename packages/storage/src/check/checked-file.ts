/**
 * Reads a file for a check: in slices, and with a handle of its own, so that other code can open, close or
 * remove the file meanwhile. Anything that cannot be read is reported as damage.
 */
import { errorCode } from '@htkv/base';

import { crc32 } from '../base/crc32.ts';
import type { Reading } from '../format/file-header.ts';
import type { File, FileSystem } from '../fs/file-system.ts';
import { damageAt, type Damage } from './verify-report.ts';

/** Where the files of a store are, and what is called for each damage in them. */
export interface CheckPlace {
  readonly fileSystem: FileSystem;
  readonly directory: string;
  readonly storeId: Uint8Array;
  readonly found: (damage: Damage) => void;
}

/** Maximum number of bytes read at a time. */
const SLICE_BYTES = 1024 * 1024;

const A_FILE = 'a file';
const NO_FILE = 'no file';

/** Whether the damage is a missing file. */
export function isMissing({ expected, actual }: Damage): boolean {
  return expected === A_FILE && actual === NO_FILE;
}

export class CheckedFile {
  readonly path: string;
  readonly #file: File;
  readonly #found: (damage: Damage) => void;

  constructor(file: File, found: (damage: Damage) => void) {
    this.#file = file;
    this.path = file.path;
    this.#found = found;
  }

  /** Opens a file that must exist. If that fails, it reports damage and returns undefined. */
  static open(
    fileSystem: FileSystem,
    path: string,
    found: (damage: Damage) => void,
  ): CheckedFile | undefined {
    try {
      return new CheckedFile(fileSystem.open(path, 'read'), found);
    } catch (error) {
      found(damageAt(path, 0, A_FILE, reasonOf(error)));
      return undefined;
    }
  }

  /** Size of the file; 0 if it cannot be determined, which is reported. */
  size(): number {
    try {
      return this.#file.size();
    } catch (error) {
      this.damaged(0, A_FILE, reasonOf(error));
      return 0;
    }
  }

  /** Fills `target` from `offset` on; undefined, and reported, if not all of it can be read. */
  read(target: Uint8Array, offset: number): Uint8Array | undefined {
    try {
      const read = this.#file.read(target, offset);
      if (read === target.length) return target;
      this.damaged(offset + read, `${target.length - read} more bytes`, 'the end of the file');
    } catch (error) {
      this.damaged(offset, `${target.length} bytes`, reasonOf(error));
    }
    return undefined;
  }

  /**
   * Checksum of the bytes from `offset` up to `end`, continued from `seed`; yields the size of each slice.
   * Undefined, and reported, if they cannot be read.
   */
  *checksum(offset: number, end: number, seed: number): Generator<number, number | undefined, undefined> {
    const buffer = new Uint8Array(Math.min(SLICE_BYTES, end - offset));
    let checksum = seed;
    for (let at = offset; at < end; at += buffer.length) {
      const slice = this.read(buffer.subarray(0, Math.min(buffer.length, end - at)), at);
      if (slice === undefined) return undefined;
      checksum = crc32(slice, checksum);
      yield slice.length;
    }
    return checksum;
  }

  /** What `decode` reads from the start of the file; undefined, and reported, if it is damaged. */
  decoded<Decoded>(decode: () => Reading<Decoded>): Decoded | undefined {
    try {
      const reading = decode();
      if (reading.kind === 'ok') return reading;
      this.damaged(0, reading.expected, reading.actual);
    } catch {
      this.damaged(0, 'a header of the format that the file was written in', 'another format');
    }
    return undefined;
  }

  /** Reports damage that affects no records. */
  damaged(offset: number, expected: string, actual: string): void {
    this.#found(damageAt(this.path, offset, expected, actual));
  }

  close(): void {
    this.#file.close();
  }
}

function reasonOf(error: unknown): string {
  const code = errorCode(error) ?? 'an unknown failure';
  return code === 'ENOENT' ? NO_FILE : `one that cannot be read: ${code}`;
}
