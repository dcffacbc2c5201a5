/**
 * A batch that concerns several shards: what it reads is synced, every condition is checked in every shard, and then each gets
 * its part. Requires that nothing else writes to these shards.
 */
import type { ApplyOutcome, Commit } from '@htkv/engine';
import { digestVersions, type BatchCommand, type KeyCondition, type SingleCommand } from '@htkv/state';
import { isCancelled, isConditional, changesState } from '@htkv/state/internal';
import { catchDamage, mayBeRefused, wait, type Steps } from '@htkv/store/internal';

import { notSupported } from '../base/failure.ts';
import { findIn, type RoutedKey } from '../placement/routed-key.ts';
import { readMerged, versionPairs, type ReadPairs } from '../range/merged-range.ts';
import { REFUSED } from '../records/records.ts';
import type { Shard } from '../shard/shard.ts';
import { applyParts, type Part, type PartWriting } from './apply-parts.ts';

/** The commands and conditions of a batch that concern one shard. */
interface Share {
  readonly shard: Shard;
  readonly commands: SingleCommand[];
  /** The index of each command in the batch. */
  readonly indexes: number[];
  readonly conditions: KeyCondition[];
}

export interface ShardedBatch extends BatchCommand {
  /** The package whose system keys `ranges` cover; undefined for user keys. */
  readonly rangesOf?: string | undefined;
  /** Lets a small write that frees space use the reserve for deletes on a full device. */
  readonly freesRoom?: boolean | undefined;
}

export type CrossShardResult = Omit<Commit, 'sequence'>;

interface Draft {
  readonly outcomes: ApplyOutcome[];
  readonly existed: boolean[];
  readonly versions: (number | undefined)[];
}

/** Which shards hold the keys of a batch. */
export interface BatchRouting {
  /** All shards that hold keys, in the order in which ranges read them. */
  readonly shards: readonly Shard[];
  /** Those that the batch reads or writes. */
  readonly concerned: readonly Shard[];
  readonly home: (key: RoutedKey) => Shard;
  /** The shard that a key was moved from; undefined unless keys move. */
  readonly left: ((key: RoutedKey) => Shard) | undefined;
  /** The commands whose keys are still in the shards that they leave, because they are damaged. */
  readonly damaged: ReadonlySet<RoutedKey>;
}

export function* commitAcross(
  writing: PartWriting,
  { shards, concerned, home, left, damaged }: BatchRouting,
  batch: ShardedBatch,
): Steps<CrossShardResult> {
  if (batch.commands.some((command) => command.type === 'set' && command.move !== undefined)) {
    throw notSupported(
      'a set command with the move option is not supported in a cross-shard batch; commit it separately',
    );
  }
  const shares = sharesOf(batch, home);
  const draft: Draft = { outcomes: [], existed: [], versions: batch.commands.map(() => undefined) };
  const writers = shares.filter(({ commands }) => commands.length > 0).map(({ shard }) => shard);
  const mayRefuse = batch.commands.some(mayBeRefused);
  if (writers.length > 0 && (mayRefuse || isConditional(batch))) {
    // A shard's own log keeps its earlier writes ahead of a commit that no other shard has.
    for (const shard of concerned) if (writers.some((writer) => writer !== shard)) shard.settle();
  }
  if (!(yield* conditionsHold(shards, shares, batch))) return yield* refusedAll(shares, draft);
  // The records of the batch would hide from a shard that it only deletes.
  const freesRoom = batch.freesRoom === true || batch.commands.every(({ type }) => type === 'delete');
  // A shard that is short of space has to refuse before the batch is committed.
  const isTried = mayRefuse || writers.length > 1 || left !== undefined;
  if (isTried) {
    for (const share of shares) if (share.commands.length > 0) yield* tryShare(share, draft, freesRoom);
    if (isCancelled(draft.outcomes, batch.atomic)) return { ...draft, applied: false };
  }
  const effective = shares
    .map((share) => (isTried ? withoutRefused(share, draft.outcomes) : share))
    .filter(({ commands }) => commands.length > 0);
  const parts =
    left === undefined || (effective.length < 2 && damaged.size === 0)
      ? effective
      : withDeletions(effective, left);
  const nextVersions = effective.map(({ shard }) => shard.nextVersion());
  const commits = parts.length === 0 ? [] : yield* applyParts(writing, parts, freesRoom);
  for (const [index, { indexes }] of effective.entries()) {
    // Without a commit, the result is that of the dry run.
    const commit = commits[index];
    for (const [at, batchIndex] of indexes.entries()) {
      const command = batch.commands[batchIndex]!;
      const existed = commit?.existed[at] ?? draft.existed[batchIndex]!;
      draft.outcomes[batchIndex] = commit?.outcomes[at] ?? draft.outcomes[batchIndex]!;
      draft.existed[batchIndex] = existed || damaged.has(command);
      draft.versions[batchIndex] = commit ? commit.versions[at] : (command.version ?? nextVersions[index]);
    }
  }
  return { ...draft, applied: batch.commands.length === 0 || draft.outcomes.some(changesState) };
}

function sharesOf({ commands, conditions = [] }: BatchCommand, home: (key: RoutedKey) => Shard): Share[] {
  const shares = new Map<Shard, Share>();
  const shareOf = (key: RoutedKey): Share => {
    const shard = home(key);
    let share = shares.get(shard);
    if (share === undefined)
      shares.set(shard, (share = { shard, commands: [], indexes: [], conditions: [] }));
    return share;
  };
  for (const [batchIndex, command] of commands.entries()) {
    const share = shareOf(command);
    share.commands.push(command);
    share.indexes.push(batchIndex);
  }
  for (const condition of conditions) shareOf(condition).conditions.push(condition);
  return [...shares.values()];
}

/**
 * Adds deletes of the batch's keys in the shards that they were moved from. The keys are already gone there,
 * but a crash may undo the move and keep a part of this batch; completing the batch must then delete them
 * again.
 */
function withDeletions(shares: readonly Share[], left: (key: RoutedKey) => Shard): Part[] {
  const parts = new Map(shares.map(({ shard, commands }) => [shard, [...commands]]));
  for (const { shard, commands } of shares) {
    for (const { key, system } of commands) {
      const source = left({ key, system });
      if (source === shard) continue;
      const deletions = parts.get(source) ?? [];
      deletions.push({ type: 'delete', key, system });
      parts.set(source, deletions);
    }
  }
  return Array.from(parts, ([shard, commands]) => ({ shard, commands }));
}

function* conditionsHold(
  shards: readonly Shard[],
  shares: readonly Share[],
  { ranges = [], rangesOf }: ShardedBatch,
): Steps<boolean> {
  const read: ReadPairs<number> =
    rangesOf === undefined ? versionPairs : (store, range) => versionPairs(store.system(rangesOf), range);
  for (const { shard, conditions } of shares) {
    if (conditions.length > 0 && !(yield* wait(shard.test([], { conditions }))).applied) return false;
  }
  for (const { digest, ...range } of ranges) {
    if (digestVersions(yield* readMerged(shards, read, range)) !== digest) return false;
  }
  return true;
}

function* refusedAll(shares: readonly Share[], draft: Draft): Steps<CrossShardResult> {
  for (const { shard, commands, indexes } of shares) {
    for (const [at, batchIndex] of indexes.entries()) {
      const [store, key] = findIn(shard.store, commands[at]!);
      draft.outcomes[batchIndex] = 'conflict';
      draft.existed[batchIndex] = yield* wait(
        catchDamage(
          () => store.has(key),
          () => true,
        ),
      );
    }
  }
  return { ...draft, applied: false };
}

/**
 * A dry run of a shard's commands: one more command, which is always refused, makes the batch write nothing.
 */
function* tryShare({ shard, commands, indexes }: Share, draft: Draft, freesRoom: boolean): Steps<void> {
  const trial = shard.test(commands, { atomic: 'allOrNothing', records: [REFUSED], freesRoom });
  const { outcomes, existed } = yield* wait(trial);
  for (const [at, batchIndex] of indexes.entries()) {
    draft.outcomes[batchIndex] = outcomes[at]!;
    draft.existed[batchIndex] = existed[at]!;
  }
}

function withoutRefused(share: Share, outcomes: readonly ApplyOutcome[]): Share {
  const kept = share.indexes.map((batchIndex) => changesState(outcomes[batchIndex]!));
  return {
    ...share,
    commands: share.commands.filter((_, at) => kept[at]),
    indexes: share.indexes.filter((_, at) => kept[at]),
  };
}
