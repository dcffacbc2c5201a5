/**
 * Attached threads read segments through the descriptors of the thread that opened the store. A descriptor of their own would keep
 * the disk space of a removed segment for as long as the thread is blocked, and no other thread could close it.
 *
 * ```
 * for each slot, 32-bit words: | segment id, 0 for none, or WANTED | descriptor |
 * ```
 *
 * The lender withdraws a descriptor before it closes it, and a borrower checks after each read that it is still lent: the system
 * may have reused the number. Without a lent descriptor, the borrower opens the file for that one read.
 */
import { assert } from '@htkv/base';

import type { File, Files } from '../fs/file-system.ts';

const WANTED = -1;

interface SegmentName {
  readonly slot: number;
  readonly segmentId: number;
  readonly path: string;
}

export class LentFiles {
  readonly isBorrower: boolean;
  readonly #words: Int32Array;
  readonly #files: Files;

  /** `files` has `readDescriptor`. */
  constructor(words: Int32Array, files: Files, isBorrower: boolean) {
    this.#words = words;
    this.#files = files;
    this.isBorrower = isBorrower;
  }

  /** Offers `file` to the other threads in place of the previous one, which may be closed afterwards. */
  lend({ slot, segmentId }: SegmentName, file: File | undefined): void {
    if (this.isBorrower) return;
    Atomics.store(this.#words, 2 * slot, 0);
    if (file?.descriptor === undefined) return;
    Atomics.store(this.#words, 2 * slot + 1, file.descriptor);
    Atomics.store(this.#words, 2 * slot, segmentId);
  }

  /** Whether this thread should open the segment, because a borrower has read it without a descriptor. */
  isWanted({ slot }: SegmentName): boolean {
    return !this.isBorrower && Atomics.load(this.#words, 2 * slot) === WANTED;
  }

  borrow(segment: SegmentName): File {
    return readOnlyFile(
      segment.path,
      () => this.#withOwnFile(segment, (file) => file.size()),
      (target, offset) =>
        this.#readLent(segment, target, offset) ??
        this.#withOwnFile(segment, (file) => file.read(target, offset)),
    );
  }

  #readLent(segment: SegmentName, target: Uint8Array, offset: number): number | undefined {
    const descriptor = this.#descriptorOf(segment);
    if (descriptor === undefined) return undefined;
    try {
      const count = this.#files.readDescriptor!(descriptor, target, offset);
      return this.#descriptorOf(segment) === descriptor ? count : undefined;
    } catch {
      // The descriptor may have been closed. An error of the file itself occurs again.
      return undefined;
    }
  }

  #descriptorOf({ slot, segmentId }: SegmentName): number | undefined {
    const descriptor = Atomics.load(this.#words, 2 * slot + 1);
    return Atomics.load(this.#words, 2 * slot) === segmentId ? descriptor : undefined;
  }

  #withOwnFile({ slot, path }: SegmentName, use: (file: File) => number): number {
    Atomics.compareExchange(this.#words, 2 * slot, 0, WANTED);
    const file = this.#files.open(path, 'read');
    try {
      return use(file);
    } finally {
      file.close();
    }
  }
}

/** A file that has no descriptor, and is never written. */
export function readOnlyFile(path: string, size: File['size'], read: File['read']): File {
  const refuse = (): void => assert(false, 'a file is opened for writing before it is changed');
  return { path, size, read, write: refuse, sync: refuse, truncate: refuse, close: () => undefined };
}
