/** Takes a location back from another store that ships to it. */
import { nodeEnvironment, type SingleNodeEngine } from '@htkv/engine';
import { ShippingPort } from '@htkv/engine/internal';

import { openBucket } from '../bucket/open-bucket.ts';
import type { ShippingProgress } from '../format/progress.ts';
import type { BackupSource } from '../restore/list-backups.ts';
import { holderOfDirectory, revokeClaims } from './claim.ts';
import { requireShippable, startBackup } from './continuous-backup.ts';
import { requireCurrentKey } from './current-key.ts';
import { familyIn } from './reconcile.ts';

export interface TakeOverReport {
  /** How many stores held the location. */
  readonly stopped: number;
  /** The new timeline, if a store was given. */
  readonly line: string | undefined;
}

/**
 * Stops the backups of other stores at a location. With `engine`, then makes its state the latest one, in a timeline that
 * supersedes the others. Rejects with `BACKUP_UNRELATED`, `BACKUP_WRONG_KEY` or `BACKUP_UNSUPPORTED` before it changes anything.
 */
export async function takeOverLocation(
  { from, s3, masterKey }: BackupSource,
  engine: SingleNodeEngine | undefined,
): Promise<TakeOverReport> {
  const port = engine && requireShippable(engine, undefined);
  const { family = '', encryptedAt } = (port?.record()?.note ?? {}) as Partial<ShippingProgress>;
  const bucket = await openBucket(from, { s3, masterKey });
  let stopped: number;
  try {
    if (port !== undefined) {
      const catalog = await bucket.catalog();
      familyIn(catalog, family, undefined, bucket.location);
      await requireCurrentKey(bucket, catalog, family);
    }
    const holder = port === undefined ? '' : holderOfDirectory(port.dataDir);
    stopped = await revokeClaims(bucket, { holder, environment: port?.environment ?? nodeEnvironment() });
  } finally {
    bucket.close();
  }
  if (engine === undefined) return { stopped, line: undefined };
  // A store without a parent replaces all that the location has.
  if (family !== '')
    new ShippingPort(engine).save(engine.latestSequence(), {
      family,
      encryptedAt,
    } satisfies ShippingProgress);
  // The store's own retention period is unknown, and a new timeline has nothing to prune.
  const backup = await startBackup(engine, { to: from, s3, masterKey, keepMs: 0, onFailure: () => {} });
  try {
    await backup.flush();
    return { stopped, line: backup.stats().line };
  } finally {
    await backup.close();
  }
}
