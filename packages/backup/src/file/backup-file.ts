/**
 * The kinds of backup files. That of a store is a portable snapshot. That of a folder, and that of a store by 0.3.0 and
 * earlier, has a header line, a body, and a last line with the number of stores or entries and the
 * SHA-256 of everything before it, the number included. Both lines have a fixed length, so the last one is checked
 * first, and a truncated file is recognised.
 */
import { createHash } from 'node:crypto';
import { closeSync, createReadStream, existsSync, openSync, readSync, statSync } from 'node:fs';

import {
  CodedError,
  errorCode,
  restoreSnapshot,
  type BackupReport,
  type SnapshotChunks,
  type SnapshotPosition,
} from '@htkv/engine';

/** Reports progress; a rejection ends the work. `total` is known while a file is read, and not while it is written. */
export type OnBytes = (done: number, total: number | undefined) => Promise<void>;

const BACKUP_START = 'htkv-backup 1\n';
/** The header line of a folder backup. It has the same length as `BACKUP_START`. */
export const FOLDER_START = 'htkv-stores 1\n';
const SNAPSHOT_START = 'HTKVSNAP';

const LATER_START = /^htkv-(?:backup|stores) [2-9]\n$/;
const END_FORM = /^\nhtkv-backup-end (\d{16}) ([0-9a-f]{64})\n$/;
const END_BYTES = endStart(0).length + 65;

/** The last line up to its digest. */
function endStart(entries: number): string {
  return `\nhtkv-backup-end ${String(entries).padStart(16, '0')} `;
}

/** The part of Node's class that is used here. Published types must compile without those of Node. */
interface Hash {
  update(data: Uint8Array | string): Hash;
  digest(encoding: 'hex'): string;
}

/** Computes the digest of a backup while it is written or read. */
export function backupDigest(): Hash {
  return createHash('sha256');
}

/** The last line, for `entries` entries and the digest of everything before it. */
export function backupEnd(entries: number, digest: Hash): string {
  const start = endStart(entries);
  return `${start}${digest.update(start).digest('hex')}\n`;
}

export interface VerifiedFile extends BackupReport {
  /** The number of stores, in a folder backup. */
  readonly stores?: number;
}

export interface VerifiedBackup extends VerifiedFile {
  /** The entries, as a CBOR sequence. */
  readonly body: () => AsyncIterable<Uint8Array>;
}

export function isFolderBackup(path: string): boolean {
  return existsSync(path) && startOf(path, FOLDER_START.length) === FOLDER_START;
}

export function beginsSnapshot(path: string): boolean {
  return existsSync(path) && startOf(path, SNAPSHOT_START.length) === SNAPSHOT_START;
}

function startOf(path: string, length: number): string {
  const descriptor = openSync(path, 'r');
  try {
    const start = new Uint8Array(length);
    return new TextDecoder('latin1').decode(start.subarray(0, readSync(descriptor, start)));
  } finally {
    closeSync(descriptor);
  }
}

/** What the header of a portable snapshot states; undefined if it is damaged, which reading the snapshot reports. */
export async function statedPosition(start: SnapshotChunks): Promise<SnapshotPosition | undefined> {
  let stated: SnapshotPosition | undefined;
  const sink = { begin: (position: SnapshotPosition) => void (stated = position), put: () => undefined };
  await restoreSnapshot(start, sink).catch(() => undefined);
  return stated;
}

/** Reads the whole file once and verifies it. Throws `BACKUP_DAMAGED` or `STORAGE_IO`. */
export async function verifyDigest(
  path: string,
  onBytes: (done: number, total: number) => Promise<void>,
  header: string = BACKUP_START,
): Promise<VerifiedBackup> {
  try {
    const bytes = statSync(path).size;
    const bodyEnd = bytes - END_BYTES;
    if (bodyEnd < BACKUP_START.length) throw notWhole(path);
    const start = await textOf(path, 0, BACKUP_START.length);
    const said = END_FORM.exec(await textOf(path, bodyEnd, bytes));
    if (start !== header && LATER_START.test(start)) throw laterFormat(path, start.trim());
    if (start !== header || said === null) throw notWhole(path);
    const digest = backupDigest();
    let done = 0;
    for await (const chunk of createReadStream(path, { end: bodyEnd - 1 })) {
      digest.update(chunk as Uint8Array);
      done += (chunk as Uint8Array).length;
      await onBytes(done, bytes);
    }
    digest.update(endStart(Number(said[1])));
    if (digest.digest('hex') !== said[2]) throw notWhole(path);
    const body = (): AsyncIterable<Uint8Array> =>
      bodyEnd === BACKUP_START.length
        ? nothing()
        : createReadStream(path, { start: BACKUP_START.length, end: bodyEnd - 1 });
    return { entries: Number(said[1]), bytes, body };
  } catch (error) {
    if (error instanceof CodedError || errorCode(error) === undefined) throw error;
    throw unreadable(path, error);
  }
}

async function* nothing(): AsyncGenerator<Uint8Array, void, undefined> {}

async function textOf(path: string, start: number, end: number): Promise<string> {
  let text = '';
  for await (const chunk of createReadStream(path, { start, end: end - 1, encoding: 'latin1' })) {
    text += String(chunk);
  }
  return text;
}

function laterFormat(path: string, format: string): CodedError {
  return new CodedError(
    'BACKUP_DAMAGED',
    `${path} has the unknown format ${format}; it is damaged, or requires a later version of htkv`,
    {
      details: { path },
    },
  );
}

export function unreadable(path: string, cause: unknown): CodedError {
  const code = errorCode(cause);
  const reason =
    code === 'ENOENT' ? ': there is no such file' : code === 'EISDIR' ? ': it is a directory' : '';
  return new CodedError('STORAGE_IO', `cannot read the backup ${path}${reason} (${code})`, {
    details: { path },
    cause,
  });
}

export function notWhole(path: string): CodedError {
  return new CodedError('BACKUP_DAMAGED', `${path} is truncated, damaged or not a backup`, {
    details: { path },
  });
}

export async function* metered(
  chunks: AsyncIterable<Uint8Array>,
  onBytes: OnBytes,
  total?: number,
): AsyncGenerator<Uint8Array, void, undefined> {
  let done = 0;
  for await (const chunk of chunks) {
    done += chunk.length;
    await onBytes(done, total);
    yield chunk;
  }
}
