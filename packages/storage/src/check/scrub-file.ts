/**
 * The file in which the scrub keeps its progress and its findings between two openings: a checksum, then JSON.
 *
 * It is overwritten in place and never synced. Nothing depends on it: if it is outdated, torn or damaged, files are
 * checked once more.
 */
import { errorCode, utf8 } from '@htkv/base';
import { joinBytes } from '@htkv/base/internal';

import { crc32 } from '../base/crc32.ts';
import { SCRUB_FILE_NAME } from '../format/file-names.ts';
import type { File } from '../fs/file-system.ts';
import type { SegmentContext } from '../segment/segment-context.ts';

/** Part of the checksum, so that a version with other members takes the file for invalid. */
const FORM = 1;
/** Eight hex digits and a line break. */
const CHECKSUM_BYTES = 9;
const FILE_BYTES_MAX = 4 * 1024 * 1024;

export class ScrubFile {
  readonly #context: SegmentContext;
  readonly #path: string;

  constructor(context: SegmentContext) {
    this.#context = context;
    this.#path = context.fileSystem.join(context.directory, SCRUB_FILE_NAME);
  }

  /** What this store has last written. Members named `path` follow the directory when it is moved. Never throws. */
  read(): object | 'missing' | 'invalid' {
    const { fileSystem, directory } = this.#context;
    let file: File | undefined;
    try {
      file = fileSystem.open(this.#path, 'read');
      const bytes = new Uint8Array(Math.min(FILE_BYTES_MAX, file.size()));
      file.read(bytes, 0);
      const text = new TextDecoder().decode(bytes);
      if (!text.startsWith(this.#checksumOf(bytes.subarray(CHECKSUM_BYTES)))) return 'invalid';
      return JSON.parse(text.slice(CHECKSUM_BYTES), (name, value: string) => {
        if (name !== 'path') return value;
        return value === '' ? directory : fileSystem.join(directory, value);
      }) as object;
    } catch (error) {
      return errorCode(error) === 'ENOENT' ? 'missing' : 'invalid';
    } finally {
      file?.close();
    }
  }

  /** Replaces the content, if possible: the scrub has to continue on a device that is full or fails. */
  write(state: object): void {
    const nameAt = this.#path.length - SCRUB_FILE_NAME.length;
    const json = utf8(
      JSON.stringify(state, (name, value: string) => (name === 'path' ? value.slice(nameAt) : value)),
    );
    try {
      const file = this.#openOrCreate();
      try {
        file.write(joinBytes(utf8(this.#checksumOf(json)), json), 0);
        file.truncate(CHECKSUM_BYTES + json.length);
      } finally {
        file.close();
      }
    } catch {
      // The next opening repeats more of the scrub.
    }
  }

  #checksumOf(json: Uint8Array): string {
    return `${crc32(json, crc32(this.#context.storeId, FORM)).toString(16).padStart(8, '0')}\n`;
  }

  #openOrCreate(): File {
    const { fileSystem } = this.#context;
    try {
      return fileSystem.open(this.#path, 'write');
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
      return fileSystem.create(this.#path);
    }
  }
}
