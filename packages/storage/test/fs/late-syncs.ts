/**
 * An in-memory file system whose files can be synced in the background: such a sync takes effect when the
 * test completes it.
 */
import type { File } from '@htkv/storage';
import { MemoryFileSystem } from '@htkv/storage/testing';

interface LateSync {
  readonly path: string;
  readonly land: (failure?: Error) => void;
}

export class LateSyncs extends MemoryFileSystem {
  /** The syncs that are running. */
  readonly late: LateSync[] = [];
  /** Paths of the files that were synced while the caller waited. */
  readonly direct: string[] = [];

  override create(path: string): File {
    return this.#with(super.create(path));
  }

  override open(path: string, access: 'read' | 'write'): File {
    return this.#with(super.open(path, access));
  }

  /** Ends all running syncs. */
  land(failure?: Error): void {
    for (const sync of this.late.splice(0)) sync.land(failure);
  }

  #with(file: File): File {
    const sync = file.sync.bind(file);
    file.sync = (): void => {
      this.direct.push(file.path);
      sync();
    };
    file.syncSoon = (): Promise<void> => {
      const { promise, resolve, reject } = Promise.withResolvers<void>();
      // The file may be closed by then.
      const other = super.open(file.path, 'write');
      const land = (failure?: Error): void => {
        if (failure !== undefined) return reject(failure);
        other.sync();
        other.close();
        resolve();
      };
      this.late.push({ path: file.path, land });
      return promise;
    };
    return file;
  }
}
