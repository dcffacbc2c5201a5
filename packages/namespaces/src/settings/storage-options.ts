/** The options of a storage. */
import { checkKnownOptions } from '@htkv/store';
import type { KvStore } from '@htkv/engine';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { checkStore, TIMER_MS_MAX } from '@htkv/store/internal';

import type { EngineOptions } from '../backing/engine-folder.ts';
import { checkCount } from '../base/namespace-config.ts';
import { fileNameOf } from '../snapshots/file-pattern.ts';
import { checkFileName } from '../snapshots/snapshot-files.ts';

/** Saves all namespaces into one file. */
export interface ManagerAutosave {
  readonly intervalMs: number;
  readonly filename: string;
}

/** Saves one namespace. */
export interface NamespaceAutosave {
  readonly namespaceName: string;
  readonly intervalMs: number;
  /** `{ns}` stands for the name of the namespace, `{ts}` for the time. */
  readonly filenamePattern: string;
  /** How many files of this pattern to keep; the oldest are removed. 0, the default, keeps all. */
  readonly keep?: number | undefined;
}

export interface StorageOptions {
  /** The data directory, with one engine per shard. If both this and `store` are omitted, the data is only in memory. */
  readonly dataDir?: string | undefined;
  /** A store that is already open, instead of `dataDir`; closing the storage leaves it open. */
  readonly store?: KvStore | undefined;
  /** Options of each shard's engine. Cannot be used with `store`. */
  readonly engine?: EngineOptions | undefined;
  /** The directory for snapshot files. */
  readonly snapshotDir?: string | undefined;
  /** Default: 0, which means no limit. */
  readonly maxNamespaces?: number | undefined;
  /** For a storage in memory, `open` also loads this file if it exists, and `close` saves it. */
  readonly managerAutosave?: ManagerAutosave | undefined;
  readonly namespaceAutosave?: readonly NamespaceAutosave[] | undefined;
}

const NAMES = [
  'dataDir',
  'store',
  'engine',
  'snapshotDir',
  'maxNamespaces',
  'managerAutosave',
  'namespaceAutosave',
];

const AUTOSAVE_NAMES = ['namespaceName', 'intervalMs', 'filenamePattern', 'keep'];

export function isInMemory({ dataDir, store }: StorageOptions): boolean {
  return dataDir === undefined && store === undefined;
}

/** Throws a `TypeError` or `RangeError` for an invalid option. */
export function checkStorageOptions(options: StorageOptions): void {
  checkKnownOptions(options, NAMES, 'options');
  const {
    dataDir,
    store,
    engine,
    snapshotDir,
    maxNamespaces = 0,
    managerAutosave,
    namespaceAutosave = [],
  } = options;
  if (dataDir !== undefined && store !== undefined)
    throw new ArgumentTypeError('the dataDir and store options cannot be used together');
  if (store !== undefined) checkStore(store);
  // An unset environment variable must not turn a durable storage into a volatile one.
  const unset = ['dataDir', 'store'].find((name) => name in options);
  if (isInMemory(options) && unset !== undefined)
    throw new ArgumentTypeError(
      `${unset} is undefined; pass a value, or omit the option to keep the data only in memory`,
    );
  if (engine !== undefined && store !== undefined) {
    throw new ArgumentTypeError('the engine and store options cannot be used together');
  }
  // The engines check their other options.
  if ('dataDir' in { ...engine })
    throw new ArgumentTypeError('dataDir is a top-level option of StorageManager; move it out of engine');
  for (const [name, path] of Object.entries({ dataDir, snapshotDir })) {
    if (path !== undefined && typeof path !== 'string')
      throw new ArgumentTypeError(`${name} must be a path, received ${typeof path}`);
  }
  checkCount(maxNamespaces, 'maxNamespaces');
  if (managerAutosave !== undefined) {
    checkKnownOptions(managerAutosave, ['intervalMs', 'filename'], 'managerAutosave');
    checkInterval(managerAutosave.intervalMs);
    checkFileName(managerAutosave.filename);
  }
  for (const each of namespaceAutosave) checkNamespaceAutosave(each);
  const isSaving = managerAutosave !== undefined || namespaceAutosave.length > 0;
  if (isSaving && snapshotDir === undefined) throw new ArgumentTypeError('autosave requires snapshotDir');
}

/** Throws a `TypeError` or `RangeError` for an invalid autosave. */
export function checkNamespaceAutosave(given: NamespaceAutosave): void {
  checkKnownOptions(given, AUTOSAVE_NAMES, 'the autosave options');
  const { namespaceName, intervalMs, filenamePattern, keep = 0 } = given;
  if (typeof namespaceName !== 'string' || typeof filenamePattern !== 'string')
    throw new ArgumentTypeError('namespaceName and filenamePattern must be strings');
  checkInterval(intervalMs);
  checkCount(keep, 'keep');
  checkFileName(fileNameOf(filenamePattern, namespaceName, 0));
}

function checkInterval(intervalMs: unknown): void {
  checkCount(intervalMs, 'intervalMs', TIMER_MS_MAX);
  if (intervalMs === 0) throw new ArgumentRangeError('intervalMs must be at least 1, received 0');
}
