/** How a tier writes to the store below it: directly to engines here, or through the log of a cluster (`cluster-backend.ts`). */
import type { ApplyOutcome, KvStore, SingleInput } from '@htkv/engine';
import type { SetCommand } from '@htkv/state';
import { changesState } from '@htkv/state/internal';
import { TIER_KEYS } from '@htkv/store/internal';

import { enginesOf, type Holder } from './holders.ts';

/** The name of the tier's system keys. */
export const TIERING: string = TIER_KEYS.system;

export interface Backend {
  /** The store whose engines hold the keys in this process. */
  readonly local: KvStore;
  /** Longer values cannot move. */
  readonly valueBytesMax: number;
  /** Whether values of system keys can move, as those of namespaces are. */
  readonly movesSystemKeys: boolean;
  /** Changes with each write but the tier's own, and may change without one. */
  readonly writes: number;
  /** A hash of `text` that differs in a store that was restored from a backup. */
  identityOf(text: string): number;
  /**
   * Runs a job that moves or removes anything. With `turnMs`, another mover that has begun a job within that time keeps its
   * turn. Rejects with `TIERING_OTHER_MOVER` if the job cannot begin, or was fenced off.
   */
  asMover<Result>(job: () => Promise<Result>, turnMs?: number): Promise<Result>;
  /** Writes system keys of {@link TIERING} durably, also on a full device. */
  writeRecords(commands: readonly SingleInput[]): Promise<void>;
  /** Applies moves, by their keys in the holder's engine. Only a job may offload values. */
  move(holder: Holder, moves: readonly SetCommand[]): Promise<readonly ApplyOutcome[]>;
  /** Resolves when all that was written before is durable: moves too, which take no sequence. */
  sync(): Promise<void>;
  /** Removes what the backend has stored for the tier. */
  retire(): Promise<void>;
  close(): void;
}

/** A system key of each single engine: writing it makes the engine sync. */
const SYNC = 'tiering/sync';
const SYNC_KEY = 'settled';

export class EngineBackend implements Backend {
  readonly local: KvStore;
  readonly valueBytesMax: number = Number.POSITIVE_INFINITY;
  readonly movesSystemKeys = true;
  #ownWrites = 0;

  /** Throws a `TypeError` unless `store` is made of engines. */
  constructor(store: KvStore) {
    enginesOf(store);
    this.local = store;
  }

  get writes(): number {
    return enginesOf(this.local).reduce((sum, engine) => sum + engine.latestSequence(), -this.#ownWrites);
  }

  identityOf(text: string): number {
    return enginesOf(this.local)[0]!.hashOf(text);
  }

  asMover<Result>(job: () => Promise<Result>): Promise<Result> {
    return job();
  }

  writeRecords(commands: readonly SingleInput[]): Promise<void> {
    return this.#write(this.local.system(TIERING), commands);
  }

  async move({ space }: Holder, moves: readonly SetCommand[]): Promise<readonly ApplyOutcome[]> {
    return space.submitBatchSync(moves, { atomic: 'perItem', durability: 'memory' });
  }

  sync(): Promise<void> {
    return this.#writeToEach({ type: 'set', key: SYNC_KEY, value: '' });
  }

  retire(): Promise<void> {
    return this.#writeToEach(deletion(SYNC_KEY));
  }

  close(): void {}

  async #writeToEach(command: SingleInput): Promise<void> {
    await Promise.all(enginesOf(this.local).map((engine) => this.#write(engine.system(SYNC), [command])));
  }

  async #write(store: KvStore, commands: readonly SingleInput[]): Promise<void> {
    const { outcomes } = await store.commit(commands, { durability: 'disk', freesRoom: true });
    this.#ownWrites += outcomes.filter(changesState).length;
  }
}

/**
 * A delete of a system key. No late write can follow, so it is dated to time 0: compaction need not keep its
 * tombstone for `tombstoneGraceMs`.
 */
export function deletion(key: string | Uint8Array): SingleInput {
  return { type: 'delete', key, timestamp: 0 };
}
