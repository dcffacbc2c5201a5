/** Separates a restored store from its original: it records its parent, and skips the sequences and versions that others have used. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SingleNodeEngine } from '@htkv/engine';
import { ShippingPort, skipAhead } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';
import {
  countersAfter,
  REPLICA_KEYS,
  RESTORED_REPLICA_FILE,
  type Counters,
  type RestoredReplica,
} from '@htkv/store/internal';

import { isLoss } from '../base/failure.ts';
import type { Branch } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { beginOf, parseLine } from '../format/names.ts';
import type { Parent, ShippingProgress } from '../format/progress.ts';
import type { Timelines } from '../timelines/classify.ts';

/** The counters of a timeline at its last change. */
export interface Used extends Counters {
  readonly time: number;
}

export interface Origin {
  readonly parent: Parent;
  /** The store lacks the commits of the parent's state that are later. */
  readonly until: number | undefined;
  readonly encryptedAt: string | undefined;
  readonly used: readonly Used[];
}

/** Reads the ends of the timelines related to `restored`, except those that an earlier restore has already skipped past. */
export async function readUsed(bucket: Bucket, catalog: Timelines, restored: Branch): Promise<Used[]> {
  const related = catalog.branches.filter(
    ({ line }) => parseLine(line).family === parseLine(restored.line).family,
  );
  const lines = new Set(related.map(({ line }) => line));
  const fork = catalog.links.findLast(({ line, base }) => base !== undefined && lines.has(line));
  const wanted = new Set([restored.line, ...catalog.conflicts]);
  const used: Used[] = [];
  for (const { line, tip } of related) {
    const isSkipped =
      fork !== undefined && beginOf(line) <= beginOf(fork.other) && tip.time <= fork.state.time;
    if (isSkipped && !wanted.has(line)) continue;
    const ends = catalog.objects.filter(
      (object) => object.line === line && object.to.index <= tip.index && object.kind !== 'part',
    );
    for (const object of ends.sort((one, other) => other.to.index - one.to.index)) {
      try {
        used.push({ ...(await bucket.lastPiece(object)).header, time: object.to.time });
      } catch (error) {
        // The object before a damaged one has nearly the same counters.
        if (isLoss(error)) continue;
        if (errorCode(error) !== 'TIERING_ARCHIVED') throw error;
      }
      break;
    }
  }
  return used;
}

export async function beginOwnHistory(
  engine: SingleNodeEngine,
  { parent, until, encryptedAt, used }: Origin,
  now: number,
): Promise<void> {
  const port = new ShippingPort(engine);
  const own = { sequence: engine.latestSequence(), version: engine.latestVersion() };
  const { sequence, version } = countersAfter(
    [own, ...used],
    Math.max(0, ...used.map(({ time }) => time)),
    now,
  );
  const note: ShippingProgress = {
    family: parseLine(parent.line).family,
    parent: { ...parent, base: { sequence, until } },
    encryptedAt,
  };
  const markedAt = engine.system(REPLICA_KEYS.system).getEntry(REPLICA_KEYS.mark)?.timestamp;
  if (markedAt !== undefined) {
    const text = JSON.stringify({ sequence, version, note: { ...note, markedAt } } satisfies RestoredReplica);
    return writeFile(join(port.dataDir, RESTORED_REPLICA_FILE), text, { mode: 0o600, flush: true });
  }
  port.save(sequence, note);
  await skipAhead(engine, sequence, version);
}

/** For a store that was just filled from a complete backup file: if all its writes had been shipped, records that state as its parent. */
export function adoptShippedState(engine: SingleNodeEngine): void {
  const port = new ShippingPort(engine);
  const [record, sequence] = [port.record(), engine.latestSequence()];
  if (record?.heldAfter !== sequence) return;
  const { family, line, state, settledVersion, encryptedAt } = record.note as ShippingProgress;
  if (line === undefined || state === undefined || settledVersion !== engine.latestVersion()) return;
  // The record itself takes the next sequence.
  const parent = { line, state, isFromFile: true, base: { sequence: sequence + 1, until: undefined } };
  port.save(sequence, { family, parent, encryptedAt } satisfies ShippingProgress);
}
