/**
 * Tells whether anything was written to a store, with read access alone. A write either follows a new manifest or changes the end of
 * the newest segment, where it may overwrite filler. Times of files are too coarse to show that, so names and bytes decide.
 */
import { Buffer } from 'node:buffer';
import { closeSync, fstatSync, fsyncSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { FILLER_BYTES_MAX, parseStoreFileName, retried, storeFileName } from '@htkv/engine/internal';

const IF_PRESENT = { throwIfNoEntry: false } as const;

/** The end of a segment while it is compared. */
let scratch: Buffer | undefined;

/** Make it before the store is opened. It throws nothing, because opening reports what is wrong with the directory. */
export class LogMark {
  readonly #dataDir: string;
  readonly #paths: readonly string[];
  readonly #stamps: readonly string[];
  readonly #hasOneManifest: boolean;
  /** Undefined if no write can reach it. */
  #segment: string | undefined;
  readonly #end: Buffer | undefined;

  /** A change of `others` counts as a write. */
  constructor(dataDir: string, others: readonly string[]) {
    const manifests = idsIn(dataDir, 'manifest');
    const generation = Math.max(0, ...manifests);
    const [manifest, next] = [generation, generation + 1].map((id) =>
      join(dataDir, storeFileName('manifest', id)),
    ) as [string, string];
    this.#dataDir = dataDir;
    this.#hasOneManifest = manifests.length === 1;
    this.#paths = [manifest, next, dataDir, ...others];
    // A manifest that has gone or come since the listing must count as a change.
    this.#stamps = [stampOf(manifest) || 'gone', '', ...[dataDir, ...others].map(stampOf)];
    this.#segment = newestSegment(dataDir);
    const end = this.#segment === undefined ? undefined : endOf(this.#segment);
    this.#end = end && Buffer.from(end);
  }

  get isOutdated(): boolean {
    if (this.#paths.some((path, at) => stampOf(path) !== this.#stamps[at])) return true;
    return this.#segment !== undefined && this.#end?.equals(endOf(this.#segment) ?? Buffer.of()) !== true;
  }

  /** Call it once the store is open. Unless that was closed cleanly, its writer may not have synced what was read. */
  noteOpened(isClean: boolean): void {
    if (isClean && this.#hasOneManifest) this.#segment = undefined;
    const newest = isClean ? undefined : newestSegment(this.#dataDir);
    // Windows syncs only a file that is open for writing.
    if (newest !== undefined) withFile(newest, fsyncSync);
  }
}

function idsIn(dataDir: string, kind: 'manifest' | 'segment'): number[] {
  try {
    return readdirSync(dataDir)
      .map(parseStoreFileName)
      .flatMap((name) => (name.kind === kind ? name.id : []));
  } catch {
    return [];
  }
}

function newestSegment(dataDir: string): string | undefined {
  const ids = idsIn(dataDir, 'segment');
  return ids.length === 0 ? undefined : join(dataDir, storeFileName('segment', Math.max(...ids)));
}

/** Empty if the file is missing or hidden from this user. */
function stampOf(path: string): string {
  try {
    const status = statSync(path, IF_PRESENT);
    return status === undefined ? '' : `${status.ino} ${status.size} ${status.mtimeMs}`;
  } catch {
    return '';
  }
}

/** The size of a segment, and all of it that can be filler. Valid until the next call. */
function endOf(path: string): Buffer | undefined {
  return withFile(path, (descriptor) => {
    const bytes = (scratch ??= Buffer.alloc(8 + FILLER_BYTES_MAX));
    const { size } = fstatSync(descriptor);
    const start = bytes.writeDoubleLE(size);
    const offset = Math.max(0, size - FILLER_BYTES_MAX);
    return bytes.subarray(0, start + readSync(descriptor, bytes, start, size - offset, offset));
  });
}

/** Undefined after any failure. */
function withFile<Result>(path: string, use: (descriptor: number) => Result): Result | undefined {
  try {
    const descriptor = retried(() => openSync(path, 'r'));
    try {
      return use(descriptor);
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return undefined;
  }
}
