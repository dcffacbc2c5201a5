/** Commits of the layers in the engine's thread. While nothing was written since a caller began to read, nothing is read again. */
import type { Durability } from '@htkv/replication';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX, type KeyCondition, type SingleCommand } from '@htkv/state';
import type { LogStore } from '@htkv/storage';
import {
  HeldSnapshot,
  type CommitBasis,
  type DirectCommits,
  type SnapshotEngine,
} from '@htkv/store/internal';

import type { Writes } from './writes.ts';

interface Context {
  readonly store: LogStore;
  readonly writes: Writes;
  readonly lifetime: { requireOpen(): void };
}

export class StampedCommits implements DirectCommits {
  readonly #engine: SnapshotEngine;
  readonly #store: LogStore;
  readonly #progress: LogStore['progress'];
  readonly #writes: Writes;
  readonly #lifetime: Context['lifetime'];

  constructor(engine: SnapshotEngine, { store, writes, lifetime }: Context) {
    this.#engine = engine;
    this.#store = store;
    this.#progress = store.progress;
    this.#writes = writes;
    this.#lifetime = lifetime;
  }

  /** A rollback does not lower the sequence. */
  get stamp(): number {
    return this.#progress.lastSequence + this.#progress.rollbacks;
  }

  snapshot(): HeldSnapshot {
    return new HeldSnapshot(this.#engine).begin();
  }

  commit(
    commands: readonly SingleCommand[],
    durability: Durability | undefined,
    basis?: CommitBasis,
  ): Promise<void> | undefined {
    for (const command of commands) if (isTooLarge(command)) return undefined;
    const isApplied = basis === undefined ? this.#apply(commands, undefined) : this.#applyOn(basis, commands);
    return isApplied ? this.#writes.whenDone(durability) : undefined;
  }

  /** The stamp is compared under the lock, because taking it can roll back the writes of a failed commit. */
  #applyOn({ stamp, conditions }: CommitBasis, commands: readonly SingleCommand[]): boolean {
    if (stamp === this.stamp) {
      this.#lifetime.requireOpen();
      this.#store.lock();
      try {
        if (stamp === this.stamp) return this.#apply(commands, undefined);
      } finally {
        this.#store.unlock();
      }
    }
    return conditions !== undefined && this.#apply(commands, conditions);
  }

  #apply(commands: readonly SingleCommand[], conditions: readonly KeyCondition[] | undefined): boolean {
    if (commands.length === 1 && conditions === undefined)
      return this.#writes.single(commands[0]!) !== 'conflict';
    return this.#writes.batch({ type: 'batch', commands, conditions })[0] !== 'conflict';
  }
}

/** `Writes` checks nothing, and a prefix can make a valid key too long. */
function isTooLarge(command: SingleCommand): boolean {
  return (
    command.key.length > KEY_BYTES_MAX || (command.type === 'set' && command.value.length > VALUE_BYTES_MAX)
  );
}
