/** The continuous backup of the program: what it does before the store is opened, and how it starts. Only this loads its code. */
import type { MasterKeys } from '@htkv/auth';
import type { ContinuousBackup, RestoreReport } from '@htkv/backup';
import { CodedError, errorCode, type KvStore, type SingleNodeEngine, type StoreConfig } from '@htkv/engine';

import type { BackupSettings } from './backup-settings.ts';
import { openEngine } from './open-engine.ts';

export interface BackupContext {
  readonly backup: BackupSettings | undefined;
  readonly masterKey: MasterKeys | undefined;
  readonly warn: (message: string) => void;
}

/** How long the rest may take to ship. `docker stop` kills after ten seconds, of which requests may have taken five. */
export const LAST_SHIPPING = { timeoutMs: 4000 } as const;

/** What is reported although shipping continues. */
const NOTICES = new Set(['BACKUP_GAP', 'BACKUP_DAMAGED', 'BACKUP_AMBIGUOUS', 'BACKUP_WRONG_KEY']);

/**
 * Opens the store. A directory without one is filled from the backup, or gets a new store only if the backup is known to be
 * empty; so a start that is refused leaves it empty. An outdated store is refused.
 */
export async function openOrRestore(
  store: StoreConfig & { readonly dataDir: string },
  context: BackupContext,
  signal?: AbortSignal,
): Promise<SingleNodeEngine> {
  const { backup, masterKey, warn } = context;
  if (backup === undefined) return openEngine(store, warn);
  const { url: from, s3 } = backup;
  const { dataDir } = store;
  const open = (more: StoreConfig): Promise<SingleNodeEngine> => openEngine({ ...store, ...more }, warn);
  const shared = await import('@htkv/backup/internal');
  const onRestore = (report: RestoreReport | undefined): void => {
    for (const warning of warningsOf(dataDir, from, report)) warn(warning);
  };
  const create = async (error: unknown): Promise<SingleNodeEngine> => {
    if (errorCode(error) !== 'STORAGE_NOT_FOUND') throw error;
    await requireNoBackup(dataDir, backup);
    return open({});
  };
  const onMissing = backup.restores ? undefined : create;
  return shared.openOrRestore({ from, s3, masterKey, dataDir, signal }, { open, onRestore, onMissing });
}

/** Undefined without `BACKUP_URL`. Rejects as `continuousBackup` does. */
export async function startShipping(
  store: KvStore,
  { backup, masterKey, warn }: BackupContext,
): Promise<ContinuousBackup | undefined> {
  if (backup === undefined) return undefined;
  const { continuousBackup } = await import('@htkv/backup');
  const { awaitFirstUpload } = await import('@htkv/backup/internal');
  const { url: to, s3, intervalMs, keepMs, prune } = backup;
  // The server's log has all other failures, from `stats()`.
  const onFailure = (error: Error): void => {
    const code = errorCode(error);
    if (NOTICES.has(code ?? '')) warn(`${error.message} (${code})`);
  };
  const running = await continuousBackup(store, { to, s3, intervalMs, keepMs, prune, masterKey, onFailure });
  await awaitFirstUpload(running);
  return running;
}

async function requireNoBackup(dataDir: string, { url: from, s3 }: BackupSettings): Promise<void> {
  const { listBackups } = await import('@htkv/backup');
  const lines = await listBackups({ from, s3 }).catch((error: unknown) => {
    // Shipping creates a directory.
    if (s3 === undefined && errorCode(error) === 'TIERING_BUCKET_MISSING') return [];
    throw error;
  });
  if (lines.length === 0) return;
  const advice =
    'mount the data volume, restore with BACKUP_RESTORE=true, or use another BACKUP_URL for a new store';
  throw new CodedError('BACKUP_UNRELATED', `${dataDir} has no store, but ${from} has a backup; ${advice}`);
}

function warningsOf(dataDir: string, from: string, report: RestoreReport | undefined): string[] {
  if (report === undefined)
    return [`${dataDir} has no store and ${from} has no backup, so an empty store is created`];
  const ofTier =
    'the restored store does not offload values to the cold tier, because the original store still owns ' +
    'the bucket; once the original is no longer in use, run `htkvctl tier take-over`';
  return [
    `${dataDir} had no store, and is restored from ${from} as of ${report.at.toISOString()}`,
    ...report.warnings,
    ...(report.hasValuesOutside ? [ofTier] : []),
  ];
}
