/**
 * The stores of a sharded store, and the locking that keeps other writers out of operations on several of
 * them.
 */
import type { Awaitable, KvStore } from '@htkv/engine';
import { isEngine, isKeySpace, shareDevice, withWriterLock } from '@htkv/engine/internal';
import { ArgumentTypeError } from '@htkv/state/internal';
import { run, runAtOnce, type Steps } from '@htkv/store/internal';

import { notSupported, shardUncertain } from '../base/failure.ts';
import { EngineShard, ShardLocation, StoreShard, type Shard } from './shard.ts';

export class Shards {
  readonly #shards: Shard[] = [];
  readonly #gate = new Gate();
  readonly #stops: (() => void)[] = [];
  /** Whether all of them are engines, which are synchronous and can take snapshots. */
  areEngines = true;
  /** Whether other threads may write to them. */
  isShared = false;
  lastLossAt: number | undefined;
  /** The highest of the shards. */
  uncertainUpToVersion: number | undefined;

  add(store: KvStore): void {
    const index = this.#shards.length;
    checkShardStore(store);
    const { uncertainUpToVersion } = store.supports;
    if (uncertainUpToVersion !== undefined)
      this.uncertainUpToVersion = Math.max(this.uncertainUpToVersion ?? 0, uncertainUpToVersion);
    const location = new ShardLocation(store);
    const { base } = location;
    const shard = isKeySpace(base) ? new EngineShard(index, location, base) : new StoreShard(index, location);
    if (index === 0) this.areEngines = shard.isImmediate;
    if (shard.isImmediate !== this.areEngines) {
      throw new ArgumentTypeError(
        'the shards must be of one kind: ' +
          'either all SingleNodeEngine instances (or prefixed views of them), or none',
      );
    }
    if (isKeySpace(base))
      for (const { engine } of this.#shards as EngineShard[]) this.#stops.push(shareDevice(engine, base));
    this.#shards.push(shard);
  }

  /** Separates the engines, which outlive views of them. */
  end(): void {
    for (const stop of this.#stops.splice(0)) stop();
  }

  get all(): readonly Shard[] {
    return this.#shards;
  }

  /** Throws `STORAGE_READ_ONLY` if damage has made one shard read-only: the others could get their parts of a batch alone. */
  requireCertain(): void {
    if (this.uncertainUpToVersion !== undefined) throw shardUncertain();
  }

  at(index: number): Shard {
    return this.#shards[index]!;
  }

  /** Whether the shards can be watched; shards that consist of system keys cannot. */
  get areWatched(): boolean {
    return this.areEngines && this.#shards.every(({ location }) => isEngine(location.base));
  }

  /** Whether the shards are whole engines, not prefixed views. */
  get areWholeEngines(): boolean {
    return this.#shards.every(({ store }) => isEngine(store));
  }

  /** Calls `write`, which writes to one shard, while no steps run {@link alone} on it. */
  beside<Result>(shard: Shard, write: () => Awaitable<Result>): Awaitable<Result> {
    if (!this.areEngines) return this.#gate.pass(async () => write());
    return this.isShared ? withWriterLock((shard as EngineShard).engine, write) : write();
  }

  /**
   * Runs steps while nothing else writes to these shards. Those of engines run at once, so only other threads have to be kept out:
   * the engines are locked in the order of their indexes, and threads never wait for each other in a circle.
   */
  alone<Result>(shards: readonly Shard[], steps: () => Steps<Result>): Awaitable<Result> {
    if (!this.areEngines) return this.#gate.alone(() => run(steps()));
    if (!this.isShared) return runAtOnce(steps());
    const inOrder = shards.toSorted((left, right) => left.index - right.index);
    return locked(inOrder as readonly Shard[] as readonly EngineShard[], 0, () => runAtOnce(steps()));
  }
}

export function isStore(given: unknown): given is KvStore {
  return typeof (given as Partial<KvStore> | undefined)?.commit === 'function';
}

/** Throws a `TypeError` for anything but a store, and `ENGINE_UNSUPPORTED` for one that cannot be a shard. */
export function checkShardStore(store: KvStore): void {
  if (!isStore(store)) throw new ArgumentTypeError('each shard must be an open store');
  if (!store.supports.systemKeys)
    throw notSupported(
      'each shard must be a store that supports system keys (internal metadata), such as a SingleNodeEngine',
    );
  // Batches over several shards are kept apart by gates in this process.
  if (store.supports.replicated === true) throw notSupported('a cluster node cannot be used as a shard');
}

/** Calls `call` while this thread holds the writer locks of the engines from `next` on. */
function locked<Result>(shards: readonly EngineShard[], next: number, call: () => Result): Result {
  if (next === shards.length) return call();
  return withWriterLock(shards[next]!.engine, () => locked(shards, next + 1, call));
}

/** Lets calls through side by side, or one alone: a readers-writer lock for calls that return promises. */
class Gate {
  readonly #passing = new Set<Promise<unknown>>();
  /** Resolves when the call that is alone has ended. */
  #closed: Promise<void> | undefined;

  async pass<Result>(call: () => Promise<Result>): Promise<Result> {
    while (this.#closed !== undefined) await this.#closed;
    const passing = call();
    this.#passing.add(passing);
    try {
      return await passing;
    } finally {
      this.#passing.delete(passing);
    }
  }

  /** Runs `call` when all others have ended, and lets none through until it has. */
  async alone<Result>(call: () => Promise<Result>): Promise<Result> {
    while (this.#closed !== undefined) await this.#closed;
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#closed = promise;
    try {
      await Promise.allSettled(this.#passing);
      return await call();
    } finally {
      this.#closed = undefined;
      resolve();
    }
  }
}
