/** Copies one range of a state of a continuous backup into a store that is in use, to undo a mistake. */
import type { PrefixReport, RestorePoint } from '@htkv/backup';
import type { CopiedEntry } from '@htkv/backup/internal';
import { CodedError, errorCode, type KvStore, type SingleNodeEngine } from '@htkv/engine';
import { jsonEntryPieces } from '@htkv/transfer/internal';

import { withBucket, type Bucket } from '../arguments/bucket.ts';
import type { CommandContext } from '../context/command-context.ts';
import { changeStoreAt, type ServerLocation, type StoreLocation } from '../context/store-location.ts';
import { importLines } from '../store/server-admin.ts';
import { usage } from '../terminal/failure.ts';
import { withPoint } from './restore-state.ts';

export interface RangeRestore {
  readonly point: RestorePoint;
  readonly location: StoreLocation;
  readonly namespace: string | undefined;
  readonly prefix: Uint8Array;
  readonly deleteOthers: boolean;
  /** Has the values that were offloaded at that time. */
  readonly tier: Bucket | undefined;
}

export async function restoreRange(context: CommandContext, restore: RangeRestore): Promise<PrefixReport> {
  const { point, namespace, prefix, deleteOthers, tier } = restore;
  const { copyRange, requireKnownScope, withRestored } = await import('@htkv/backup/internal');
  const server = typeof restore.location === 'string' ? undefined : serverOf(restore.location, namespace);
  const put = server && ((entries: readonly CopiedEntry[]) => importLines(server, linesOf(entries)));
  const copyTo = async (target: KvStore): Promise<PrefixReport> => {
    // A wrong address or token shows before the download.
    await target.count({ prefix, limit: 1 });
    await requireKnownScope(target, prefix);
    return withPoint(context, point, (chosen) =>
      withRestored(chosen, async (engine, report) => {
        const options = { prefix, deleteOthers, put, signal: chosen.signal };
        const counts = await withValues(engine, report.hasValuesOutside ? tier : undefined, (store) =>
          inNamespace(store, namespace, (source) => copyRange(source, target, options), report.at),
        );
        return { ...report, ...counts };
      }),
    );
  };
  return changeStoreAt(server ?? restore.location, false, (store) =>
    inNamespace(store, server === undefined ? namespace : undefined, copyTo),
  ).catch((error: unknown) => {
    if (errorCode(error) !== 'CLI_INTERRUPTED') throw error;
    throw new CodedError(
      'CLI_INTERRUPTED',
      'interrupted; only some of the keys may have been restored, so run the command again',
    );
  });
}

function serverOf({ url, token }: ServerLocation, namespace: string | undefined): ServerLocation {
  // The keys outside of namespaces would be copied into this one.
  if (/\/ns\/[^/]+\/*$/.test(new URL(url).pathname))
    throw usage('--url must not include a namespace; pass its name with --namespace');
  const path = namespace === undefined ? '' : `/ns/${encodeURIComponent(namespace)}`;
  return { url: url.replace(/\/$/, '') + path, token };
}

function withValues<Result>(
  engine: SingleNodeEngine,
  tier: Bucket | undefined,
  use: (store: KvStore) => Promise<Result>,
): Promise<Result> {
  return tier === undefined ? use(engine) : withBucket(engine, tier, use);
}

/** `at` is given for a restored state. */
async function inNamespace<Result>(
  store: KvStore,
  name: string | undefined,
  use: (keys: KvStore) => Promise<Result>,
  at?: Date,
): Promise<Result> {
  if (name === undefined) return use(store);
  const { StorageManager } = await import('@htkv/namespaces');
  const storage = await StorageManager.open({ store });
  try {
    if (at !== undefined && !storage.listNamespaces().includes(name))
      throw new CodedError(
        'NAMESPACES_NOT_FOUND',
        `the namespace did not exist at ${at.toISOString()}; ` +
          'check --namespace, or choose another time with --at',
      );
    return await use(storage.namespace(name).store);
  } finally {
    await storage.close();
  }
}

/** An import is the only request for many entries that takes their media types. */
function linesOf(entries: readonly CopiedEntry[]): string {
  return entries.map((entry) => `${[...jsonEntryPieces(entry, 'base64')].join('')}\n`).join('');
}
