/**
 * Completes the batches that some shards have and others have not: after a crash, after the death of a
 * thread, and after a shard has failed to write its part. Requires that nothing else writes to the shards.
 */
import type { Awaitable, SingleInput } from '@htkv/engine';
import type { DeleteCommand, SetCommand, SingleCommand } from '@htkv/state';
import { firstForm } from '@htkv/state/internal';
import { catchDamage, isUnreadableKey, wait, type Steps } from '@htkv/store/internal';

import {
  decodeBatchRecord,
  decodePart,
  encodeBatchRecord,
  NO_PART,
  type BatchRecord,
} from '../records/batch-record.ts';
import { BATCHES, setRecord } from '../records/records.ts';
import { storedIn } from '../shard/stored-entry.ts';
import type { Shard } from '../shard/shard.ts';

/**
 * The system key that holds the run and turn up to which a shard has every batch; without a turn, the whole
 * run.
 */
const COMPLETE_RUN = 'complete run';

export type BatchTurn = Pick<BatchRecord, 'run' | 'turn'>;

export function completeRecord({ run, turn }: BatchTurn): SingleInput {
  return setRecord(
    COMPLETE_RUN,
    new TextEncoder().encode(Number.isFinite(turn) ? `${run} ${turn}` : `${run}`),
  );
}

const text = new TextDecoder();

interface Found {
  readonly shard: Shard;
  readonly complete: BatchTurn;
  readonly batches: Map<string, BatchRecord>;
  /** The names of the batch records that cannot be read. */
  readonly damaged: ReadonlySet<string>;
}

/** A part of a batch that its shard does not have. */
export interface MissingPart {
  readonly shard: Shard;
  readonly batch: BatchRecord;
  readonly slot: string;
  readonly commands: readonly SingleCommand[];
}

export interface Completion {
  /** The names of all batch records. */
  readonly slots: ReadonlySet<string>;
  /** The last run that has any. */
  readonly run: number;
  /** The parts that could not be written, in the order of their batches. */
  readonly missing: readonly MissingPart[];
  /** Why not. */
  readonly failure: unknown;
}

/** Writes as many of the missing parts as it can. */
export function* completeBatches(shards: readonly Shard[]): Steps<Completion> {
  const found: Found[] = [];
  for (const shard of shards) found.push(yield* recordsOf(shard));
  const lost: DeleteCommand[] = [];
  const missing: MissingPart[] = [];
  let failure: unknown;
  const inOrder = found
    .flatMap(({ shard, batches }) => Array.from(batches, ([slot, batch]) => ({ holder: shard, slot, batch })))
    .toSorted(({ batch: left }, { batch: right }) => left.run - right.run || left.turn - right.turn);
  for (const { holder, slot, batch } of inOrder) {
    for (const [index, bytes] of batch.parts) {
      const other = found[index];
      if (bytes.length === 0 || other === undefined || has(other, slot, batch)) continue;
      const { shard } = other;
      const part = { shard, batch, slot, commands: yield* forUndamaged(shard, decodePart(bytes)) };
      other.batches.set(slot, batch);
      try {
        if (missing.some((earlier) => earlier.shard === shard)) throw failure;
        // A part that is written again remembers no others, so it must not outlast the record that it comes from.
        holder.settle();
        lost.push(...(yield* writePart(part)));
      } catch (error) {
        failure ??= error;
        missing.push(part);
      }
    }
  }
  if (lost.length > 0) yield* writeAgain(shards, lost);
  const runs = [...inOrder.map(({ batch }) => batch.run), ...found.map(({ complete }) => complete.run)];
  const slots = new Set(found.flatMap(({ batches, damaged }) => [...batches.keys(), ...damaged]));
  return { slots, run: runs.reduce((last, run) => Math.max(last, run), 0), missing, failure };
}

/** Returns the result of {@link lostBy}. */
function* writePart({ shard, batch, slot, commands }: MissingPart): Steps<DeleteCommand[]> {
  const record = { ...batch, parts: new Map(Array.from(batch.parts.keys(), (each) => [each, NO_PART])) };
  const records = [setRecord(slot, encodeBatchRecord(record, shard.index))];
  const lost = batch.isMove ? yield* lostBy(shard, commands) : [];
  const all = [...commands.map(unconditional), ...(yield* withVersion(shard, commands, batch.targetVersion))];
  const options = { atomic: 'perItem', records, freesRoom: true } as const;
  // An attempt that fails would cost the shard its reserve for deletes.
  shard.requireSpace(all, options, 0);
  yield* wait(shard.apply(all, { ...options, isOwed: true }));
  return lost;
}

function* recordsOf(shard: Shard): Steps<Found> {
  const [batches, damaged] = [new Map<string, BatchRecord>(), new Set<string>()];
  const read = (name: string, slot: string): Awaitable<Uint8Array | undefined> =>
    catchDamage(
      () => shard.records.get(name),
      () => void damaged.add(slot),
    );
  for (const key of yield* wait(shard.records.keys({ prefix: BATCHES }).toArray())) {
    const name = text.decode(key);
    const bytes = yield* wait(read(name, name));
    if (bytes !== undefined) batches.set(name, decodeBatchRecord(bytes));
  }
  // Forgetting any slot writes this record again, so its damage is listed under a name that no batch has.
  const complete = decodeComplete(yield* wait(read(COMPLETE_RUN, BATCHES)));
  return { shard, complete, batches, damaged };
}

/** A damaged key takes no version, and may have been written after the batch. So it stays damaged. */
function* forUndamaged(shard: Shard, commands: readonly SingleCommand[]): Steps<SingleCommand[]> {
  const kept: SingleCommand[] = [];
  for (const command of commands) {
    try {
      yield* wait(storedIn(shard, command));
      kept.push(command);
    } catch (error) {
      if (!isUnreadableKey(error)) throw error;
    }
  }
  return kept;
}

/**
 * The sets of a move again, with `version`, for keys that are still absent after the original sets. The move
 * may have met no tombstone only because compaction had just dropped it, and the crash has brought it back.
 */
function* withVersion(
  target: Shard,
  commands: readonly SingleCommand[],
  version: number,
): Steps<SetCommand[]> {
  const renewed: SetCommand[] = [];
  for (const command of commands) {
    if (version === 0 || command.type !== 'set' || (yield* wait(storedIn(target, command))) !== undefined)
      continue;
    renewed.push(
      command.move === undefined
        ? { ...command, version, ifAbsent: true }
        : { ...command, ifVersion: version },
    );
  }
  return renewed;
}

/**
 * The keys among `commands` that moved to another shard in a version that `source` does not have: a crash has undone that write. No
 * watch has returned it, and moves are not returned either. Only the records of releases up to 0.9.0, which moved keys
 * before they were on disk, name that version.
 */
function* lostBy(source: Shard, commands: readonly SingleCommand[]): Steps<DeleteCommand[]> {
  const lost: DeleteCommand[] = [];
  for (const command of commands) {
    if (command.type !== 'delete' || command.ifVersion === undefined) continue;
    if ((yield* wait(storedIn(source, command)))?.version !== command.ifVersion) lost.push(command);
  }
  return lost;
}

/**
 * Rewrites the keys that {@link lostBy} found in the shards that now hold them, unless they have changed
 * since.
 */
function* writeAgain(shards: readonly Shard[], lost: readonly DeleteCommand[]): Steps<void> {
  for (const { key, system, ifVersion } of lost) {
    for (const shard of shards) {
      const entry = yield* wait(storedIn(shard, { key, system }));
      // A value is offloaded only once its write is durable, so watches have reported it.
      if (entry === undefined || entry.version !== ifVersion || entry.outside === true) continue;
      yield* wait(shard.apply([{ type: 'set', key, system, ...entry, version: undefined }]));
    }
  }
}

/** Drops the condition of a delete, which only records the version that was moved. */
function unconditional(command: SingleCommand): SingleCommand {
  return command.type === 'set' ? command : { ...command, ifVersion: undefined };
}

function decodeComplete(bytes: Uint8Array | undefined): BatchTurn {
  const [run = 0, turn = Number.POSITIVE_INFINITY] = text
    .decode(bytes && firstForm(bytes, 'the last complete batch'))
    .split(' ')
    .map(Number);
  return { run, turn };
}

/** A damaged record counts as that of the batch: applying an old batch again could bring back keys that were deleted since. */
function has({ complete, batches, damaged }: Found, name: string, { run, turn }: BatchRecord): boolean {
  if (damaged.has(name)) return true;
  return [complete, batches.get(name)].some(
    (own) => own !== undefined && (own.run > run || (own.run === run && own.turn >= turn)),
  );
}
