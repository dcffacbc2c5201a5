/**
 * Keeps the files of large values readable after a writer has removed them. A store can have more of those than a process
 * may open, so the rest is copied into one temporary file, as far as there is space.
 */
import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { Environment } from '@htkv/engine';
import { isWholeValueFile } from '@htkv/engine/internal';

export type FileSystem = Environment['fileSystem'];
export type File = ReturnType<FileSystem['open']>;

export interface HoldLimits {
  readonly descriptors: number;
  readonly copiedBytes: number;
}

/** So many files are opened without asking for the limits, which takes longer than a short command. */
const DESCRIPTORS_MIN = 8;
/** Where the system states no limit. */
const DESCRIPTORS_USUAL = 8192;
/** The temporary directory may be in memory. */
const COPIED_BYTES_MAX = 2 ** 30;
const CHUNK_BYTES = 256 * 1024;

export class ValueHolder {
  readonly #machine: FileSystem;
  #limits: HoldLimits | undefined;
  readonly #open = new Set<File>();
  #copies: File | undefined;
  #copiedBytes = 0;

  constructor(machine: FileSystem, limits?: HoldLimits) {
    this.#machine = machine;
    this.#limits = limits;
  }

  /** The open file or its copy, which the caller closes; undefined beyond the limits. Throws the system's errors. */
  hold(path: string, mayCopy: boolean): File | undefined {
    if (this.#open.size >= DESCRIPTORS_MIN) this.#limits ??= limitsOf(this.#machine);
    const { descriptors = DESCRIPTORS_MIN, copiedBytes = 0 } = this.#limits ?? {};
    const hasDescriptor = this.#open.size < descriptors;
    if (!hasDescriptor && !mayCopy) return undefined;
    const file = this.#machine.open(path, 'read');
    // A copy of a file that is still being written would lack its end.
    if (hasDescriptor || !isWholeValueFile(file)) {
      this.#open.add(file);
      return file;
    }
    try {
      return this.#copiedBytes + file.size() > copiedBytes ? undefined : this.#copy(file);
    } finally {
      file.close();
    }
  }

  /** Closes any file. If it is a value, another one gets its descriptor. */
  close(file: File): void {
    this.#open.delete(file);
    file.close();
  }

  release(): void {
    this.#copies?.close();
  }

  #copy(file: File): File {
    if (this.#copies === undefined) {
      this.#copies = this.#machine.create(join(tmpdir(), `htkvctl-${randomUUID()}`));
      // Without a name, it ends with the process.
      this.#machine.remove(this.#copies.path);
    }
    const start = this.#copiedBytes;
    const bytes = file.size();
    const chunk = new Uint8Array(Math.min(bytes, CHUNK_BYTES));
    for (let offset = 0; offset < bytes; offset += chunk.length) {
      this.#copies.write(chunk.subarray(0, file.read(chunk, offset)), start + offset);
    }
    this.#copiedBytes += bytes;
    return partOf(this.#copies, file.path, start, bytes);
  }
}

/** A range of `file` as a read-only file of its own. Closing it leaves `file` open. */
export function partOf(file: File, path: string, start: number, bytes: number): File {
  const refuse = (): never => {
    throw new TypeError(`${path} is open read-only`);
  };
  return {
    path,
    size: () => bytes,
    read: (target, offset) => file.read(target.subarray(0, Math.max(0, bytes - offset)), start + offset),
    write: refuse,
    sync: refuse,
    truncate: refuse,
    close: () => undefined,
  };
}

/** Half of the descriptors and of the free space; segments and the output need the rest. */
function limitsOf(machine: FileSystem): HoldLimits {
  // Else the report looks up the host name of each socket.
  Object.assign(process.report, { excludeNetwork: true });
  const { userLimits } = process.report.getReport() as { userLimits?: { open_files?: { soft: unknown } } };
  const limit = userLimits?.open_files?.soft;
  return {
    descriptors: (typeof limit === 'number' ? limit : DESCRIPTORS_USUAL) / 2,
    copiedBytes: Math.min(COPIED_BYTES_MAX, (machine.room?.(tmpdir())?.freeBytes ?? 0) / 2),
  };
}
