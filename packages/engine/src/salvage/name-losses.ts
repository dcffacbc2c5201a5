/**
 * Says what each loss of a salvage means for keys. The log names those whose bytes can be read. For a stretch without any, the
 * checkpoint of the damaged store knows which keys had their newest record there, and its ordered index knows their names.
 */
import { CodedError } from '@htkv/state';
import { splitSystemKey } from '@htkv/state/internal';
import { isDamage, nameOf, type LogLoss, type LogStore, type SpacedKey } from '@htkv/storage/internal';

import { keysInOrder } from '../portable-snapshot/stored-records.ts';

export interface AffectedKey {
  readonly key: Uint8Array;
  /** Set for a key of `engine.system(system)`. */
  readonly system?: string;
  /**
   * `lost`: it is absent now. `reverted`: it has an older value. `split`: its write was saved, but another one of the same
   * commit was not, or may not have been.
   */
  readonly fate: 'lost' | 'reverted' | 'split';
}

export interface SalvageLoss {
  readonly error: CodedError;
  readonly keys: readonly AffectedKey[];
  /** At most this many records could not be read with their keys; `Infinity` if nothing bounds that. */
  readonly unnamedRecords: number;
}

export interface NamedLosses {
  readonly losses: readonly SalvageLoss[];
  /** At most this many keys have lost their last write, and are not named. */
  readonly unnamed: number;
  /** Set if keys that are not named may have older values: those without a higher version. */
  readonly uncertainUpToVersion?: number;
}

type Doubt = Omit<NamedLosses, 'losses'>;

/** `target` has all that was saved. O(keys) if a stretch is lost. */
export function nameLosses(
  logLosses: readonly LogLoss[],
  target: LogStore,
  openSource: () => LogStore,
): NamedLosses {
  const named = new Set<string>();
  const keysOf = new Map(logLosses.map((loss): [LogLoss, AffectedKey[]] => [loss, []]));
  const add = (loss: LogLoss, { key, system }: SpacedKey, isSplit = false): void => {
    if (named.has(nameOf(key, system))) return;
    named.add(nameOf(key, system));
    const fate = isSplit
      ? 'split'
      : spaceOf(target, system).head(key)?.deleted === false
        ? 'reverted'
        : 'lost';
    keysOf.get(loss)!.push({ ...publicKey({ key, system }), fate });
  };
  for (const loss of logLosses) if (loss.lost !== undefined) add(loss, loss.lost);
  const stretches = logLosses.filter(({ unnamedRecords }) => unnamedRecords > 0);
  const doubt = stretches.length === 0 ? { unnamed: 0 } : askIndexes(stretches, target, openSource, add);
  for (const loss of logLosses) {
    if (loss.lost !== undefined || loss.unnamedRecords > 0)
      for (const key of loss.split.flat()) add(loss, key, true);
  }
  const losses = [...keysOf].map(([{ error, unnamedRecords }, keys]) => ({ error, keys, unnamedRecords }));
  return { losses, ...doubt };
}

/** A stored key as a program sees it. */
export function publicKey({ key, system }: SpacedKey): Omit<AffectedKey, 'fate'> {
  if (system === undefined) return { key };
  const split = splitSystemKey(key);
  return { key: split.key, system: split.name };
}

/** Reports each key that the source cannot read, and returns what is left in doubt. */
function askIndexes(
  stretches: readonly LogLoss[],
  target: LogStore,
  openSource: () => LogStore,
  found: (stretch: LogLoss, key: SpacedKey) => void,
): Doubt {
  const unnamed = stretches.reduce((sum, { unnamedRecords }) => sum + unnamedRecords, 0);
  const total = { unnamed, uncertainUpToVersion: Number.MAX_SAFE_INTEGER };
  let source: LogStore | undefined;
  try {
    source = openSource();
    let listed = 0;
    for (const system of [undefined, true] as const) {
      const [from, to] = [spaceOf(source, system), spaceOf(target, system)];
      const compare = (key: Uint8Array): void => {
        try {
          // The checkpoint has no cell for a key whose tombstone compaction had dropped.
          if (from.head(key) === undefined && to.head(key)?.deleted === false)
            found(stretches[0]!, { key, system });
        } catch (error) {
          if (!isDamage(error)) throw error;
          found(stretchAt(stretches, error), { key, system });
        }
      };
      for (const key of keysInOrder(to)) compare(key);
      for (const key of keysInOrder(from)) {
        listed += 1;
        if (to.head(key) === undefined) compare(key);
      }
    }
    const { uncertainUpToVersion, tornBytes } = source.report;
    // Opening takes damage after the last proof for a torn write.
    if (tornBytes > 0 || unnamed === Infinity) return total;
    if (uncertainUpToVersion !== undefined) return { unnamed, uncertainUpToVersion };
    return { unnamed: Math.abs(source.stats().indexedKeys - listed) };
  } catch (error) {
    if (!(error instanceof CodedError)) throw error;
    return total;
  } finally {
    source?.close();
  }
}

function stretchAt(
  stretches: readonly LogLoss[],
  { details: { path, offset = Infinity } }: CodedError,
): LogLoss {
  const isBefore = ({ error: { details } }: LogLoss): boolean =>
    details['path'] === path && Number(details['offset']) <= Number(offset);
  return stretches.findLast(isBefore) ?? stretches[0]!;
}

function spaceOf(
  store: LogStore,
  system: true | undefined,
): Pick<LogStore, 'head' | 'allKeys' | 'collectKeys'> {
  return system === true ? store.system : store;
}
