/** Opens a store in PostgreSQL. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions } from '@htkv/store';
import { checkInteger, checkNumber, isForCopy, kindOf, TIMER_MS_MAX } from '@htkv/store/internal';

import { addressOf } from '../connection/address.ts';
import { loadLibrary } from '../connection/library.ts';
import { FORMAT_STEPS } from '../schema/schema-sql.ts';
import { requireFinished } from './copy-marks.ts';
import { Handle } from './handle.ts';
import { KeySpace } from './key-space.ts';
import type { PostgresStore } from './postgres-store.ts';
import { prepareSchema } from './prepare-schema.ts';

export interface PostgresOptions {
  /** The timeout of a call, including retries. Default: 30,000. */
  readonly timeoutMs?: number | undefined;
  /** The size of the pool. While there are watches, one more connection listens for commits. Default: 4. */
  readonly connectionsMax?: number | undefined;
  /**
   * How long changes are kept for watches to resume. The last five minutes are always kept. The store remembers the setting for all
   * processes. Default: unchanged, and one hour in a new store.
   */
  readonly historyMs?: number | undefined;
  /** Default: true. */
  readonly createIfMissing?: boolean | undefined;
  /** Refuses writes with `STORAGE_READ_ONLY`, and never creates or upgrades the store. Default: false. */
  readonly readOnly?: boolean | undefined;
  /** The package `pg`, so that a bundler includes it. Default: it is imported at the first use. */
  readonly pg?: { readonly Client: unknown } | undefined;
}

const OPTIONS = ['timeoutMs', 'connectionsMax', 'historyMs', 'createIfMissing', 'readOnly', 'pg'];

/**
 * Opens the store in a schema of a PostgreSQL database, and creates it at the first use. `url` is one that the package `pg` takes.
 * Its parameter `schema` (default: `htkv`) selects one of several stores in a database.
 */
export async function openPostgres(url: string | URL, options: PostgresOptions = {}): Promise<PostgresStore> {
  const store = await openInFormat(FORMAT_STEPS, url, options);
  if (!isForCopy(options)) await requireFinished(store);
  return store;
}

export async function openInFormat(
  steps: readonly string[],
  url: string | URL,
  options: PostgresOptions,
): Promise<PostgresStore> {
  checkKnownOptions(options, OPTIONS, 'the options of a PostgreSQL store');
  const {
    timeoutMs = 30_000,
    connectionsMax = 4,
    historyMs,
    createIfMissing = true,
    readOnly = false,
  } = options;
  checkNumber('timeoutMs', timeoutMs, 1, Infinity);
  checkInteger('connectionsMax', connectionsMax, 1, 1000);
  if (historyMs !== undefined) checkInteger('historyMs', historyMs, 0, Number.MAX_SAFE_INTEGER);
  for (const [name, value] of Object.entries({ createIfMissing, readOnly }))
    if (typeof value !== 'boolean')
      throw new ArgumentTypeError(`${name} must be a boolean, received ${kindOf(value)}`);
  if (readOnly && historyMs !== undefined)
    throw new ArgumentRangeError(
      'the option historyMs cannot be used with readOnly, because it changes the store',
    );
  const address = addressOf(url);
  const settings = { timeoutMs: Math.min(timeoutMs, TIMER_MS_MAX), connectionsMax, readOnly };
  const handle = new Handle(await loadLibrary(options.pg), address, settings);
  try {
    await handle.identify(
      await prepareSchema(handle.session, steps, { createIfMissing, readOnly, historyMs }),
    );
    return new KeySpace(handle);
  } catch (error) {
    await handle.close(false);
    throw error;
  }
}
