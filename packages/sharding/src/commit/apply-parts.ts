/**
 * Writes the parts of one batch to their shards. It is refused whole unless all fit. Each part remembers all others, so the batch
 * is committed when the first is written; a shard that fails nevertheless is marked as unfinished. Requires that nothing else
 * writes to these shards.
 */
import type { Commit } from '@htkv/engine';
import type { SingleCommand } from '@htkv/state';
import { keyText } from '@htkv/state/internal';
import { wait, type Steps } from '@htkv/store/internal';

import { batchUnfinished, isOutOfSpace } from '../base/failure.ts';
import type { LayoutBoard } from '../placement/layout-board.ts';
import type { Layout } from '../placement/layout.ts';
import { encodeBatchRecord, encodePart, NO_PART, type BatchRecord } from '../records/batch-record.ts';
import { setRecord } from '../records/records.ts';
import type { Shard } from '../shard/shard.ts';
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

/**
 * Returns the commit of each part; undefined for one that had no space, whose keys all get `nextVersion()` of their shard. It
 * throws if the first part fails, and `SHARDING_BATCH_UNFINISHED` if the result of another is unknown.
 */
export function* applyParts(
  writing: PartWriting,
  parts: readonly Part[],
  freesRoom: boolean,
): Steps<readonly (Commit | undefined)[]> {
  if (parts.length > 1) return yield* applyAll(writing, parts, false, freesRoom);
  const { shard, commands } = parts[0]!;
  return [yield* wait(shard.apply(commands, { atomic: 'perItem', freesRoom }))];
}

/**
 * Moves keys: `arriving` sets them in one shard, and `leaving` deletes them in another. Returns the commit of
 * the first; if that shard refuses a version, nothing is written.
 */
export function* applyMove(writing: PartWriting, arriving: Part, leaving: Part): Steps<Commit> {
  return (yield* applyAll(writing, [arriving, leaving], true, false))[0]!;
}

function* applyAll(
  writing: PartWriting,
  parts: readonly Part[],
  isMove: boolean,
  freesRoom: boolean,
): Steps<readonly (Commit | undefined)[]> {
  const { board, slots } = writing;
  const atomic = isMove ? 'allOrNothing' : 'perItem';
  const slot = slots.take();
  const encoded = new Map(
    parts.map((part) => [part.shard.index, encodePart(part.remembered ?? remembered(part))] as const),
  );
  // Before the turn advances: a reader that finds no mark and an unchanged turn has met no batch.
  for (const { shard } of parts) board.beginBatch(shard.index);
  const batch = newBatch(writing, encoded, isMove ? parts[0]!.shard : undefined);
  const commits: (Commit | undefined)[] = [];
  let isRefused = true;
  try {
    const records = parts.map(({ shard }) => [setRecord(slot.name, encodeBatchRecord(batch, shard.index))]);
    // Shards cannot tell whether they share a device, so each leaves space for the parts before its own.
    let takenBytes = 0;
    for (const [at, { shard, commands }] of parts.entries()) {
      const options = { atomic, records: records[at], freesRoom: freesRoom || (isMove && at > 0) } as const;
      takenBytes += shard.requireSpace(commands, options, takenBytes);
    }
    for (const [at, { shard, commands }] of parts.entries()) {
      const isResultKnown = shard.nextVersion() !== undefined;
      try {
        // Once the batch is committed, its parts may use the reserve of a full device.
        const isOwed = freesRoom || at > 0;
        commits.push(
          yield* wait(shard.apply(commands, { atomic, records: records[at], freesRoom: isOwed, isOwed })),
        );
      } catch (error) {
        isRefused = at === 0 && isOutOfSpace(error);
        // A write that has to move its key first is not made, whatever becomes of the move.
        if (at === 0 || isMove) throw error;
        // What is derived from this part's record must not outlast it.
        parts[0]!.shard.settle();
        if (!isResultKnown || !isOutOfSpace(error)) throw batchUnfinished(error);
        commits.push(undefined);
      }
      isRefused = isMove && !commits[0]!.applied;
      if (isRefused) break;
    }
    return commits;
  } finally {
    for (const [at, { shard }] of parts.entries())
      board.endBatch(shard.index, isRefused || commits[at] !== undefined);
    // The slot of an unfinished batch keeps its record until the store is closed.
    if (isRefused) slots.giveBack(slot);
    else if (parts.every((_, at) => commits[at] !== undefined))
      slots.giveBack({ ...slot, ends: parts.map(({ shard }, at) => [shard, commits[at]!.sequence]) });
  }
}

/**
 * Writes one half of a move of keys between `shards` by itself, to the disk. Its record only says that they were moved.
 */
export function* applyHalfMove(
  writing: PartWriting,
  shards: readonly Shard[],
  { shard, commands }: Part,
): Steps<Commit> {
  const slot = writing.slots.take();
  const batch = newBatch(writing, new Map(shards.map(({ index }) => [index, NO_PART])), shard);
  const records = [setRecord(slot.name, encodeBatchRecord(batch, shard.index))];
  const commit = yield* wait(shard.apply(commands, { atomic: 'allOrNothing', durability: 'disk', records }));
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
