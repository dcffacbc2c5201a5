/** The changes of one shard, in groups between which those of other shards may come. */
import type { ChangeFilter, ChangeSource, CommittedChange } from '@htkv/engine';

import { keyHash } from '../placement/key-hash.ts';
import { decodeBatchRecord, type BatchRecord } from '../records/batch-record.ts';
import type { EngineShard } from '../shard/shard.ts';

export interface ChangeGroup {
  readonly changes: readonly CommittedChange[];
  /** The sequence of the group's last change, in the commit order of the shard. */
  readonly end: number;
  /** Set if it is the part of a batch over several shards. */
  readonly batch: BatchRecord | undefined;
}

export class ShardChanges {
  readonly shard: EngineShard;
  readonly #source: ChangeSource<CommittedChange>;
  #groups: readonly ChangeGroup[] = [];
  #next = 0;
  #passed: number;
  /** The positions of the other shards when the first group was first examined. */
  #others: readonly number[] | undefined;

  constructor(shard: EngineShard, filter: ChangeFilter, since: number) {
    this.shard = shard;
    this.#source = shard.engine.commitLog.source(shard.location.changesOf(filter, since));
    this.#passed = since;
  }

  get first(): ChangeGroup | undefined {
    return this.#groups[this.#next];
  }

  /** The sequence up to which all changes were passed. */
  get position(): number {
    return this.first === undefined ? Math.max(this.#passed, this.#source.position) : this.#passed;
  }

  /** Whether there is nothing more that is durable. */
  get isAtEnd(): boolean {
    return this.first === undefined && this.#source.isAtEnd;
  }

  get source(): ChangeSource<CommittedChange> {
    return this.#source;
  }

  /** Reads more changes if all groups were passed. */
  read(): void {
    if (this.first !== undefined) return;
    this.#groups = groupsOf(this.#source.read(), this.shard);
    this.#next = 0;
  }

  pass(): void {
    this.#passed = this.first!.end;
    this.#next += 1;
    this.#others = undefined;
  }

  /**
   * The positions of `shards` when the first group was first examined; their parts of its batch are at or
   * before these.
   */
  othersAt(shards: readonly ShardChanges[]): readonly number[] {
    return (this.#others ??= shards.map(({ shard }) => shard.position));
  }
}

function groupsOf(changes: readonly CommittedChange[], shard: EngineShard): ChangeGroup[] {
  const groups: ChangeGroup[] = [];
  /** The first change that belongs to no group yet, and the first one of the current batch. */
  let [begin, batchBegin] = [0, 0];
  const add = (from: number, end: number, batch?: BatchRecord): void => {
    if (from === end) return;
    const own = changes.slice(from, end);
    groups.push({ changes: visibleOf(own, shard, batch), end: own.at(-1)!.sequence, batch });
  };
  for (const [index, change] of changes.entries()) {
    if (!change.endsBatch) continue;
    if (change.system === true) {
      add(begin, batchBegin);
      add(batchBegin, index + 1, change.type === 'set' ? decodeBatchRecord(change.value) : undefined);
      begin = index + 1;
    }
    batchBegin = index + 1;
  }
  add(begin, changes.length);
  return groups;
}

/**
 * The changes that users see: without system keys, moved keys, and deletes of keys in shards that no longer
 * hold them.
 */
function visibleOf(
  changes: readonly CommittedChange[],
  { index, location }: EngineShard,
  batch: BatchRecord | undefined,
): readonly CommittedChange[] {
  if (batch?.isMove === true) return [];
  const { keys } = location;
  const visible = changes.filter(({ system }) => system === undefined);
  const own =
    keys === undefined ? visible : visible.map((change) => ({ ...change, key: keys.strip(change.key) }));
  if (batch?.layout.isMoving !== true) return own;
  return own.filter(({ key }) => batch.layout.target(keyHash(key)) === index);
}
