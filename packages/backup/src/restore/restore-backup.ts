/** The three uses of a restore: a new directory, a trial, and one range for a running store. */
import { prefixed, type KvStore } from '@htkv/engine';
import type { KeySpace } from '@htkv/engine/internal';
import { CodedError } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions, keyBytes, type BytesLike } from '@htkv/store';
import { hasMembers, shown, wholeOf } from '@htkv/store/internal';
import { TieredStore, type TieringOptions } from '@htkv/tiering';

import { useBundledS3 } from '../base/bundled-s3.ts';
import { checkBoolean } from '../base/check-options.ts';
import { copyRange } from './copy-range.ts';
import { restoreDirectory, withRestored, type RestoreOptions } from './restore-directory.ts';
import { POINT_OPTION_NAMES, type RestorePoint, type RestoreReport } from './restore-run.ts';
import { openScope, requireKnownScope, scopeOf } from './scope.ts';

export interface PrefixOptions extends RestorePoint {
  readonly prefix: BytesLike;
  /** Also deletes keys with the prefix that are not in the restored state. Default: false, which does so only in collections and queues. */
  readonly deleteOthers?: boolean | undefined;
  /**
   * For a target that is a prefixed view or a namespace: `'own'` restores its own keys, and `'root'` copies the keys of the
   * backed-up store into it. Default: `'own'`.
   */
  readonly source?: 'own' | 'root' | undefined;
  /** The bucket of the store's cold tier, if values of the range were offloaded. */
  readonly tier?: TieringOptions | undefined;
}

export interface PrefixReport extends RestoreReport {
  readonly written: number;
  readonly deleted: number;
}

/**
 * Restores the state at the time `at` into `dataDir`. The directory cannot be opened until it is complete and
 * verified; a failure leaves it empty. Rejects with `BACKUP_NOT_FOUND`, `BACKUP_OUT_OF_RANGE`,
 * `BACKUP_AMBIGUOUS`, `BACKUP_DAMAGED`, `BACKUP_WRONG_KEY`, `BACKUP_TARGET_TAKEN`, `BACKUP_USERS_UNKNOWN`, or a `TIERING_*` code if
 * the bucket cannot be read.
 */
export async function restoreBackup(options: RestoreOptions): Promise<RestoreReport> {
  useBundledS3();
  checkKnownOptions(options, [...POINT_OPTION_NAMES, 'dataDir', 'maxLogSize', 'restoreUsers'], 'options');
  return restoreDirectory(options);
}

/** Restores into the temporary directory, checks the store, and removes it. Rejects as {@link restoreBackup} does. */
export async function verifyBackup(point: RestorePoint): Promise<RestoreReport> {
  useBundledS3();
  checkKnownOptions(point, POINT_OPTION_NAMES, 'options');
  return withRestored(point, async (_, report) => report);
}

/**
 * Restores the entries under `prefix` into `store`, with their expiry times and new versions. Users and API
 * keys are not changed. A collection or queue is replaced as a whole, and a prefix within one rejects with
 * `BACKUP_PARTIAL_RANGE`. It is not atomic: if it fails, call it again. The temporary directory needs space for
 * the whole store.
 */
export async function restorePrefix(store: KvStore, options: PrefixOptions): Promise<PrefixReport> {
  if (!hasMembers<KvStore>(store, 'commit'))
    throw new ArgumentTypeError(`restorePrefix requires a store, received ${shown(store)}`);
  useBundledS3();
  checkKnownOptions(options, [...POINT_OPTION_NAMES, 'prefix', 'deleteOthers', 'source', 'tier'], 'options');
  const { tier, source = 'own', deleteOthers = false } = options;
  checkBoolean('deleteOthers', deleteOthers);
  if (source !== 'own' && source !== 'root')
    throw new ArgumentTypeError(`source must be 'own' or 'root', received ${shown(source)}`);
  const range = { ...options, prefix: keyBytes(options.prefix) };
  if (source === 'own') await requireKnownScope(store, range.prefix);
  const scope = source === 'own' ? scopeOf(store) : [];
  return withRestored(options, async (engine, report) => {
    if (tier === undefined) {
      const keys = await openScope(engine, scope);
      if (report.hasValuesOutside) await requireLocalValues(prefixed(keys, range.prefix));
      return { ...report, ...(await copyRange(keys, store, range)) };
    }
    // A tier over a view keeps its records in that view.
    const depth = scope.findIndex(({ kind }) => kind === 'tier') + 1;
    const below = await openScope(engine, scope.slice(0, depth));
    const tiered = await TieredStore.open(below, { ...tier, intervalMs: 0, returnAtRead: 0 });
    try {
      return { ...report, ...(await copyRange(await openScope(tiered, scope.slice(depth)), store, range)) };
    } finally {
      await tiered.close();
    }
  });
}

/** `view` is a prefixed view of an engine, or of its system keys. */
async function requireLocalValues(view: KvStore): Promise<void> {
  const { store, keys } = wholeOf(view);
  for await (const [, { outside }] of (store as KeySpace).heads({ prefix: keys.bytes })) {
    if (outside === true)
      throw new CodedError(
        'STORAGE_VALUE_OUTSIDE',
        'some values with this prefix are in a cold tier; pass its bucket as the option tier',
      );
  }
}
