/**
 * A file that a validator reads. There is one validator for each kind of file, and it reports to this class:
 * a check collects all findings, and counts a read error as one; recovery and reads throw the first finding.
 */
import { errorCode, type CodedError } from '@htkv/base';

import { counted } from '../base/counted.ts';
import { crc32 } from '../base/crc32.ts';
import { corrupt, isMissingFile, isShortage, wrapFailure } from '../base/failure.ts';
import { requireValid, type Reading } from '../format/file-header.ts';
import type { StoreDirectory } from '../fs/checked-io.ts';
import type { File, FileSystem } from '../fs/file-system.ts';

/** Where the files of a store are, and the callback for each damage found in them. */
export interface CheckContext extends StoreDirectory {
  readonly storeId: Uint8Array;
  readonly found: (damage: Damage) => void;
}

/** Maximum number of bytes read at a time. */
const SLICE_BYTES = 1024 * 1024;

/** Whether the damage is a file that may have been removed. */
export function isMissing({ kind }: Damage): boolean {
  return kind === 'missing';
}

type ReadFile = Pick<File, 'path' | 'size' | 'read' | 'close'>;

export class CheckedFile {
  readonly path: string;
  readonly #file: ReadFile;
  readonly #found: ((damage: Damage) => void) | undefined;

  /**
   * Without `found`, damage is thrown as `STORAGE_CORRUPT`, other errors propagate, and no method returns
   * undefined.
   */
  constructor(file: ReadFile, found?: (damage: Damage) => void) {
    this.#file = file;
    this.path = file.path;
    this.#found = found;
  }

  /**
   * Wraps `bytes`, which were already read from `offset` to the end of the file at `path`. Damage is thrown.
   */
  static over(path: string, bytes: Uint8Array, offset: number): CheckedFile {
    const read = (target: Uint8Array, at: number): number => {
      const part = bytes.subarray(at - offset, at - offset + target.length);
      target.set(part);
      return part.length;
    };
    return new CheckedFile({ path, size: () => offset + bytes.length, read, close: () => undefined });
  }

  /** Opens a file that must exist, with a handle of its own, so that other code can close or remove it meanwhile. If that fails, it reports damage and returns undefined; a shortage of descriptors is thrown. */
  static open(
    fileSystem: FileSystem,
    path: string,
    found: (damage: Damage) => void,
  ): CheckedFile | undefined {
    try {
      return new CheckedFile(fileSystem.open(path, 'read'), found);
    } catch (error) {
      const failure = wrapFailure(path, 'open', error);
      if (isShortage(error)) throw failure;
      found({ ...damageOf(failure, path), expected: 'a file', actual: reasonFor(error) });
      return undefined;
    }
  }

  /** Size of the file; 0 if it cannot be determined, which is reported. */
  size(): number {
    if (this.#found === undefined) return this.#file.size();
    try {
      return this.#file.size();
    } catch (error) {
      this.damaged(0, 'a file', reasonFor(error));
      return 0;
    }
  }

  /** Fills `target` from `offset` on; undefined, and reported, if not all of it can be read. */
  read(target: Uint8Array, offset: number): Uint8Array | undefined {
    // A short read is returned as it is: its validation reports the damage.
    if (this.#found === undefined) return target.subarray(0, this.#file.read(target, offset));
    try {
      const read = this.#file.read(target, offset);
      if (read === target.length) return target;
      this.damaged(offset + read, `${target.length - read} more bytes`, 'the end of the file');
    } catch (error) {
      this.damaged(offset, counted(target.length, 'bytes'), reasonFor(error));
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
    if (this.#found === undefined) return requireValid(this.path, decode());
    try {
      const reading = decode();
      if (reading.kind === 'ok') return reading;
      this.damaged(0, reading.expected, reading.actual);
    } catch {
      this.damaged(0, 'a header in a supported format', 'another format');
    }
    return undefined;
  }

  /** Reports damage that affects no records. */
  damaged(offset: number, expected: string, actual: string): void {
    if (this.#found === undefined) throw corrupt(this.path, offset, expected, actual);
    this.#found(damageAt(this.path, offset, expected, actual));
  }

  close(): void {
    this.#file.close();
  }
}

function reasonFor(error: unknown): string {
  const code = errorCode(error);
  return code === 'ENOENT' ? 'no file' : `an unreadable file: ${code ?? String(error)}`;
}

/** Damage as found, before the affected keys are known. */
export interface Damage {
  /** `missing`: the file does not exist. Code decides by this; `expected` and `actual` are only for people. */
  readonly kind?: 'missing';
  readonly path: string;
  readonly offset: number;
  readonly expected: string;
  readonly actual: string;
  /** Range of log addresses that are affected, without `end`; empty unless `from` is below `end`. */
  readonly from: number;
  readonly end: number;
}

/** Damage that affects no records. */
export function damageAt(path: string, offset: number, expected: string, actual: string): Damage {
  return { path, offset, expected, actual, from: 0, end: 0 };
}

/** The damage that an error describes; `path` is used if the error names no file. */
export function damageOf(error: CodedError, path: string): Damage {
  const { details, message } = error;
  const { offset, expected, actual } = details;
  const damage = damageAt(
    typeof details['path'] === 'string' ? details['path'] : path,
    typeof offset === 'number' ? offset : 0,
    typeof expected === 'string' ? expected : 'a file that can be read',
    typeof actual === 'string' ? actual : message,
  );
  return isMissingFile(error) ? { ...damage, kind: 'missing' } : damage;
}
