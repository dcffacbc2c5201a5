/**
 * The backup of a folder of stores: a header line, the portable snapshot of each store in frames, and the last line of every
 * backup, here with the number of stores. A frame is its length in 4 bytes and that many bytes; an empty one ends a store.
 */
import { Buffer } from 'node:buffer';
import { open } from 'node:fs/promises';

import type { SingleNodeEngine, SkippedKeys } from '@htkv/engine';
import { readBackup, type BackupContents } from '@htkv/engine/internal';

import {
  backupDigest,
  backupEnd,
  FOLDER_START,
  notWhole,
  verifyDigest,
  type OnBytes,
  type VerifiedFile,
} from './backup-file.ts';

const LENGTH_BYTES = 4;

/** The bytes of the backup, each piece owned by the caller. `snapshotOf` yields the portable snapshot of a store. */
export async function* folderBackup(
  engines: readonly SingleNodeEngine[],
  snapshotOf: (engine: SingleNodeEngine) => AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  const digest = backupDigest().update(FOLDER_START);
  const frameOf = (bytes: Uint8Array): Uint8Array => {
    const frame = Buffer.concat([Buffer.alloc(LENGTH_BYTES), bytes]);
    frame.writeUInt32LE(bytes.length);
    digest.update(frame);
    return frame;
  };
  yield Buffer.from(FOLDER_START);
  for (const engine of engines) {
    for await (const chunk of snapshotOf(engine)) if (chunk.length > 0) yield frameOf(chunk);
    yield frameOf(new Uint8Array(0));
  }
  yield Buffer.from(backupEnd(engines.length, digest));
}

/**
 * Verifies the digest of the file, then calls `use` with the snapshot of each store, which it must read to its end. Returns the
 * totals. Rejects with `BACKUP_DAMAGED`, and as `use` does.
 */
export async function readFolderBackup(
  path: string,
  onBytes: OnBytes,
  use: (snapshot: AsyncGenerator<Uint8Array, void, undefined>, index: number) => Promise<BackupContents>,
): Promise<VerifiedFile> {
  const { entries: stores, bytes } = await verifyDigest(path, onBytes, FOLDER_START);
  const file = await open(path);
  let offset = FOLDER_START.length;
  const next = async (length: number): Promise<Buffer> => {
    if (offset + length > bytes) throw notWhole(path);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, offset);
    if (bytesRead !== length) throw notWhole(path);
    offset += length;
    await onBytes(offset, bytes);
    return buffer;
  };
  const snapshot = async function* (): AsyncGenerator<Uint8Array, void, undefined> {
    for (;;) {
      const length = (await next(LENGTH_BYTES)).readUInt32LE();
      if (length === 0) return;
      yield await next(length);
    }
  };
  const all: BackupContents[] = [];
  try {
    for (let index = 0; index < stores; index += 1) {
      all.push(await use(snapshot(), index));
    }
  } finally {
    await file.close();
  }
  return { bytes, stores, ...totalOf(all) };
}

export function totalOf(all: readonly BackupContents[]): BackupContents {
  const sum = (count: (each: BackupContents) => number | undefined): number =>
    all.reduce((total, each) => total + (count(each) ?? 0), 0);
  const uncertain = all.flatMap((each) => each.skipped?.uncertainUpToVersion ?? []);
  const skipped: SkippedKeys = {
    keys: all.flatMap((each) => each.skipped?.keys ?? []),
    unnamed: sum((each) => each.skipped?.unnamed),
    uncertainUpToVersion: uncertain.length === 0 ? undefined : Math.max(...uncertain),
  };
  return {
    entries: sum((each) => each.entries),
    valuesOutside: sum((each) => each.valuesOutside) || undefined,
    skipped: all.every((each) => each.skipped === undefined) ? undefined : skipped,
  };
}

/** Reads every snapshot of the file, and verifies it. */
export function verifyFolderBackup(path: string, onBytes: OnBytes): Promise<VerifiedFile> {
  return readFolderBackup(path, onBytes, async (snapshot) => (await readBackup(snapshot)).contents);
}
