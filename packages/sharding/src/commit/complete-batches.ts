/**
 * Completes the batches that some shards have and others have not: after a crash, after the death of a
 * thread, and after a full device rolled a part back. Requires that nothing else writes to the shards.
 */
import type { Awaitable, SingleInput } from '@htkv/engine';
import { firstForm, type DeleteCommand, type SetCommand, type SingleCommand } from '@htkv/state';
import { catchDamage, isUnreadableKey, wait, type Steps } from '@htkv/store/internal';

import type { LayoutBoard } from '../placement/layout-board.ts';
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

/** Returns the names of all batch records, and the last run that has any. */
export function* completeBatches(shards: readonly Shard[]): Steps<{ slots: Set<string>; run: number }> {
  const found: Found[] = [];
  for (const shard of shards) found.push(yield* recordsOf(shard));
  const lost: DeleteCommand[] = [];
  const inOrder = found
    .flatMap(({ batches }) => [...batches])
    .toSorted(([, left], [, right]) => left.run - right.run || left.turn - right.turn);
  for (const [name, batch] of inOrder) {
    for (const [index, part] of batch.parts) {
      const other = found[index];
      if (part.length === 0 || other === undefined || has(other, name, batch)) continue;
      const record = { ...batch, parts: new Map(Array.from(batch.parts.keys(), (each) => [each, NO_PART])) };
      const records = [setRecord(name, encodeBatchRecord(record, index))];
      const commands = yield* forUndamaged(other.shard, decodePart(part));
      if (batch.isMove) lost.push(...(yield* lostBy(other.shard, commands)));
      const renewed = yield* withVersion(other.shard, commands, batch.targetVersion);
      yield* wait(
        other.shard.apply([...commands.map(unconditional), ...renewed], { atomic: 'perItem', records }),
      );
      other.batches.set(name, record);
    }
  }
  if (lost.length > 0) yield* writeAgain(shards, lost);
  const all = found.flatMap(({ batches }) => [...batches]);
  const runs = [...all.map(([, { run }]) => run), ...found.map(({ complete }) => complete.run)];
  const slots = new Set(found.flatMap(({ batches, damaged }) => [...batches.keys(), ...damaged]));
  return { slots, run: Math.max(0, ...runs) };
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
 * watch has returned it, and moves are not returned either.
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

/**
 * Completes the batches if one of the shards has a batch that was begun and not ended. Requires that nothing
 * else writes to the shards.
 */
export function* completeIfNeeded(board: LayoutBoard, shards: readonly Shard[]): Steps<void> {
  if (!shards.some((shard) => board.isUnfinished(shard))) return;
  // A part that is written again remembers no others, so it must not outlast the record that it comes from.
  for (const shard of shards) settle(shard);
  const rollbacks = shards.map((shard) => shard.rollbacks);
  yield* completeBatches(shards);
  // Afterwards the slots of these batches are used again.
  for (const shard of shards) shard.pending().flushSync();
  for (const [at, { index }] of shards.entries()) board.markComplete(index, rollbacks[at]!);
}

/** Afterwards each write of the shard is on disk, or rolled back. */
function settle(shard: Shard): void {
  const { rollbacks } = shard;
  try {
    shard.pending().flushSync();
  } catch (error) {
    if (shard.rollbacks === rollbacks) throw error;
  }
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
