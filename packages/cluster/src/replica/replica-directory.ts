/**
 * Replaces the store in a directory by the one that was built in its staging subdirectory. The directory may
 * be a mount point, so files are moved one by one. An empty file names the step under way: after a crash the
 * next start completes it, and until then its name, which no store has, keeps engines out.
 */
import { readFileSync } from 'node:fs';
import { parseStoreFileName } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import { RESTORED_REPLICA_FILE, type RestoredReplica } from '@htkv/store/internal';

import type { ClusterEnvironment } from '../base/environment.ts';

const STAGING = '.filling';
const REMOVING_OLD = 'REPLACING-1';
const MOVING_NEW = 'REPLACING-2';
export const LOG_WENT_BACK = '.log-went-back';
const REFILL = '.refill';
const DIVERGED = '.diverged';
/** Followed by the id of the log, which a damaged store may be unable to tell. */
const LOG_ID = '.replica-of-';
/** What belongs to the directory rather than to the store in it. */
function isKept(name: string): boolean {
  return (
    ['ignored', 'lock'].includes(parseStoreFileName(name).kind) || [REMOVING_OLD, MOVING_NEW].includes(name)
  );
}

export class ReplicaDirectory {
  /** The staging directory, in which a new replica is built. */
  readonly staging: string;
  readonly #path: string;
  readonly #environment: ClusterEnvironment;

  constructor(path: string, environment: ClusterEnvironment) {
    this.staging = environment.fileSystem.join(path, STAGING);
    this.#path = path;
    this.#environment = environment;
  }

  /** Removes what an interrupted build has left. The caller has the old store open, and so holds the lock. */
  discardStaging(): void {
    const { fileSystem, removeDirectory } = this.#environment;
    if (!this.#list(this.#path).includes(STAGING)) return;
    for (const name of this.#list(this.staging)) fileSystem.remove(fileSystem.join(this.staging, name));
    removeDirectory(this.staging);
  }

  /**
   * Whether the replica has found that its log lost records. The flag is persistent, since the servers of
   * such a log may disagree.
   */
  get logWentBack(): boolean {
    return this.#list(this.#path).includes(LOG_WENT_BACK);
  }

  set logWentBack(wentBack: boolean) {
    this.#setFlag(LOG_WENT_BACK, wentBack);
  }

  /** Whether the store is damaged or differs from the others, and must not be used again. */
  get needsRefill(): boolean {
    return this.#list(this.#path).includes(REFILL);
  }

  set needsRefill(needs: boolean) {
    this.#setFlag(REFILL, needs);
    if (!needs) this.hasDiverged = false;
  }

  /** Whether entries of the store may be wrong although their checksums match, so that no node may copy them. */
  get hasDiverged(): boolean {
    return this.#list(this.#path).includes(DIVERGED);
  }

  set hasDiverged(hasDiverged: boolean) {
    this.#setFlag(DIVERGED, hasDiverged);
  }

  /** The log that the store was last seen to be a replica of. */
  get logId(): string | undefined {
    return this.#list(this.#path)
      .find((name) => name.startsWith(LOG_ID))
      ?.slice(LOG_ID.length);
  }

  set logId(id: string | undefined) {
    const before = this.logId;
    // A restored replica that rejoins its cluster does not fork.
    if (id !== undefined) this.forgetRestore();
    if (before !== undefined) this.#setFlag(LOG_ID + before, before === id);
    if (id !== undefined) this.#setFlag(LOG_ID + id, true);
  }

  /** What the restore of a continuous backup has left for the store that this replica becomes. */
  get restored(): RestoredReplica | undefined {
    if (!this.#list(this.#path).includes(RESTORED_REPLICA_FILE)) return undefined;
    return JSON.parse(
      readFileSync(this.#environment.fileSystem.join(this.#path, RESTORED_REPLICA_FILE), 'utf8'),
    ) as RestoredReplica;
  }

  forgetRestore(): void {
    this.#setFlag(RESTORED_REPLICA_FILE, false);
  }

  get hasStore(): boolean {
    return this.#storeFiles(this.#path).length > 0;
  }

  /** Keeps other processes out while no engine has the store open for writing. Throws `STORAGE_LOCKED`. */
  lock(): { release(): void } {
    return this.#environment.fileSystem.lock(this.#path);
  }

  /**
   * Replaces the old store by the staged one, or by none if none is staged. Requires the {@link lock}, that both are closed,
   * and that the new one is complete and durable. Throws errors of the file system.
   */
  replace(): void {
    this.#environment.fileSystem.makeDirectory(this.staging);
    this.#createEmpty(REMOVING_OLD);
    this.#complete();
  }

  /** Completes a replacement that a crash has interrupted. */
  recover(): void {
    const names = this.#list(this.#path);
    if (names.includes(REMOVING_OLD) || names.includes(MOVING_NEW)) this.#locked(() => this.#complete());
  }

  #complete(): void {
    const { fileSystem, moveFile } = this.#environment;
    const pathOf = (name: string): string => fileSystem.join(this.#path, name);
    const has = (name: string): boolean => this.#list(this.#path).includes(name);
    if (has(REMOVING_OLD)) {
      for (const name of this.#storeFiles(this.#path)) fileSystem.remove(pathOf(name));
      this.needsRefill = false;
      if (!has(MOVING_NEW)) this.#createEmpty(MOVING_NEW);
      this.#endStep(REMOVING_OLD);
    }
    if (!has(MOVING_NEW)) return;
    for (const name of this.#storeFiles(this.staging))
      moveFile(fileSystem.join(this.staging, name), pathOf(name));
    this.#endStep(MOVING_NEW);
    this.discardStaging();
  }

  #setFlag(name: string, isSet: boolean): void {
    const { fileSystem } = this.#environment;
    if (isSet === this.#list(this.#path).includes(name)) return;
    if (isSet) this.#createEmpty(name);
    else fileSystem.remove(fileSystem.join(this.#path, name));
  }

  #createEmpty(name: string): void {
    const { fileSystem } = this.#environment;
    fileSystem.create(fileSystem.join(this.#path, name)).close();
    fileSystem.syncDirectory(this.#path);
  }

  #endStep(name: string): void {
    const { fileSystem } = this.#environment;
    fileSystem.syncDirectory(this.#path);
    fileSystem.syncDirectory(this.staging);
    fileSystem.remove(fileSystem.join(this.#path, name));
    fileSystem.syncDirectory(this.#path);
  }

  #locked(step: () => void): void {
    const lock = this.lock();
    try {
      step();
    } finally {
      lock.release();
    }
  }

  #storeFiles(path: string): string[] {
    return this.#list(path).filter((name) => !isKept(name));
  }

  /**
   * The names in a directory. Empty if there is no such directory; the engine reports that in its own terms.
   */
  #list(path: string): string[] {
    try {
      return this.#environment.fileSystem.list(path);
    } catch (error) {
      if (['ENOENT', 'ENOTDIR'].includes(errorCode(error) ?? '')) return [];
      throw error;
    }
  }
}
