/**
 * Fills a new store with what is left of a damaged one. Records are appended in the order of the log, without deciding
 * anything again: versions may have wrapped, or have started over after a deletion was forgotten.
 */
import type { VersionCounter } from '@htkv/state';
import { LogSalvage, type LogStore, type RecordWrite, type SalvagedWrite } from '@htkv/storage/internal';
import { Slices } from '@htkv/store/internal';

import type { Environment } from '../base/environment.ts';
import { nameLosses, type NamedLosses } from './name-losses.ts';

export interface SalvageOptions {
  /** Called after every slice. What it throws ends the salvage, and leaves the new store incomplete. */
  readonly onProgress?: (doneBytes: number, totalBytes: number, writes: number) => void | Promise<void>;
}

export interface SalvageReport extends NamedLosses {
  readonly writes: number;
  /** What is not as written, but has cost no acknowledged write. */
  readonly notes: readonly string[];
  /** Bytes after the last whole commit: a write that a crash cut short, or what is left of a damaged end. */
  readonly tornBytes: number;
}

/** The parts of the new engine that a salvage uses. */
export interface SalvageTarget {
  readonly store: LogStore;
  readonly counter: VersionCounter;
  readonly environment: Environment;
  readonly memoryBudget: number;
}

export interface SalvageSource {
  readonly directory: string;
  /** Opens it for reading, in spite of damage. */
  readonly open: () => LogStore;
}

const SLICE_WRITES = 1024;
const SLICE_BYTES = 1024 * 1024;

/** Rejects with `STORAGE_NOT_EMPTY`, and with what surveying the source and writing throw. O(log). */
export async function salvageStore(
  { directory, open }: SalvageSource,
  { store: target, counter, environment }: SalvageTarget,
  { onProgress }: SalvageOptions,
): Promise<SalvageReport> {
  const salvage = new LogSalvage({ fileSystem: environment.fileSystem, directory });
  const { install } = target;
  const slices = Slices.ofLongWork(environment);
  let [writes, sliceBytes] = [0, 0];
  install.begin();
  for (const step of salvage.steps()) {
    for (const write of step.writes) {
      for (const record of recordsOf(write)) install.apply([record]);
      writes += 1;
      sliceBytes += write.key.length + (write.value?.length ?? 0);
      if (writes % SLICE_WRITES !== 0 && sliceBytes < SLICE_BYTES) continue;
      sliceBytes = 0;
      install.write();
      await slices.afterStep();
      await onProgress?.(step.doneBytes, step.totalBytes, writes);
    }
  }
  install.finish(salvage.position);
  counter.observe(target.progress.highestVersion);
  const { notes, tornBytes, ledger } = salvage;
  return { writes, notes, tornBytes, ...nameLosses(ledger.losses, target, open) };
}

function recordsOf({
  key,
  value,
  version,
  timestamp,
  expiresAt,
  system,
  copy,
}: SalvagedWrite): RecordWrite[] {
  if (value === undefined) return [{ type: 'delete', key, version, timestamp, system }];
  const set = { type: 'set', key, value, version, timestamp, expiresAt, system } as const;
  return copy === 'outside' ? [set, { ...set, move: 'outside' }] : [set];
}
