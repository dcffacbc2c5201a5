/**
 * Writes the parts of one batch to their shards, so that a crash leaves all of them or none. Requires that nothing else
 * writes to these shards.
 */
import type { Commit, Durability } from '@htkv/engine';
import { keyText, type SingleCommand } from '@htkv/state';
import { wait, type Steps } from '@htkv/store/internal';

import type { LayoutBoard } from '../placement/layout-board.ts';
import type { Layout } from '../placement/layout.ts';
import { encodeBatchRecord, encodePart, NO_PART, type BatchRecord } from '../records/batch-record.ts';
import { setRecord } from '../records/records.ts';
import type { ApplyOptions, Shard } from '../shard/shard.ts';
import { failureOf, type ShardWrites } from './batch-outcome.ts';
import type { BatchSlots } from './batch-slots.ts';

export interface Part {
  readonly shard: Shard;
  /** Commands that change something. */
  readonly commands: readonly SingleCommand[];
  /**
   * The commands that the other shards keep in their batch records; by default the last write of each key,
   * without conditions.
   */
  readonly remembered?: readonly SingleCommand[] | undefined;
}

export interface PartWriting {
  readonly board: LayoutBoard;
  readonly slots: BatchSlots;
  /** The layout that assigned the keys of the batch to shards. */
  readonly layout: Layout;
}

export interface AppliedPart extends ShardWrites {
  /** Without the record of the batch. */
  readonly commit: Commit;
}

/** If a part fails, nothing is written, or it throws `SHARDING_BATCH_UNFINISHED`. */
export function* applyParts(writing: PartWriting, parts: readonly Part[]): Steps<readonly AppliedPart[]> {
  return parts.length === 1 ? [yield* applyPart(parts[0]!)] : yield* applyAll(writing, parts, false);
}

function* applyPart({ shard, commands }: Part, options?: ApplyOptions): Steps<AppliedPart> {
  const commit = yield* wait(shard.apply(commands, options));
  return { shard, commit, pending: shard.pending() };
}

/**
 * Moves keys: `arriving` sets them in one shard, and `leaving` deletes them in another. Returns the commit of
 * the first; if that shard refuses a version, nothing is written.
 */
export function* applyMove(writing: PartWriting, arriving: Part, leaving: Part): Steps<Commit> {
  return (yield* applyAll(writing, [arriving, leaving], true))[0]!.commit;
}

function* applyAll(
  writing: PartWriting,
  parts: readonly Part[],
  isMove: boolean,
): Steps<readonly AppliedPart[]> {
  const { board, slots } = writing;
  const atomic = isMove ? 'allOrNothing' : 'perItem';
  const slot = slots.take();
  const encoded = new Map(
    parts.map((part) => [part.shard.index, encodePart(part.remembered ?? remembered(part))] as const),
  );
  const batch = newBatch(writing, encoded, isMove ? parts[0]!.shard : undefined);
  const applied: AppliedPart[] = [];
  const abandon = (): void => {
    for (const { shard } of parts) board.markUnfinished(shard.index, false);
    slots.giveBack(slot);
  };
  for (const { shard } of parts) board.markUnfinished(shard.index, true);
  for (const part of parts) {
    const records = [setRecord(slot.name, encodeBatchRecord(batch, part.shard.index))];
    try {
      applied.push(yield* applyPart(part, { atomic, records }));
    } catch (error) {
      if (applied.length === 0) abandon();
      // A write that has to move its key first is not made, whatever becomes of the move.
      throw isMove ? error : failureOf(applied, error);
    }
    if (isMove && !applied[0]!.commit.applied) {
      abandon();
      return applied;
    }
  }
  for (const { shard } of parts) board.markUnfinished(shard.index, false);
  slots.giveBack({ ...slot, ends: applied.map(({ shard, commit }) => [shard, commit.sequence]) });
  return applied;
}

/**
 * Writes one half of a move of keys between `shards` by itself. Its record only says that they were moved.
 */
export function* applyHalfMove(
  writing: PartWriting,
  shards: readonly Shard[],
  { shard, commands }: Part,
  durability?: Durability,
): Steps<Commit> {
  const slot = writing.slots.take();
  const batch = newBatch(writing, new Map(shards.map(({ index }) => [index, NO_PART])), shard);
  const records = [setRecord(slot.name, encodeBatchRecord(batch, shard.index))];
  const commit = yield* wait(shard.apply(commands, { atomic: 'allOrNothing', durability, records }));
  writing.slots.giveBack({ ...slot, ends: [[shard, commit.sequence]] });
  return commit;
}

/** `target` is the shard that a move writes to first. */
function newBatch(
  { board, layout }: PartWriting,
  parts: BatchRecord['parts'],
  target: Shard | undefined,
): BatchRecord {
  const [isMove, targetVersion] = [target !== undefined, target?.nextVersion() ?? 0];
  return { run: board.run, turn: board.nextTurn(), layout, isMove, targetVersion, parts };
}

/**
 * The commands of a part as the other shards keep them. Their versions lose against every later write, so
 * they can be replayed at any time. They are in reverse order: if a key is written more than once, its
 * earlier writes have the same version and so have no effect.
 */
function remembered({ shard, commands }: Part): SingleCommand[] {
  const next = shard.nextVersion();
  const last = commands.some(({ version }) => version !== undefined) ? lastOfEachKey(commands) : commands;
  return last
    .map((command): SingleCommand => {
      const { type, key, version = next, timestamp, system } = command;
      if (type === 'delete') return { type, key, version, timestamp, system };
      return { type, key, version, timestamp, system, value: command.value, expiresAt: command.expiresAt };
    })
    .reverse();
}

function lastOfEachKey(commands: readonly SingleCommand[]): readonly SingleCommand[] {
  return [...new Map(commands.map((command) => [keyText(command.key, command.system), command])).values()];
}
