/** An engine, or a part of one, as a shard: everything but the disk answers at once, in every thread that has it open. */
import type {
  Commit,
  Durability,
  KvSnapshot,
  KvStore,
  Position,
  SingleInput,
  SingleNodeEngine,
  SyncStore,
} from '@htkv/engine';
import { PrefixedSnapshot } from '@htkv/store/internal';

import { RECORDS } from '../records/records.ts';
import type { ApplyOptions, ShardPlace } from './shard-place.ts';
import type { Shard } from './shard.ts';

export class EngineShard implements Shard {
  readonly index: number;
  readonly store: KvStore;
  readonly records: SyncStore;
  readonly engine: SingleNodeEngine;
  readonly place: ShardPlace;
  readonly isImmediate = true;

  /** `engine` is the store below. */
  constructor(index: number, place: ShardPlace, engine: SingleNodeEngine) {
    this.index = index;
    this.store = place.store;
    this.records = place.store.system(RECORDS) as SyncStore;
    this.engine = engine;
    this.place = place;
  }

  /** Takes no lock. */
  get position(): number {
    return this.engine.latestSequence();
  }

  apply(commands: readonly SingleInput[], options: ApplyOptions = {}): Commit {
    const given = { durability: 'memory', ...options } as const;
    return this.engine.commitSync(...this.place.inBase(commands, given));
  }

  snapshot(): KvSnapshot {
    const view = this.engine.snapshot();
    return this.place.keys === undefined ? view : new PrefixedSnapshot(view, this.place.keys);
  }

  nextVersion(): number | undefined {
    const version = this.engine.latestVersion() + 1;
    return Number.isSafeInteger(version) ? version : undefined;
  }

  async settled(durability: Durability | undefined): Promise<void> {
    if (durability !== 'memory') await this.engine.commit([], { durability });
  }

  isDurable(sequence: Position): boolean {
    return Number(sequence) <= this.engine.commitLog.durableSequence;
  }
}
