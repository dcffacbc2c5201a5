/** The half of opening that only reads: builds the index from the checkpoint and the log, and finds what has to be repaired. */
import type { CodedError } from '@htkv/base';

import type { LogDamage } from '../damage/segment-remains.ts';
import type { Manifest } from '../format/manifest.ts';
import { ExpiryTimes } from '../index/expiry/expiry-times.ts';
import { NO_KEYS } from '../index/expiry/key-counts.ts';
import { findOrphans } from '../recovery/orphans.ts';
import { NOTHING_FOUND, recoverIndex, type RecoveredIndex } from '../recovery/recover-index.ts';
import type { RecoveryReport } from '../recovery/recovery-report.ts';
import { toleranceReport } from '../recovery/tolerated-damage.ts';
import { damageOf } from '../segment/checked-file.ts';
import type { DirectoryScan } from '../segment/directory-scan.ts';
import type { ManifestScan } from '../segment/manifest-files.ts';
import type { StoreContext } from './store-context.ts';
import type { StoreOptions } from './store-options.ts';

export interface Attempt extends StoreOptions {
  /** The damage over which an earlier attempt has failed, and which this one tolerates. */
  readonly refusal?: CodedError;
}

export interface ChosenManifest extends Pick<ManifestScan, 'manifest' | 'damaged'> {
  /** The damage in spite of which the manifest was recovered. */
  readonly tolerated?: LogDamage | undefined;
  /** The ids of its segments that may be merged; see `recovery/short-tail.ts`. */
  readonly mergeable?: readonly number[];
}

export interface Recovery {
  /** Undefined for a new store. */
  readonly manifest: Manifest | undefined;
  readonly report: RecoveryReport;
  /** The groups at the end of the log that are not known to be durable. */
  readonly unproven: RecoveredIndex['recovered']['unproven'];
  /** The ids of the segments whose groups are all among those. */
  readonly merged: readonly number[];
  /** Files that nothing refers to. */
  readonly orphans: readonly string[];
}

/** Fills the index of `context`, and changes no file. `startedAt` is the monotonic time at which opening began. */
export function recoverStore(
  context: StoreContext,
  options: Attempt,
  scan: DirectoryScan,
  { manifest, damaged, tolerated, mergeable = [] }: ChosenManifest,
  startedAt: number,
): Recovery {
  const { fileSystem, directory } = context;
  const { readOnly, refusal } = options;
  const isTolerant = refusal !== undefined;
  const found =
    manifest === undefined
      ? NOTHING_FOUND
      : recoverIndex({
          context,
          scan,
          manifest,
          mergeable,
          isTolerant,
          isOrdered: options.orderedBytesMax !== 0,
        });
  if (manifest === undefined) context.index.restore(NO_KEYS, new ExpiryTimes());
  context.index.ordered.noteRecovered();
  const { recovered, checkpointId } = found;
  const milliseconds = options.monotonicTime() - startedAt;
  const damage = refusal && toleranceReport(recovered.tolerated!, tolerated, damageOf(refusal, directory));
  // In a damaged store, a file may only seem unreferenced.
  const orphans = isTolerant
    ? []
    : findOrphans({ fileSystem, directory, scan, manifest, recovered, checkpointId, damaged });
  const report = { ...reportOf(found, manifest, milliseconds, readOnly ? undefined : orphans), ...damage };
  return { manifest, report, unproven: recovered.unproven, merged: recovered.merged, orphans };
}

/**
 * The report of opening. `orphans` is undefined for a read-only store, in which nothing is removed or
 * rewritten.
 */
function reportOf(
  found: RecoveredIndex,
  manifest: Manifest | undefined,
  milliseconds: number,
  orphans: readonly string[] | undefined,
): RecoveryReport {
  const { bytes, groups, records, tornBytes, unproven } = found.recovered;
  const { checkpointId, checkpointKeys, checkpointBytes, checkpointRefusal, orderRefusal } = found;
  return {
    clean: manifest?.clean ?? true,
    segments: manifest?.segments.length ?? 0,
    bytes,
    groups,
    records,
    milliseconds,
    checkpointId,
    checkpointKeys,
    checkpointBytes,
    checkpointRefusal,
    orderRefusal,
    tornBytes,
    rewrittenGroups: orphans === undefined ? 0 : unproven.length,
    orphans: orphans?.length ?? 0,
  };
}
