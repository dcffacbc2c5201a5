/**
 * The file `LOCK`: it names the holder of a directory's lock, and decides in cases that the kernel locks do
 * not cover.
 *
 * It is created with its whole content by `link`, which fails if the name exists. It outlives its holder, so
 * a stale file has to be taken over.
 *
 * Why two processes cannot both take over a stale file: a process that finds a dead holder with token T first
 * needs the claim `LOCK.claim-T`, which is taken like `LOCK` itself. Holding the claim, it reads `LOCK`
 * again, and only if that still has T, renames its own file over it. So `LOCK` changes from T to something
 * else only once, by the process with the claim, since T is dead. A slower process gets the claim later,
 * reads another token, and starts over with the new holder. A process that dies meanwhile leaves a claim with
 * its own token, which is a stale lock file like any other, and is taken over in the same way. The holder of
 * the lock removes the remains of such attempts.
 *
 * Nothing here is synced: after a power loss the boot id differs, and a missing, empty or old lock file means
 * the same.
 */
import { errorCode, CodedError } from '@htkv/base';
import {
  closeSync,
  constants,
  fstatSync,
  linkSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
  type BigIntStats,
} from 'node:fs';
import { dirname, join } from 'node:path';

import { ioFailure, isNoSpace } from '../../base/failure.ts';
import { LOCK_BYTES_MAX, LOCK_FILE_NAME } from '../../format/file-names.ts';
import { readWhole } from '../checked-io.ts';
import type { Files, FileSystem } from '../file-system.ts';
import { inheritOwner } from '../node-file-owner.ts';
import { readUncached, revalidate } from '../node-mounts.ts';
import { retried } from '../retry.ts';
import { decodeLockHolder, encodeLockHolder, type LockHolder } from './lock-holder.ts';
import { inodeOfDirectory, lockVerdictOf, type LockObserver, type LockVerdict } from './lock-verdict.ts';
import { findDirectoryPlace, isNearlyFull } from './node-directory-place.ts';
import type { ProcessIdentity } from './node-process-identity.ts';

/** Names no holder; like every `LOCK.*`, earlier versions remove it when they take the lock. */
const SPARE_NAME = `${LOCK_FILE_NAME}.spare`;
const attemptsMax = 100;
/** Without kernel locks and hard links, the file is empty for the moment in which it is written. */
const malformedGraceMs = 10_000;

/** Returns whether another process is alive; replaced in tests. */
export type LivenessCheck = (pid: number, startTime: string | undefined) => boolean;

/** The content of a lock file. `identity` changes with every writer of the file. */
interface Found {
  readonly identity: string;
  readonly holder: LockHolder | undefined;
  readonly modifiedMs: number;
  readonly isCopy: boolean;
}

/**
 * The file `LOCK` of one attempt to take the lock of a directory, and the additional files needed to take it
 * over.
 */
export class LockFile {
  readonly #path: string;
  readonly #shownPath: string;
  #holder: LockHolder;
  readonly #observer: LockObserver;
  readonly #isAlive: LivenessCheck;
  #temporaryCount = 0;

  /** `holder` is the content to write. Errors name the directory by `shownPath`. */
  constructor(
    path: string,
    holder: LockHolder,
    isLocal: boolean,
    isAlive: LivenessCheck,
    shownPath: string = path,
  ) {
    this.#shownPath = shownPath;
    this.#path = path;
    this.#holder = { ...holder, isLocal };
    this.#observer = { ...holder, isLocal, keepsFileLocks: process.platform === 'win32' };
    this.#isAlive = isAlive;
  }

  /** Makes the file name us as the holder, or throws `STORAGE_LOCKED`, or an error of the system. */
  acquire(): void {
    this.#remove(SPARE_NAME);
    this.#acquire(LOCK_FILE_NAME);
  }

  /** Removes the file if it is ours. On a full device it keeps its block for the next holder, or other programs would take that. */
  release(): void {
    if (isNearlyFull(this.#path) && this.#isOurs(LOCK_FILE_NAME)) {
      try {
        return this.#rename(LOCK_FILE_NAME, SPARE_NAME);
      } catch {
        // Even a name may need space.
      }
    }
    this.#giveUp(LOCK_FILE_NAME);
  }

  /** Notes in the file, if it is ours, that this program exits. Throws the errors of the system. */
  noteExit(): void {
    if (!this.#isOurs(LOCK_FILE_NAME)) return;
    this.#holder = { ...this.#holder, isExiting: true };
    this.#rename(this.#writeTemporary(), LOCK_FILE_NAME);
  }

  /**
   * The error for a lock that the kernel reports as held by another process. Names the holder if the file
   * does.
   */
  refusal(): CodedError {
    let found: Found | undefined;
    try {
      found = this.#find(LOCK_FILE_NAME);
    } catch {
      // The file would only have named the holder.
    }
    // Until the holder has written its file, there is none, or that of the previous holder.
    const isCurrent = found !== undefined && this.#verdictOn(found) !== 'gone';
    return this.#refusal(isCurrent ? found?.holder : undefined, 'held');
  }

  #acquire(name: string): void {
    for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
      const found = this.#createOrFind(name);
      if (found === undefined) return;
      const verdict = this.#verdictOn(found);
      if (verdict !== 'gone') throw this.#refusal(found.holder, verdict);
      if (this.#takeOver(name, found)) return;
    }
    throw this.#refusal(undefined, 'held');
  }

  #giveUp(name: string): void {
    if (this.#isOurs(name)) this.#remove(name);
  }

  #isOurs(name: string): boolean {
    return this.#find(name)?.holder?.token === this.#holder.token;
  }

  /**
   * Removes what dead attempts have left. Live attempts are disturbed too: they start over, and are refused.
   * Only for the holder of the lock, as claims on any other token no longer matter.
   * The guests of a shared store rely on this to learn of a new holder: their caches end with a file `LOCK.changes-*`.
   */
  removeLeftovers(): void {
    for (const name of readdirSync(this.#path)) {
      if (name.startsWith(`${LOCK_FILE_NAME}.`)) this.#remove(name);
    }
  }

  /** Creates the file with our content, or returns the existing one. */
  #createOrFind(name: string): Found | undefined {
    for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
      if (this.#create(name)) return undefined;
      const found = this.#find(name);
      if (found !== undefined) return found;
    }
    throw this.#refusal(undefined, 'held');
  }

  #create(name: string): boolean {
    const temporary = this.#writeTemporary();
    try {
      linkSync(join(this.#path, temporary), join(this.#path, name));
      return true;
    } catch (error) {
      // ENOENT: another process has taken the lock, and removed our temporary file as a leftover.
      if (errorCode(error) === 'EEXIST' || errorCode(error) === 'ENOENT') return false;
      if (isNoSpace(error)) throw error;
      // File systems without hard links use all sorts of codes: `EISDIR` is that of exFAT on Windows.
      return this.#createInPlace(name);
    } finally {
      this.#remove(temporary);
    }
  }

  /**
   * For file systems without hard links: exclusive as well, but the content follows a moment after the name.
   */
  #createInPlace(name: string): boolean {
    try {
      this.#write(name);
      return true;
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
      return false;
    }
  }

  /** Replaces the file of a dead holder by ours. `false` if it changed meanwhile. See the module comment. */
  #takeOver(name: string, found: Found): boolean {
    const claim = `${LOCK_FILE_NAME}.claim-${found.identity}`;
    this.#acquire(claim);
    try {
      if (this.#find(name)?.identity !== found.identity) return false;
      const temporary = this.#writeTemporary();
      try {
        this.#rename(temporary, name);
        return true;
      } catch (error) {
        this.#remove(temporary);
        if (errorCode(error) !== 'ENOENT') throw error;
        return false;
      }
    } finally {
      this.#giveUp(claim);
    }
  }

  #writeTemporary(): string {
    const name = `${LOCK_FILE_NAME}.new-${this.#holder.token}-${this.#temporaryCount++}`;
    try {
      this.#write(name);
    } catch (error) {
      // A full device may have space for the name and none for the content.
      this.#remove(name);
      throw error;
    }
    return name;
  }

  #write(name: string): void {
    const path = join(this.#path, name);
    const descriptor = retried(() => openSync(path, 'wx', 0o600));
    try {
      inheritOwner(path, descriptor);
      writeFileSync(
        descriptor,
        encodeLockHolder({ ...this.#holder, file: stampOf(fstatSync(descriptor, { bigint: true })) }),
      );
    } finally {
      closeSync(descriptor);
    }
  }

  #find(name: string): Found | undefined {
    const path = join(this.#path, name);
    revalidate(path);
    let descriptor: number;
    try {
      const flags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0) | (constants.O_NONBLOCK ?? 0);
      descriptor = retried(() => openSync(path, flags));
    } catch (error) {
      if (errorCode(error) === 'ENOENT') return undefined;
      throw error;
    }
    try {
      const status = fstatSync(descriptor);
      const holder = decodeLockHolder(
        uncachedText({ readUncached }, path) ?? readFileSync(descriptor, 'utf8'),
      );
      const identity = holder?.token ?? `${status.ino}-${Math.trunc(status.mtimeMs)}-${status.size}`;
      return { identity, holder, modifiedMs: status.mtimeMs, isCopy: isCopiedFile(path, holder) };
    } finally {
      closeSync(descriptor);
    }
  }

  #rename(source: string, target: string): void {
    retried(() => renameSync(join(this.#path, source), join(this.#path, target)));
  }

  #remove(name: string): void {
    try {
      retried(() => unlinkSync(join(this.#path, name)));
    } catch (error) {
      if (errorCode(error) !== 'ENOENT') throw error;
    }
  }

  #verdictOn({ holder, modifiedMs, isCopy }: Found): LockVerdict {
    if (holder !== undefined) return lockVerdictOf(holder, { ...this.#observer, isCopy }, this.#isAlive);
    // The content is incomplete: its writer died, or is writing right now, if that is possible despite our
    // kernel locks.
    const { kernelLock, lockedFile, isLocal } = this.#observer;
    const isAlone = isLocal && (kernelLock !== undefined || lockedFile !== undefined);
    return !isAlone && Math.abs(Date.now() - modifiedMs) < malformedGraceMs ? 'held' : 'gone';
  }

  #refusal(holder: LockHolder | undefined, verdict: LockVerdict): CodedError {
    const path = this.#shownPath;
    return lockRefusal(path, join(path, LOCK_FILE_NAME), { holder, verdict, self: this.#holder });
  }
}

export interface LockFinding {
  /** `undefined` if no lock file identifies the holder. */
  readonly holder: LockHolder | undefined;
  readonly verdict: LockVerdict;
  /** The process that wanted the lock. */
  readonly self: ProcessIdentity;
}

/**
 * The error for a directory that another writer has locked: names the holder, as far as it is known, and what
 * to do.
 *
 * It is `STORAGE_LOCKED` with `details` `{ path, pid, host, since }`. `lockFile` is the path of the file
 * `LOCK`.
 */
function lockRefusal(path: string, lockFile: string, finding: LockFinding): CodedError {
  const { holder } = finding;
  const details = { path, pid: holder?.pid, host: holder?.host, since: holder?.since };
  const remedy =
    "to share a directory, use open(path) from 'hightower-kv' in every program that opens it, or open(url) if a server holds it";
  return new CodedError('STORAGE_LOCKED', `directory ${path} ${explain(finding, lockFile)}`, {
    remedy,
    details,
  });
}

function explain({ holder, verdict, self }: LockFinding, lockFile: string): string {
  if (holder === undefined) return 'is being opened or held by an unidentified process';
  const isSelf = holder.pid === self.pid && holder.startTime === self.startTime;
  if (isSelf && holder.host === self.host && holder.pidNamespace === self.pidNamespace) {
    return `is already open in this process (${holder.pid}, since ${holder.since})`;
  }
  const who = `process ${holder.pid} on host ${holder.host} since ${holder.since}`;
  const isProven = holder.kernelLock !== undefined || holder.lockedFile !== undefined;
  if (verdict === 'held' && isProven) return `is in use by ${who}`;
  const doubt = verdict === 'unknown' ? ', which cannot be checked from here' : '';
  return `is in use by ${who}${doubt}; if you are sure that the process has exited, ${lockFile} may be removed`;
}

/**
 * Reads the file `LOCK` of a directory without taking the lock.
 *
 * Returns the content of the file, if there is one; `holder` is `undefined` if it is incomplete. Throws
 * `STORAGE_IO`.
 */
export function readLockFile(
  fileSystem: FileSystem,
  directory: string,
): { readonly holder: LockHolder | undefined } | undefined {
  const path = fileSystem.join(directory, LOCK_FILE_NAME);
  try {
    const text = uncachedText(fileSystem, path) ?? new TextDecoder().decode(readWhole(fileSystem, path));
    return { holder: decodeLockHolder(text) };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw ioFailure(path, 'read', error);
  }
}

/** A mount may go on showing an earlier holder, who is gone, since the files of two holders often have the same size. */
function uncachedText(files: Pick<Files, 'readUncached'>, path: string): string | undefined {
  const bytes = new Uint8Array(LOCK_BYTES_MAX);
  const count = files.readUncached?.(path, bytes, 0);
  return count === undefined ? undefined : new TextDecoder().decode(bytes.subarray(0, count));
}

/** The inode and creation time of a file, which no copy has both of. */
function stampOf({ ino, birthtimeNs }: BigIntStats): string {
  return `${ino}-${birthtimeNs}`;
}

/** Whether the lock file at `path` is a copy of the one that `holder` wrote. False if that is unknown. */
export function isCopiedFile(path: string, holder: LockHolder | undefined): boolean {
  if (holder?.file === undefined) return false;
  const [file, directory] = [path, dirname(path)].map((each) =>
    statSync(each, { bigint: true, throwIfNoEntry: false }),
  );
  if (file === undefined || directory === undefined) return false;
  // Where the system has no creation times, Node reports the time of the last change instead.
  const hasCreationTimes = directory.birthtimeNs !== directory.ctimeNs;
  return hasCreationTimes ? holder.file !== stampOf(file) : !holder.file.startsWith(`${file.ino}-`);
}

/** Whether the file was written for another directory, and was copied here. Throws `STORAGE_IO`. */
export function hasCopiedLock(fileSystem: FileSystem, directory: string): boolean {
  const written = readLockFile(fileSystem, directory)?.holder?.directory;
  const own = findDirectoryPlace(directory)?.name;
  if (written === undefined || own === undefined) return false;
  // Only the inode is compared, as the device may have another number after a reboot.
  return inodeOfDirectory(written) !== inodeOfDirectory(own);
}
