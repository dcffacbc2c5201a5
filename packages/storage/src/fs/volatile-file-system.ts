/** One directory in the memory of this thread, for a store that is not kept. Syncs do nothing, and no lock is needed. */
import type { File, FileSystem, Lock } from './file-system.ts';
import { systemError } from './system-error.ts';

const BLOCK_BYTES = 32 * 1024;

export class VolatileFileSystem implements FileSystem {
  readonly #files = new Map<string, VolatileFile>();

  list(path: string): string[] {
    return Array.from(this.#files.keys(), (file) => file.slice(path.length + 1)).toSorted();
  }

  create(path: string): File {
    if (this.#files.has(path)) throw systemError('EEXIST', 'open', path);
    this.#files.set(path, new VolatileFile(path));
    return this.open(path);
  }

  open(path: string): File {
    const file = this.#files.get(path);
    if (file === undefined) throw systemError('ENOENT', 'open', path);
    return file;
  }

  remove(path: string): void {
    if (!this.#files.delete(path)) throw systemError('ENOENT', 'unlink', path);
  }

  removeSoon(path: string): void {
    this.remove(path);
  }

  join(directory: string, name: string): string {
    return `${directory}/${name}`;
  }

  /** Releasing the lock frees the files, even if the program keeps the closed store. */
  lock(): Lock {
    return { release: () => this.#files.clear() };
  }

  makeDirectory(): void {}

  syncDirectory(): void {}
}

class VolatileFile implements File {
  readonly path: string;
  /** Allocated at their first use. Bytes beyond the end of the file are zeros. */
  readonly #blocks: (Uint8Array | undefined)[] = [];
  #size = 0;

  constructor(path: string) {
    this.path = path;
  }

  size(): number {
    return this.#size;
  }

  read(target: Uint8Array, offset: number): number {
    const length = Math.max(0, Math.min(target.length, this.#size - offset));
    this.#forEachPart(offset, length, (part, at) => target.set(part, at));
    return length;
  }

  write(source: Uint8Array, offset: number): void {
    this.#forEachPart(offset, source.length, (part, at) => part.set(source.subarray(at, at + part.length)));
    if (source.length > 0) this.#size = Math.max(this.#size, offset + source.length);
  }

  truncate(length: number): void {
    this.#blocks.length = Math.ceil(length / BLOCK_BYTES);
    this.#blocks[Math.floor(length / BLOCK_BYTES)]?.fill(0, length % BLOCK_BYTES);
    this.#size = length;
  }

  sync(): void {}

  close(): void {}

  #forEachPart(offset: number, length: number, visit: (part: Uint8Array, at: number) => void): void {
    for (let at = 0; at < length;) {
      const block = (this.#blocks[Math.floor((offset + at) / BLOCK_BYTES)] ??= new Uint8Array(BLOCK_BYTES));
      const start = (offset + at) % BLOCK_BYTES;
      const part = block.subarray(start, start + length - at);
      visit(part, at);
      at += part.length;
    }
  }
}
