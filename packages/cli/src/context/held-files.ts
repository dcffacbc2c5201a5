/**
 * The files of stores as they were at one moment, for a reader that takes long. A writer in another process knows nothing of
 * readers, and removes what it has compacted; an open file stays readable all the same. Segments only grow, so their lengths
 * fix the moment. The reader sees what a kill of the writer at that moment would have left.
 */
import { basename, dirname, join, resolve } from 'node:path';

import { CodedError, errorCode, nodeEnvironment } from '@htkv/engine';
import { parseStoreFileName } from '@htkv/engine/internal';

import { partOf, ValueHolder, type File, type FileSystem } from './value-holder.ts';

/** A listing is repeated while files vanish before they are open. Each time, only the new ones have to be opened. */
const LISTINGS_MAX = 100;

export class HeldFiles {
  /** Shows the directories as they were at the last {@link capture}. */
  readonly fileSystem: FileSystem;
  readonly #machine: FileSystem;
  readonly #values: ValueHolder;
  /** By path; undefined for a file that could not be held, and is opened when it is read. */
  readonly #files = new Map<string, File | undefined>();
  /** The files that a writer changes in place, as they were. */
  readonly #frozen = new Map<string, File>();
  readonly #listings = new Map<string, readonly string[]>();

  constructor(
    machine: FileSystem = nodeEnvironment().fileSystem,
    values: ValueHolder = new ValueHolder(machine),
  ) {
    this.#machine = machine;
    this.#values = values;
    this.fileSystem = Object.assign(Object.create(machine) as FileSystem, {
      list: (path: string) => [...(this.#listings.get(resolve(path)) ?? machine.list(path))],
      open: (path: string, access: 'read' | 'write') => this.#open(path, access),
    });
  }

  /** Holds the store in `directory`, an absolute path, as it is now. The result differs if the log was written to. */
  capture(directory: string): string {
    for (let listings = 1; ; listings += 1) {
      const names = this.#list(directory);
      if (names === undefined) return '';
      const before = this.#listings.get(directory);
      this.#listings.set(directory, names);
      if (before !== undefined) this.#keepOnly(directory, new Set([...before, ...names]));
      // The first listing is old once all its files are open, and may have missed a name that changed meanwhile.
      const isCurrent = this.#holdAll(directory, names) && before !== undefined;
      if (!isCurrent && listings < LISTINGS_MAX) continue;
      const lengths = names.flatMap((name) => this.#freeze(directory, name) ?? []);
      // The values of the records that were appended since the listing.
      this.#holdAll(directory, this.#list(directory) ?? []);
      return lengths.join();
    }
  }

  release(): void {
    for (const file of this.#files.values()) file?.close();
    this.#values.release();
  }

  #list(directory: string): string[] | undefined {
    try {
      return this.#machine.list(directory);
    } catch {
      // Opening the store reports it.
      return undefined;
    }
  }

  /** False if a file was gone. The newest come first: those values are the most likely to be replaced. */
  #holdAll(directory: string, names: readonly string[]): boolean {
    const hasWriter = names.some((name) => parseStoreFileName(name).kind === 'lock');
    let isComplete = true;
    for (const name of names.toReversed()) {
      const path = join(directory, name);
      if (this.#files.has(path)) continue;
      const parsed = parseStoreFileName(name);
      if (!('id' in parsed)) continue;
      try {
        this.#files.set(
          path,
          parsed.kind === 'value' ? this.#values.hold(path, hasWriter) : this.#machine.open(path, 'read'),
        );
      } catch (error) {
        if (errorCode(error) === 'ENOENT') isComplete = false;
        else this.#files.set(path, undefined);
      }
    }
    return isComplete;
  }

  /** Closes the files that only an earlier capture needed. */
  #keepOnly(directory: string, names: ReadonlySet<string>): void {
    for (const [path, file] of this.#files) {
      if (dirname(path) !== directory || names.has(basename(path))) continue;
      if (file !== undefined) this.#values.close(file);
      this.#files.delete(path);
      this.#frozen.delete(path);
    }
  }

  #freeze(directory: string, name: string): string | undefined {
    if (!name.startsWith('segment-') && !name.startsWith('manifest-')) return undefined;
    const path = join(directory, name);
    const file = this.#files.get(path);
    if (file === undefined) return name;
    const bytes = file.size();
    this.#frozen.set(path, partOf(file, path, 0, bytes));
    return `${name} ${bytes}`;
  }

  #open(path: string, access: 'read' | 'write'): File {
    const held = resolve(path);
    const file = this.#frozen.get(held) ?? this.#files.get(held);
    if (file !== undefined) return partOf(file, path, 0, file.size());
    try {
      return this.#machine.open(path, access);
    } catch (cause) {
      if (errorCode(cause) !== 'ENOENT' || !this.#files.has(held)) throw cause;
      throw new CodedError(
        'STORAGE_LOCKED',
        `another process deleted ${path} before it was read, and the store has too many files ` +
          'to keep them all open; raise ulimit -n, or use --url',
        { details: { path }, cause },
      );
    }
  }
}
