/**
 * Moves keys from one shard to another, each in the same batch that deletes it in its source. Requires that
 * nothing else writes to the two shards.
 */
import type { Commit, Entry } from '@htkv/engine';
import type { DeleteCommand, SetCommand } from '@htkv/state';
import { wait, type Steps } from '@htkv/store/internal';

import { applyHalfMove, applyMove, type PartWriting } from '../commit/apply-parts.ts';
import type { RoutedKey } from '../placement/routed-key.ts';
import { storedIn, setsOf, type MovingEntry } from '../shard/stored-entry.ts';
import type { Shard } from '../shard/shard.ts';

/** Writers of the two shards wait for a batch, so it is small. */
const BATCH_BYTES = 262_144;
const BATCH_KEYS = 256;

/** A value beyond this size is on disk in its new shard before the old one deletes it, instead of being written twice. */
const LARGE_BYTES = 4_194_304;

interface Moving extends RoutedKey {
  readonly entry: MovingEntry;
}

/** Returns how many of `keys` it has dealt with. Keys that are no longer there count. */
export function* moveKeys(
  writing: PartWriting,
  source: Shard,
  target: Shard,
  keys: readonly RoutedKey[],
): Steps<number> {
  const moving: Moving[] = [];
  let bytes = 0;
  let count = 0;
  for (const routed of keys) {
    if (bytes >= BATCH_BYTES || count >= BATCH_KEYS) break;
    count += 1;
    const entry: Entry | undefined = yield* wait(storedIn(source, routed));
    if (entry === undefined) continue;
    bytes += entry.value.length;
    // `placed` may be a whole command, so only its key is copied.
    moving.push({ key: routed.key, system: routed.system, entry });
  }
  if (moving.length === 0) return count;
  const move = bytes > LARGE_BYTES ? moveLarge : moveTogether;
  const { applied, outcomes } = yield* move(writing, source, target, moving);
  if (applied) return count;
  // A target that has had a key before remembers its deletion with a higher version.
  const next = target.nextVersion();
  let at = 0;
  const renewed = moving.map((each, index): Moving => {
    const isApplied = outcomes[at] === 'applied';
    at += setsOf(each, each.entry).length;
    return isApplied ? each : { ...each, entry: { ...each.entry, version: next && next + index } };
  });
  yield* move(writing, source, target, renewed);
  return count;
}

function* moveTogether(
  writing: PartWriting,
  source: Shard,
  target: Shard,
  moving: readonly Moving[],
): Steps<Commit> {
  const [sets, deletes] = commandsOf(moving);
  return yield* applyMove(
    writing,
    { shard: target, commands: sets, remembered: sets },
    { shard: source, commands: deletes },
  );
}

/**
 * Moves large values in two steps. A crash in between leaves the same entries in both shards, and they are
 * moved again.
 */
function* moveLarge(
  writing: PartWriting,
  source: Shard,
  target: Shard,
  moving: readonly Moving[],
): Steps<Commit> {
  const [sets, deletes] = commandsOf(moving);
  const shards = [source, target];
  const commit = yield* applyHalfMove(writing, shards, { shard: target, commands: sets });
  if (commit.applied) yield* applyHalfMove(writing, shards, { shard: source, commands: deletes });
  return commit;
}

function commandsOf(moving: readonly Moving[]): readonly [SetCommand[], DeleteCommand[]] {
  return [
    moving.flatMap((each) => setsOf(each, each.entry)),
    moving.map(({ key, system }) => ({ type: 'delete', key, system })),
  ];
}
