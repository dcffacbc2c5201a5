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
import type { AccessRecords } from './access-records.ts';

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
  /** Become the first writes of the store. */
  readonly access: AccessRecords | undefined;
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
  { parent, until, encryptedAt, used, access }: Origin,
  now: number,
): Promise<void> {
  const port = new ShippingPort(engine);
  const own = { sequence: engine.latestSequence(), version: engine.latestVersion() };
  const { sequence, version } = countersAfter(
    [own, ...used],
    Math.max(0, ...used.map(({ time }) => time)),
    now,
  );
  const markedAt = markTimeOf(engine);
  // The first write of a replica's new history is made when it leaves its cluster, so only a snapshot can ship earlier ones.
  const base = markedAt !== undefined && access !== undefined ? undefined : { sequence, until };
  const note: ShippingProgress = {
    family: parseLine(parent.line).family,
    parent: { ...parent, base },
    encryptedAt,
  };
  if (markedAt === undefined) {
    port.save(sequence, note);
    await skipAhead(engine, sequence, version);
  } else {
    const text = JSON.stringify({ sequence, version, note: { ...note, markedAt } } satisfies RestoredReplica);
    await writeFile(join(port.dataDir, RESTORED_REPLICA_FILE), text, { mode: 0o600, flush: true });
  }
  access?.applyTo(engine, version, port.now());
}

/**
 * For a store that was just filled from a backup file of the time `takenAt`: skips what its original may have used since. If the
 * file `isComplete`, and all its writes had been shipped, records that state as its parent.
 */
export async function beginHistoryOfFile(
  engine: SingleNodeEngine,
  takenAt: number,
  isComplete: boolean,
): Promise<void> {
  // A replica skips when it leaves its cluster.
  if (markTimeOf(engine) !== undefined) return;
  const port = new ShippingPort(engine);
  const own = { sequence: engine.latestSequence(), version: engine.latestVersion() };
  const { sequence, version } = countersAfter([own], takenAt, port.environment.systemTime());
  const record = isComplete ? port.record() : undefined;
  if (record?.heldAfter === own.sequence) {
    const { family, line, state, settledVersion, encryptedAt } = record.note as ShippingProgress;
    if (line !== undefined && state !== undefined && settledVersion === own.version) {
      const parent = { line, state, isFromFile: true, base: { sequence, until: undefined } };
      port.save(sequence, { family, parent, encryptedAt } satisfies ShippingProgress);
    }
  }
  await skipAhead(engine, sequence, version);
}

/** Undefined unless the store is a replica of a cluster. */
function markTimeOf(engine: SingleNodeEngine): number | undefined {
  return engine.system(REPLICA_KEYS.system).getEntry(REPLICA_KEYS.mark)?.timestamp;
}
