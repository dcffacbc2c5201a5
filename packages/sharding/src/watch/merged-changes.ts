/**
 * The changes of all shards as one sequence, in the right order for each key:
 *
 * * The changes of one shard come in its commit order.
 * * The changes of a batch over several shards come together, when all of them are durable.
 * * Moving a key to another shard is not a change. The key's changes in its new shard come after those in the
 *   old one.
 *
 * The last two follow from one rule: a part of a batch waits until the other shards of the batch have reached
 * theirs. A part that was written late may follow those of later batches; then all of them come together.
 */
import type { Change, ChangeFilter, ChangeSource, Position } from '@htkv/engine';
import { CodedError } from '@htkv/state';

import type { Layout } from '../placement/layout.ts';
import type { BatchRecord } from '../records/batch-record.ts';
import type { EngineShard } from '../shard/shard.ts';
import { positionText, type ShardPositions } from './position-text.ts';
import { ShardChanges } from './shard-changes.ts';

/** The store that is watched. */
export interface WatchedShards {
  readonly isOpen: boolean;
  readonly all: readonly EngineShard[];
  /** The number of shards that hold keys, and whether some move. */
  readonly layout: Pick<Layout, 'width' | 'isMoving' | 'serial'>;
  /** The sequence at which the changes begin of a shard that was added after the layout with this serial. */
  beginOf(shard: EngineShard, serial: number): number;
  /** Whether a shard has had no space for its part of a batch. */
  lacks(shard: EngineShard, batch: BatchRecord): boolean;
  /** Calls `wake` when the store closes; the result stops that. */
  onEnd(wake: () => void): () => void;
}

type Item = Change<Position>;

export class MergedChanges implements ChangeSource<Item, Position> {
  readonly #store: WatchedShards;
  readonly #filter: ChangeFilter;
  /** The changes of each shard, by its index. */
  readonly #shards: ShardChanges[] = [];
  /** The serial of the layout whose shards are followed. */
  #serial: number;
  /** Shards whose part of a passed batch may still come, each up to a sequence. */
  #late: [shard: ShardChanges, sequence: number][] = [];
  /** The changes that wait for those parts, and the position before them. */
  #held: { readonly items: Item[]; readonly position: Position } | undefined;

  /**
   * Throws `ENGINE_SEQUENCE_COMPACTED` if `since` has shards that are gone, and what the change source of an
   * engine throws.
   */
  constructor(store: WatchedShards, filter: ChangeFilter, since: ShardPositions) {
    const { serial, sequences } = since;
    this.#store = store;
    this.#filter = filter;
    this.#serial = serial;
    if (sequences.length > store.all.length) throw shardsGone(sequences.length, store.all.length);
    try {
      for (const [index, sequence] of sequences.entries()) this.#add(store.all[index]!, Number(sequence));
      this.#followLayout();
    } catch (error) {
      this.end();
      throw error;
    }
  }

  read(): readonly Item[] {
    this.#followLayout();
    for (const shard of this.#shards) shard.read();
    const held = this.#held ?? { items: [], position: this.position };
    while (this.#shards.some((shard) => this.#passFirst(shard, held.items)));
    this.#late = this.#late.filter(([shard, sequence]) => shard.position < sequence);
    this.#held = this.#late.length > 0 ? held : undefined;
    return this.#held === undefined ? held.items : [];
  }

  get position(): Position {
    if (this.#held !== undefined) return this.#held.position;
    return positionText({ serial: this.#serial, sequences: this.#shards.map(({ position }) => position) });
  }

  /** A part of a batch that waits for other shards counts as past the end. */
  get isAtEnd(): boolean {
    return this.#shards.every((shard) => shard.first !== undefined || shard.isAtEnd);
  }

  get isOpen(): boolean {
    return this.#store.isOpen && this.#shards.every(({ source }) => source.isOpen);
  }

  get news(): number {
    return this.#shards.reduce((sum, { source }) => sum + source.news, 0);
  }

  listen(wake: () => void): () => void {
    const stops = this.#shards.map(({ source }) => source.listen(wake));
    stops.push(this.#store.onEnd(wake));
    return () => {
      for (const stop of stops) stop();
    };
  }

  end(): void {
    for (const { source } of this.#shards) source.end?.();
  }

  /** Starts to follow shards that were added, and drops those that hold no keys and have no changes left. */
  #followLayout(): void {
    const { all, layout } = this.#store;
    for (const shard of all.slice(this.#shards.length, layout.width)) {
      this.#add(shard, this.#store.beginOf(shard, this.#serial));
    }
    this.#serial = layout.serial;
    while (!layout.isMoving && this.#shards.length > layout.width) {
      const last = this.#shards.at(-1)!;
      if (last.position < last.shard.position) return;
      this.#shards.pop();
      last.source.end?.();
    }
  }

  #add(shard: EngineShard, since: number): void {
    this.#shards.push(new ShardChanges(shard, this.#filter, since));
  }

  /** Takes the first changes of a shard, with the other parts of their batch. Returns false if they have to wait, or there are none. */
  #passFirst(shard: ShardChanges, items: Item[]): boolean {
    if (shard.first === undefined) return false;
    const { batch } = shard.first;
    if (batch === undefined) {
      this.#take(shard, items);
      return true;
    }
    const others = [...batch.parts.keys()].flatMap((index) => this.#shards[index] ?? []);
    if (others.some((other) => this.#store.lacks(other.shard, batch))) return false;
    const sequences = shard.othersAt(this.#shards);
    if (!others.every((other) => hasReached(other, batch, sequences[other.shard.index]!))) return false;
    for (const other of others) {
      if (compareBatches(other.first?.batch, batch) === 0) this.#take(other, items);
      else if (other.first !== undefined && !batch.isMove)
        this.#late.push([other, sequences[other.shard.index]!]);
    }
    return true;
  }

  #take(shard: ShardChanges, items: Item[]): void {
    const sequences = this.#shards.map(({ position }) => position);
    for (const { endsBatch: _, ...change } of shard.first!.changes) {
      sequences[shard.shard.index] = change.sequence;
      items.push({ ...change, sequence: positionText({ serial: this.#serial, sequences }) });
    }
    shard.pass();
  }
}

/** Whether a shard is at its part of a batch or has passed it; the part is at or before `sequence`. */
function hasReached(shard: ShardChanges, batch: BatchRecord, sequence: number): boolean {
  if (shard.first === undefined) return shard.position >= sequence;
  const order = compareBatches(shard.first.batch, batch);
  return order !== undefined && order >= 0;
}

/** Negative if `left` was written first, 0 if they are the same; undefined if there is no batch. */
function compareBatches(left: BatchRecord | undefined, right: BatchRecord): number | undefined {
  return left && (left.run - right.run || left.turn - right.turn);
}

function shardsGone(expected: number, found: number): CodedError {
  return new CodedError(
    'ENGINE_SEQUENCE_COMPACTED',
    `cannot resume the watch: its position was taken with ${expected} shards, ` +
      `but the store now has ${found}; read the current state and start a new watch`,
    { details: { expected, found } },
  );
}
