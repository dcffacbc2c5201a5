/** A store's shipping progress, and the record that makes it durable. A replica keeps it only in memory. */
import { statSync } from 'node:fs';
import type { SingleNodeEngine } from '@htkv/engine';
import type { ShippingPort } from '@htkv/engine/internal';
import { BACKUP_KEYS } from '@htkv/store/internal';

import { newToken, type State } from '../format/names.ts';
import type { Parent, Retention, ShippingProgress } from '../format/progress.ts';
import { progressAt } from './reconcile.ts';
import { retentionAfter } from './retention.ts';

export class ProgressRecord {
  progress: ShippingProgress;
  /** Every write up to this sequence is in the bucket, or is the record itself. */
  position = 0;
  /** Whether the stored record still names an upload that has ended. */
  isStale = false;
  /** Whether a backup of this store, or of one that it descends from, has run before. */
  readonly hasRun: boolean;
  readonly directory: string | undefined;
  readonly retention: Retention;
  readonly #engine: SingleNodeEngine;
  readonly #port: ShippingPort;
  /** The sequences of the last writes of the record. */
  #ownWrites: number[] = [];

  constructor(engine: SingleNodeEngine, port: ShippingPort, keepMs: number) {
    this.#engine = engine;
    this.#port = port;
    const record = port.record();
    const stored = record?.note as ShippingProgress | undefined;
    this.hasRun = stored !== undefined;
    // A store that was never written has nothing to ship, wherever its sequences begin.
    if (engine.latestVersion() === 0) this.position = port.lastSequence;
    if (record === undefined || stored === undefined) this.progress = { family: newToken() };
    else if (record.isOwn && !port.isReplica) this.progress = stored;
    else
      this.progress = {
        family: stored.family,
        encryptedAt: stored.encryptedAt,
        parent: parentIn(record, engine),
      };
    const directory = statSync(port.dataDir, { bigint: true, throwIfNoEntry: false });
    this.directory = directory?.ino.toString();
    // JSON has no infinity.
    const own = {
      mount: directory && `${port.boot}/${directory.dev}`,
      keepMs: Math.min(keepMs, Number.MAX_SAFE_INTEGER),
    };
    this.retention = retentionAfter(this.progress.retention, own, port.now());
    if (record === undefined || this.progress.line === undefined) return;
    this.position = record.heldAfter;
    this.#ownWrites = [record.sequence];
  }

  /** Whether the store has no write that is not in the bucket; also once the engine is closed. */
  get hasShipped(): boolean {
    return (
      this.#port.lastSequence <= this.position + this.#ownWrites.filter((each) => each > this.position).length
    );
  }

  hasShippedUpTo(sequence: number): boolean {
    this.skipOwnWrites();
    return this.position >= sequence;
  }

  /** The engine does not hold a record that directly follows the position, so that an idle store holds no history. */
  skipOwnWrites(): void {
    while (this.#ownWrites.includes(this.position + 1)) this.position += 1;
  }

  /** `state` is in the bucket. The next {@link save} makes that durable. */
  advance(state: State, sequence: number): void {
    this.progress = progressAt(this.progress, state);
    this.position = sequence;
    this.isStale = true;
  }

  /** Stores the progress, and holds only the history that is not shipped. */
  release(): Promise<void> {
    this.skipOwnWrites();
    return this.save(this.position, this.progress.pending);
  }

  /** Stores the progress, and holds the history after `heldAfter`. */
  async save(heldAfter: number, pending: ShippingProgress['pending']): Promise<void> {
    const isSettled = pending === undefined && !this.#engine.stats().hasValuesOutside;
    const settledVersion = isSettled ? this.#engine.latestVersion() : undefined;
    this.progress = { ...this.progress, pending, settledVersion, retention: this.retention };
    if (this.#port.isReplica) this.#port.hold(heldAfter);
    else {
      const sequence = this.#port.save(heldAfter, this.progress);
      this.#ownWrites = [...this.#ownWrites.slice(-7), sequence];
      await this.#engine.durable(sequence);
    }
    this.isStale = false;
  }
}

/** Whether the store has begun a timeline itself, unlike a new or restored one. */
export function hasOwnTimeline(port: ShippingPort): boolean {
  const record = port.record();
  return record?.isOwn === true && (record.note as ShippingProgress | undefined)?.line !== undefined;
}

/** The parent of a store that cannot continue its record: it has founded or left a cluster, or was filled from a snapshot. */
function parentIn(
  { note, isOwn, sequence, heldAfter }: NonNullable<ReturnType<ShippingPort['record']>>,
  engine: SingleNodeEngine,
): Parent | undefined {
  const { line, state, pending, parent, markedAt } = note as ShippingProgress;
  if (line !== undefined)
    return isOwn && state !== undefined && pending === undefined
      ? { line, state, base: { sequence: heldAfter, until: undefined } }
      : undefined;
  if (isOwn || parent?.base === undefined) return parent;
  // The record is the first write after a restored replica has left its cluster. A copy of it has a lower sequence, or is not in the history.
  const isFirstWrite =
    sequence > parent.base.sequence &&
    engine.system(BACKUP_KEYS.system).getEntry(BACKUP_KEYS.record)?.timestamp === markedAt;
  return { ...parent, base: isFirstWrite ? { ...parent.base, sequence: sequence - 1 } : undefined };
}
