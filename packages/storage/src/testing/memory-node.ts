/**
 * State of one file or directory on the simulated disk and in the simulated page cache.
 *
 * A file has two images, the durable one and the one that reads see, and the operations between them in
 * order. A directory has the same with names instead of bytes. Every unsynced operation has an order number
 * that is unique in its file system, so that a crash can cut across all files at one moment.
 */

import { PagedImage } from './paged-image.ts';

/** A write that was not synced yet. */
export interface PendingWrite {
  readonly kind: 'write';
  readonly order: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
  /**
   * Length of the file before the write: anything beyond it is growth, which may be lost or kept separately.
   */
  readonly lengthBefore: number;
}

/** A change of length that was not synced yet. */
export interface PendingTruncate {
  readonly kind: 'truncate';
  readonly order: number;
  readonly length: number;
}

/** A name that appeared or vanished since the directory was last synced. */
export interface PendingEntry {
  readonly kind: 'create' | 'remove';
  readonly order: number;
  readonly name: string;
  readonly file: FileNode;
}

/** A file: its durable bytes, its cached bytes, and the operations between them. */
export class FileNode {
  /** The path under which it was created, for reports. */
  readonly path: string;
  durable: PagedImage;
  cached: PagedImage;
  pending: (PendingWrite | PendingTruncate)[] = [];
  /** Whether the cache shows bytes that will never reach the disk, because a sync of them failed. */
  isCacheAhead = false;

  constructor(path: string, durable: PagedImage = new PagedImage()) {
    this.path = path;
    this.durable = durable;
    this.cached = durable.clone();
  }

  /** Makes pending operations durable. O(1) unless a sync failed before. */
  sync(): void {
    if (this.isCacheAhead) this.durable = this.flushed();
    else if (this.pending.length > 0) this.durable = this.cached.clone();
    this.pending = [];
  }

  /**
   * The durable image with everything pending applied. It differs from the cache only after a failed sync.
   */
  flushed(): PagedImage {
    const image = this.durable.clone();
    for (const operation of this.pending) {
      if (operation.kind === 'write') image.write(operation.bytes, operation.offset);
      else image.truncate(operation.length);
    }
    return image;
  }
}

/**
 * A directory. Directories themselves are durable as soon as they exist; only names of files are ever
 * pending.
 */
export class DirectoryNode {
  readonly directories: Map<string, DirectoryNode> = new Map<string, DirectoryNode>();
  durable: Map<string, FileNode> = new Map<string, FileNode>();
  cached: Map<string, FileNode> = new Map<string, FileNode>();
  pending: PendingEntry[] = [];
  /** Removed files whose names are taken as long as they are open. */
  readonly leaving: Map<string, FileNode> = new Map<string, FileNode>();

  sync(): void {
    if (this.pending.length === 0) return;
    this.durable = new Map(this.cached);
    this.pending = [];
  }
}
