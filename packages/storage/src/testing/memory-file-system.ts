/**
 * A file system in memory whose power can fail at any moment.
 *
 * It separates durable data from cached data, so that `crash` can return what a machine finds after a power
 * failure, with the fate of everything unsynced decided by a seed (see `crash-survival.ts`), and `killed`
 * what a new process finds after the old one died. Neither ends the run: `crashed` may be called at every
 * call of one run. Paths are absolute, with `/`. Copies share their pages, so a crash costs microseconds.
 */

import { CodedError } from '@htkv/base';

import type { AskForRoom, DeviceRoom, File, FileSystem, Lock } from '../fs/file-system.ts';
import { checkFilePosition, systemError } from '../fs/system-error.ts';
import { CrashSurvival, type CrashOptions, type PendingOperation } from './crash-survival.ts';
import type { FileCallKind } from './file-call.ts';
import { checkRunning, createMachine, MemoryFile, type Machine } from './memory-file.ts';
import { DirectoryNode, FileNode } from './memory-node.ts';
import { SYSTEM_HABITS, type SystemHabits } from './system-habits.ts';

const stalePagesMax = 64;

/**
 * An in-memory file system that simulates power failures and process crashes. Paths must be absolute and use
 * `/`. It cannot be shared between threads.
 */
export class MemoryFileSystem implements FileSystem {
  readonly #root: DirectoryNode;
  readonly #machine: Machine;
  readonly #locked = new Map<DirectoryNode, string>();
  /** Pages of removed files, which may reappear after a crash where a file grew. */
  #stalePages: Uint8Array[] = [];

  /**
   * The device capacity in bytes. Removed files count while they are open. Reduce it to simulate other
   * programs using the device. Default: `Infinity`.
   */
  capacity: number = Infinity;

  readonly room?: AskForRoom = () => this.#space;
  readonly #blockBytes: number;

  readonly #system: 'linux' | 'macos' | 'windows';
  readonly #habits: SystemHabits;

  /**
   * Files occupy whole blocks of `blockBytes`. On macOS and Windows, names are case-insensitive, and the
   * system adds its own files to directories. On Windows, syncing any file makes names durable, and a removed
   * file keeps its name while open.
   */
  constructor(blockBytes = 1, system: 'linux' | 'macos' | 'windows' = 'linux') {
    this.#system = system;
    this.#habits = SYSTEM_HABITS[system];
    this.#blockBytes = blockBytes;
    this.#root = new DirectoryNode();
    this.#machine = createMachine();
    if (this.#habits.journalsNames) {
      this.#machine.onSync = () => {
        for (const directory of this.#directories()) directory.sync();
      };
    }
    this.#machine.growth = (file) => {
      if (this.capacity === Infinity) return Infinity;
      const taken = this.#blocksOf(file);
      const free = this.capacity - this.usedBytes + taken;
      return free - (free % blockBytes) - file.cached.length;
    };
  }

  /** Space occupied by all files. O(files). */
  get usedBytes(): number {
    const files = new Set(this.#machine.open.keys());
    for (const directory of this.#directories()) {
      for (const file of directory.cached.values()) files.add(file);
    }
    return [...files].reduce((sum, file) => sum + this.#blocksOf(file), 0);
  }

  get #space(): DeviceRoom {
    const { capacity } = this;
    const freeBytes = capacity === Infinity ? Infinity : Math.max(0, capacity - this.usedBytes);
    return { totalBytes: capacity, freeBytes, blockBytes: this.#blockBytes };
  }

  #blocksOf({ cached }: FileNode): number {
    return Math.ceil(cached.length / this.#blockBytes) * this.#blockBytes;
  }

  readonly syncDescriptor?: (descriptor: number, path: string) => void = (descriptor, path) => {
    const file = this.#machine.descriptors.get(descriptor);
    if (file === undefined) throw systemError('EBADF', 'fdatasync', path);
    file.sync();
  };

  makeDirectory(path: string): void {
    this.#begin('makeDirectory', path);
    const names = this.#namesOf(path);
    let directory = this.#root;
    for (const [depth, name] of names.entries()) {
      if (directory.cached.has(name)) throw systemError('EEXIST', 'mkdir', path);
      let child = directory.directories.get(name);
      // Syncs the parents of the new directories, and of the requested one, as the real one does.
      if (child === undefined || depth === names.length - 1) directory.sync();
      if (child === undefined) {
        child = new DirectoryNode();
        directory.directories.set(name, child);
        for (const own of this.#habits.ownFiles) child.cached.set(own, new FileNode(own));
        child.durable = new Map(child.cached);
      }
      directory = child;
    }
  }

  list(path: string): string[] {
    this.#begin('list', path);
    const directory = this.#directory(path, 'scandir');
    return [
      ...directory.cached.keys(),
      ...directory.directories.keys(),
      ...this.#leavingIn(directory).keys(),
    ].toSorted();
  }

  create(path: string): File {
    this.#begin('create', path);
    const [directory, name] = this.#entry(path, 'open');
    if (directory.cached.has(name) || directory.directories.has(name))
      throw systemError('EEXIST', 'open', path);
    if (this.#space.freeBytes === 0) throw systemError('ENOSPC', 'open', path);
    const file = new FileNode(path);
    directory.cached.set(name, file);
    directory.pending.push({ kind: 'create', order: this.#order(), name, file });
    return new MemoryFile(path, file, this.#machine, 'write');
  }

  open(path: string, access: 'read' | 'write'): File {
    this.#begin('open', path);
    return new MemoryFile(path, this.#file(path, 'open'), this.#machine, access);
  }

  remove(path: string): void {
    this.#begin('remove', path);
    const file = this.#file(path, 'unlink');
    const [directory, name] = this.#entry(path, 'unlink');
    directory.cached.delete(name);
    if (this.#habits.keepsOpenNames) directory.leaving.set(name, file);
    directory.pending.push({ kind: 'remove', order: this.#order(), name, file });
    this.#stalePages = [...file.cached.pages(), ...this.#stalePages].slice(0, stalePagesMax);
  }

  removeSoon(path: string): void {
    this.remove(path);
  }

  syncDirectory(path: string): void {
    this.#begin('syncDirectory', path);
    const directory = this.#directory(path, 'fsync');
    if (!this.#habits.journalsNames) directory.sync();
  }

  lock(path: string): Lock {
    this.#begin('lock', path);
    const directory = this.#directory(path, 'open');
    const since = this.#locked.get(directory);
    if (since !== undefined) {
      const details = { path, pid: process.pid, host: 'memory', since };
      throw new CodedError('STORAGE_LOCKED', `directory ${path} is already open in this process`, {
        details,
      });
    }
    // A simulation has no clock: the number of calls stands for the time.
    this.#locked.set(directory, `call ${this.#machine.counts.lock}`);
    let isHeld = true;
    return {
      release: () => {
        if (isHeld) this.#locked.delete(directory);
        isHeld = false;
      },
    };
  }

  join(directory: string, name: string): string {
    return directory.endsWith('/') ? directory + name : `${directory}/${name}`;
  }

  /**
   * Simulates a power failure, and returns the result of {@link crashed}. This instance and its open files
   * then throw `EIO`.
   */
  crash(options: CrashOptions): MemoryFileSystem {
    const survivor = this.crashed(options);
    this.#machine.isDown = true;
    return survivor;
  }

  /**
   * Returns a copy of the file system as it would be after a power failure: all synced data, the unsynced
   * data selected by `options`, and no open files or locks. This instance stays usable.
   * O(files + unsynced bytes).
   */
  crashed(options: CrashOptions): MemoryFileSystem {
    const orders = options.keep === 'prefix' ? this.#pendingOrders() : [];
    const survival = new CrashSurvival(options, orders, () => this.#collectStalePages());
    const copy = (directory: DirectoryNode): DirectoryNode => {
      const survivor = new DirectoryNode();
      for (const [name, child] of directory.directories) survivor.directories.set(name, copy(child));
      const entries = new Map(directory.durable);
      for (const entry of directory.pending) {
        if (!survival.keepsEntry(entry)) continue;
        if (entry.kind === 'create') entries.set(entry.name, entry.file);
        else entries.delete(entry.name);
      }
      for (const [name, file] of entries) {
        survivor.durable.set(name, new FileNode(file.path, survival.image(file)));
      }
      survivor.cached = new Map(survivor.durable);
      return survivor;
    };
    return this.#successor(copy(this.#root));
  }

  /**
   * Returns a copy of the file system as it would be after this process is killed: the cache is intact,
   * unsynced data is still not durable, and there are no open files or locks. This instance stays usable.
   */
  killed(): MemoryFileSystem {
    const copies = new Map<FileNode, FileNode>();
    const copyFile = (file: FileNode): FileNode => {
      let copy = copies.get(file);
      if (copy === undefined) {
        copy = new FileNode(file.path, file.durable.clone());
        copy.cached = file.cached.clone();
        copy.pending = [...file.pending];
        copy.isCacheAhead = file.isCacheAhead;
        copies.set(file, copy);
      }
      return copy;
    };
    const copy = (directory: DirectoryNode): DirectoryNode => {
      const survivor = new DirectoryNode();
      for (const [name, child] of directory.directories) survivor.directories.set(name, copy(child));
      for (const [name, file] of directory.durable) survivor.durable.set(name, copyFile(file));
      for (const [name, file] of directory.cached) survivor.cached.set(name, copyFile(file));
      survivor.pending = directory.pending.map((entry) => ({ ...entry, file: copyFile(entry.file) }));
      return survivor;
    };
    const survivor = this.#successor(copy(this.#root));
    survivor.#machine.orderNext = this.#machine.orderNext;
    return survivor;
  }

  /** The unsynced operations that a crash could lose, in order. For exhaustive tests. */
  pendingOperations(): PendingOperation[] {
    const operations: PendingOperation[] = [];
    for (const directory of this.#directories()) {
      for (const { order, kind, file } of directory.pending)
        operations.push({ order, kind, path: file.path });
    }
    for (const file of this.#files()) {
      for (const operation of file.pending) {
        operations.push({ order: operation.order, kind: operation.kind, path: file.path });
        if (operation.kind === 'truncate') continue;
        if (operation.offset + operation.bytes.length <= operation.lengthBefore) continue;
        operations.push({ order: operation.order, kind: 'growth', path: file.path });
      }
    }
    return operations.toSorted((left, right) => left.order - right.order);
  }

  /** Returns a copy of a file's current (`'cached'`) or synced (`'durable'`) contents. */
  bytesOf(path: string, view: 'cached' | 'durable' = 'cached'): Uint8Array {
    const image = this.#file(path, 'read')[view];
    const bytes = new Uint8Array(image.length);
    image.read(bytes, 0);
    return bytes;
  }

  /** Flips the bits of `mask` in the byte at `offset`, in the cache and on the disk, like bit rot. */
  corrupt(path: string, offset: number, mask: number): void {
    const file = this.#file(path, 'write');
    checkFilePosition('offset', offset);
    if (offset >= file.durable.length)
      throw new RangeError(`offset must be within the synced part of the file, received ${offset}`);
    for (const image of [file.durable, file.cached]) {
      const byte = new Uint8Array(1);
      if (image.read(byte, offset) === 0) continue;
      image.write(new Uint8Array([byte[0]! ^ mask]), offset);
    }
  }

  /** Truncates a file to `length` bytes, in the cache and on the disk, and drops its pending operations. */
  truncateDurable(path: string, length: number): void {
    const file = this.#file(path, 'ftruncate');
    checkFilePosition('length', length);
    file.pending = [];
    file.cached.truncate(length);
    file.durable = file.cached.clone();
    file.isCacheAhead = false;
  }

  /** Replaces the content of `path` durably, and creates it if needed. */
  replaceDurable(path: string, bytes: Uint8Array): void {
    const [directory, name] = this.#entry(path, 'open');
    const file = directory.cached.get(name) ?? new FileNode(path);
    directory.cached.set(name, file);
    directory.sync();
    directory.durable.set(name, file);
    file.pending = [];
    file.cached.truncate(0);
    file.cached.write(bytes, 0);
    file.durable = file.cached.clone();
    file.isCacheAhead = false;
  }

  /**
   * Simulates what a failed sync does on common file systems: the unsynced operations of the file never reach
   * the disk, even if a later sync of it succeeds. Reads still see them (`'kept'`) or do not (`'reverted'`).
   */
  loseUnsynced(path: string, cache: 'kept' | 'reverted'): void {
    const file = this.#file(path, 'fdatasync');
    if (cache === 'reverted') file.cached = file.durable.clone();
    file.isCacheAhead = cache === 'kept' && (file.isCacheAhead || file.pending.length > 0);
    file.pending = [];
  }

  /** Files that were opened and not closed. It must be 0 after a store was closed. */
  get openFileCount(): number {
    return this.#machine.openFileCount;
  }

  /** Locks that were taken and not released. */
  get lockCount(): number {
    return this.#locked.size;
  }

  /** Number of calls of each kind on this instance. */
  get counts(): Readonly<Record<FileCallKind, number>> {
    return this.#machine.counts;
  }

  #begin(kind: FileCallKind, path: string): void {
    checkRunning(this.#machine, kind, path);
    this.#machine.counts[kind] += 1;
  }

  #order(): number {
    return this.#machine.orderNext++;
  }

  #successor(root: DirectoryNode): MemoryFileSystem {
    const successor = new MemoryFileSystem(this.#blockBytes, this.#system);
    successor.capacity = this.capacity;
    successor.#stalePages = this.#stalePages;
    successor.#root.directories.clear();
    for (const [name, child] of root.directories) successor.#root.directories.set(name, child);
    successor.#root.durable = root.durable;
    successor.#root.cached = root.cached;
    successor.#root.pending = root.pending;
    return successor;
  }

  #directory(path: string, syscall: string): DirectoryNode {
    let directory = this.#root;
    for (const name of this.#namesOf(path)) {
      const child = directory.directories.get(name);
      if (child === undefined)
        throw systemError(directory.cached.has(name) ? 'ENOTDIR' : 'ENOENT', syscall, path);
      directory = child;
    }
    return directory;
  }

  #entry(path: string, syscall: string): [DirectoryNode, string] {
    const names = this.#namesOf(path);
    const name = names.pop();
    if (name === undefined) throw systemError('EISDIR', syscall, path);
    let directory = this.#root;
    for (const parent of names) {
      const child = directory.directories.get(parent);
      if (child === undefined)
        throw systemError(directory.cached.has(parent) ? 'ENOTDIR' : 'ENOENT', syscall, path);
      directory = child;
    }
    if (this.#leavingIn(directory).has(name)) throw systemError('EPERM', syscall, path);
    return [directory, name];
  }

  #leavingIn({ leaving }: DirectoryNode): ReadonlyMap<string, FileNode> {
    for (const [name, file] of leaving) if (!this.#machine.open.has(file)) leaving.delete(name);
    return leaving;
  }

  /** The parts of a path, spelled as the entries that they find. */
  #namesOf(path: string): string[] {
    if (!this.#habits.ignoresCase) return namesOf(path);
    let directory: DirectoryNode | undefined = this.#root;
    return namesOf(path).map((given) => {
      const entries = [...(directory?.directories.keys() ?? []), ...(directory?.cached.keys() ?? [])];
      const name = entries.find((each) => each.toLowerCase() === given.toLowerCase()) ?? given;
      directory = directory?.directories.get(name);
      return name;
    });
  }

  #file(path: string, syscall: string): FileNode {
    const [directory, name] = this.#entry(path, syscall);
    const file = directory.cached.get(name);
    if (file !== undefined) return file;
    throw systemError(directory.directories.has(name) ? 'EISDIR' : 'ENOENT', syscall, path);
  }

  *#directories(directory: DirectoryNode = this.#root): Generator<DirectoryNode> {
    yield directory;
    for (const child of directory.directories.values()) yield* this.#directories(child);
  }

  /** Every file that could exist after a crash: those with a cached, a durable or a pending name. */
  #files(): Set<FileNode> {
    const files = new Set<FileNode>();
    for (const directory of this.#directories()) {
      for (const file of directory.cached.values()) files.add(file);
      for (const file of directory.durable.values()) files.add(file);
      for (const { file } of directory.pending) files.add(file);
    }
    return files;
  }

  #pendingOrders(): number[] {
    return this.pendingOperations().map((operation) => operation.order);
  }

  #collectStalePages(): Uint8Array[] {
    const pages = [...this.#stalePages];
    for (const file of this.#files()) {
      for (const page of file.durable.pages()) {
        if (pages.length >= 2 * stalePagesMax) return pages;
        pages.push(page);
      }
    }
    return pages;
  }
}

function namesOf(given: string): string[] {
  // On Windows, `path.resolve` makes `C:\data` of `/data`.
  const path = /^[a-z]:\\/i.test(given) ? given.slice(2).replaceAll('\\', '/') : given;
  if (!path.startsWith('/'))
    throw new TypeError(`path must be absolute and start with '/', received '${path}'`);
  return path.split('/').filter((name) => name !== '' && name !== '.');
}
