/**
 * A batch that concerns several shards: first every condition is checked in every shard, then each gets its part. Requires
 * that nothing else writes to these shards.
 */
import type { ApplyOutcome, Commit } from '@htkv/engine';
import {
  isCancelled,
  changesState,
  digestVersions,
  type BatchCommand,
  type KeyCondition,
  type SingleCommand,
} from '@htkv/state';
import { catchDamage, mayBeRefused, wait, type Steps } from '@htkv/store/internal';

import { notSupported } from '../base/failure.ts';
import { findIn, type RoutedKey } from '../placement/routed-key.ts';
import { readMerged, versionPairs, type ReadPairs } from '../range/merged-range.ts';
import { REFUSED } from '../records/records.ts';
import type { Shard } from '../shard/shard.ts';
import { applyParts, type Part, type PartWriting } from './apply-parts.ts';
import type { ShardWrites } from './batch-outcome.ts';

/** The commands and conditions of a batch that concern one shard. */
interface Share {
  readonly shard: Shard;
  readonly commands: SingleCommand[];
  /** The index of each command in the batch. */
  readonly indexes: number[];
  readonly conditions: KeyCondition[];
}

/** A larger batch gets a dry run first, because a shard may have no space for its part. */
const UNTRIED_BYTES_MAX = 1_048_576;

export interface ShardedBatch extends BatchCommand {
  /** The package whose system keys `ranges` cover; undefined for user keys. */
  readonly rangesOf?: string | undefined;
  /**
   * Lets a small write that frees space use the reserve for deletes on a full device; only for a batch of
   * one shard.
   */
  readonly freesRoom?: boolean | undefined;
}

/** The result of a batch without its sequence, and its parts. */
export type CrossShardResult = Omit<Commit, 'sequence'> & { readonly written: readonly ShardWrites[] };

interface Draft {
  readonly outcomes: ApplyOutcome[];
  readonly existed: boolean[];
  readonly versions: (number | undefined)[];
}

/** Which shards hold the keys of a batch. */
export interface BatchRouting {
  /** All shards that hold keys, in the order in which ranges read them. */
  readonly shards: readonly Shard[];
  readonly home: (key: RoutedKey) => Shard;
  /** The shard that a key was moved from; undefined unless keys move. */
  readonly left: ((key: RoutedKey) => Shard) | undefined;
  /** The commands whose keys are still in the shards that they leave, because they are damaged. */
  readonly damaged: ReadonlySet<RoutedKey>;
}

export function* commitAcross(
  writing: PartWriting,
  { shards, home, left, damaged }: BatchRouting,
  batch: ShardedBatch,
): Steps<CrossShardResult> {
  if (batch.commands.some((command) => command.type === 'set' && command.move !== undefined)) {
    throw notSupported(
      'a set command with the move option is not supported in a cross-shard batch; commit it separately',
    );
  }
  const shares = sharesOf(batch, home);
  const draft: Draft = { outcomes: [], existed: [], versions: batch.commands.map(() => undefined) };
  if (!(yield* conditionsHold(shards, shares, batch))) return yield* refusedAll(shares, draft);
  const isTried = needsTrial(batch);
  if (isTried) {
    for (const share of shares) yield* tryShare(share, draft);
    if (isCancelled(draft.outcomes, batch.atomic)) {
      return { ...draft, applied: false, written: [] };
    }
  }
  const effective = shares
    .map((share) => (isTried ? withoutRefused(share, draft.outcomes) : share))
    .filter(({ commands }) => commands.length > 0);
  const parts =
    left === undefined || (effective.length < 2 && damaged.size === 0)
      ? effective
      : withDeletions(effective, left);
  const written = parts.length === 0 ? [] : yield* applyParts(writing, parts);
  for (const [index, { indexes }] of effective.entries()) {
    const { outcomes, existed, versions } = written[index]!.commit;
    for (const [at, batchIndex] of indexes.entries()) {
      draft.outcomes[batchIndex] = outcomes[at]!;
      draft.existed[batchIndex] = existed[at]! || damaged.has(batch.commands[batchIndex]!);
      draft.versions[batchIndex] = versions[at];
    }
  }
  const applied = batch.commands.length === 0 || draft.outcomes.some(changesState);
  return { ...draft, applied, written };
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
    if (conditions.length > 0 && !(yield* wait(shard.apply([], { conditions }))).applied) return false;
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
  return { ...draft, applied: false, written: [] };
}

/** Whether some command may be refused, or a shard may have no space for its part. */
function needsTrial({ commands }: BatchCommand): boolean {
  let bytes = 0;
  for (const command of commands) {
    if (mayBeRefused(command)) return true;
    if (command.type === 'set') bytes += command.value.length;
    bytes += command.key.length;
  }
  return bytes > UNTRIED_BYTES_MAX;
}

/**
 * A dry run of a shard's commands: one more command, which is always refused, makes the batch write nothing.
 */
function* tryShare({ shard, commands, indexes }: Share, draft: Draft): Steps<void> {
  const trial = shard.apply(commands, { atomic: 'allOrNothing', records: [REFUSED] });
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
