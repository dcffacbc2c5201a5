/** The bytes of a backup: of a store, of a folder of stores, or from a server. */
import { join } from 'node:path';

import { folderBackup, totalOf } from '@htkv/backup/internal';
import { CodedError, type Entry, type SingleNodeEngine } from '@htkv/engine';
import type { BackupContents } from '@htkv/engine/internal';

import { noBucket, openBucket, type Bucket } from '../arguments/bucket.ts';
import type { CommandContext } from '../context/command-context.ts';
import { holdStore, holdStores } from '../context/held-stores.ts';
import { say } from '../context/say.ts';
import {
  FOLDER_MEMORY_BUDGET,
  folderAt,
  partNote,
  requireComplete,
  storeAbsent,
} from '../context/store-folder.ts';
import type { ServerLocation, StoreLocation } from '../context/store-location.ts';
import { isNodeDirectory, valuesAtOtherNodes } from '../store/node-directory.ts';
import { askServer } from '../store/server-admin.ts';
import { withoutControls } from '../terminal/printable.ts';

export interface BackupSource {
  readonly location: StoreLocation;
  /** Whether offloaded values are saved too. For a directory, they are read from the bucket. */
  readonly withValues: boolean;
  readonly findBucket: () => Bucket | undefined;
  readonly skipDamaged: boolean;
}

export interface BackupStream {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** For a folder, whose chunks are not one portable snapshot: what it has skipped, once they are read. */
  readonly skippedInFolder?: () => BackupContents['skipped'];
}

/** Opens what `source` names, and calls `use` once. */
export async function withBackupOf<Result>(
  context: CommandContext,
  source: BackupSource,
  use: (stream: BackupStream) => Promise<Result>,
): Promise<Result> {
  const { location, skipDamaged: tolerateDamage } = source;
  if (typeof location !== 'string') return use({ chunks: download(location, source) });
  const folder = folderAt(location);
  if (folder === undefined) {
    const note = partNote(location);
    if (note !== undefined) await say(context, note);
    return holdStore(location, (engine) => use({ chunks: snapshotOf(source, engine) }), { tolerateDamage });
  }
  for (const name of folder.others) await say(context, `${name} was skipped because it is not a store`);
  // A resize may add a store.
  const listStores = (): readonly string[] => {
    const current = folderAt(location) ?? folder;
    requireComplete(current);
    return current.stores;
  };
  const saved: BackupContents[] = [];
  const useAll = async (engines: readonly SingleNodeEngine[]): Promise<Result> => {
    const { absentStores } = await import('../store/absent-stores.ts');
    for (const index of await absentStores(engines)) {
      const path = join(location, String(index));
      if (!source.skipDamaged) throw storeAbsent(path);
      const warning =
        `the store ${path} is missing or lacks its shard or namespace, so its keys are lost; ` +
        'after a restore, the shards or namespaces that need that store will not open';
      await context.stderr.write(`warning: ${withoutControls(warning)}\n`);
    }
    return use({
      chunks: folderBackup(engines, (engine) => snapshotOf(source, engine, saved)),
      skippedInFolder: () => totalOf(saved).skipped,
    });
  };
  return holdStores(listStores, useAll, { memoryBudget: FOLDER_MEMORY_BUDGET, tolerateDamage });
}

async function* snapshotOf(
  { withValues, findBucket, skipDamaged }: BackupSource,
  engine: SingleNodeEngine,
  saved?: BackupContents[],
): AsyncGenerator<Uint8Array, void, undefined> {
  const { hasValuesOutside } = engine.stats();
  if (hasValuesOutside && isNodeDirectory(engine)) throw valuesAtOtherNodes();
  const readsBucket = withValues && hasValuesOutside;
  const bucket = readsBucket ? findBucket() : undefined;
  const tiered = bucket && (await openBucket(engine, bucket));
  // A store whose values have all returned needs no bucket, although its log still has old pointers.
  const valueOf = async (_: Uint8Array, entry: Entry): Promise<Entry> => {
    if (entry.outside !== true) return entry;
    const { code, message } = noBucket() as CodedError;
    throw new CodedError(code, `cannot save the offloaded values: ${message}, or pass --pointers`);
  };
  try {
    const snapshot = await (tiered?.takeFullSnapshot({ skipDamaged }) ??
      engine.takeSnapshot({ skipDamaged, ...(readsBucket && { valueOf }) }));
    yield* snapshot;
    saved?.push({ entries: engine.size, skipped: snapshot.skipped });
  } finally {
    await tiered?.close();
  }
}

async function* download(
  server: ServerLocation,
  source: BackupSource,
): AsyncGenerator<Uint8Array, void, undefined> {
  const query = `withValues=${source.withValues}${source.skipDamaged ? '&skipDamaged=true' : ''}`;
  const { body } = await askServer(server, 'GET', `backup?${query}`);
  try {
    yield* body!;
  } catch (cause) {
    // A server that fails after it has begun to send can only close the connection.
    const hint = source.skipDamaged ? '' : '; if keys are damaged, use --skip-damaged to back up the rest';
    const message = `the server at ${server.url} sent an incomplete backup; see the server log${hint}`;
    throw new CodedError('CLIENT_UNREACHABLE', message, { cause });
  }
}
