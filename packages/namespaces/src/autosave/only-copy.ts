/** The file of `managerAutosave` when the storage is in memory. It is the only durable copy, so one storage at a time may use it. */
import { mkdirSync } from 'node:fs';

import { nodeEnvironment } from '@htkv/engine';
import { errorCode } from '@htkv/state';

import { saveFailed } from '../base/failure.ts';
import type { SnapshotFiles } from '../snapshots/snapshot-files.ts';

export class OnlyCopy {
  readonly filename: string;
  readonly #lock: { release(): void };

  /** Throws `STORAGE_LOCKED`, or `NAMESPACES_SAVE_FAILED` if the directory cannot be created. */
  constructor(files: SnapshotFiles, filename: string) {
    this.filename = filename;
    // No snapshot's name has a tilde.
    const directory = `${files.pathOf(filename)}~lock`;
    try {
      mkdirSync(directory, { recursive: true, mode: 0o700 });
    } catch (error) {
      throw saveFailed(files.pathOf(filename), error);
    }
    this.#lock = nodeEnvironment().fileSystem.lock(directory);
  }

  /** Loads the file if it exists. The next autosave would otherwise replace it with an empty state. */
  async loadInto(storage: { loadAll(filename: string): Promise<unknown> }): Promise<void> {
    try {
      await storage.loadAll(this.filename);
    } catch (error) {
      if (errorCode(error) !== 'NAMESPACES_SNAPSHOT_NOT_FOUND') throw error;
    }
  }

  release(): void {
    this.#lock.release();
  }
}
