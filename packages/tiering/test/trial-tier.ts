/** A tier under test: engines in a directory of their own, an object store in memory, and a clock that a test moves. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { systemTime } from '@htkv/development/real-time';
import { SingleNodeEngine, type KvStore, type StoreConfig } from '@htkv/engine';
import { ShardedStore } from '@htkv/sharding';
import { TieredStore, type TierSettings } from '@htkv/tiering';
import { MemoryObjects } from '@htkv/tiering/testing';

export class TrialTier {
  readonly objects = new MemoryObjects();
  readonly engine: SingleNodeEngine;
  /** Steps of moves so far, by their names. */
  readonly steps: string[] = [];
  now: number = systemTime();

  readonly directory = mkdtempSync(join(tmpdir(), 'htkv-tier-'));

  readonly #config: StoreConfig;
  readonly #sharded: ShardedStore[] = [];

  constructor(config: StoreConfig = {}) {
    this.#config = { memoryBudget: 2 ** 20, workerThreads: 0, ...config };
    this.engine = this.#openEngine('store');
  }

  /** Shards in `folder`, beside the engine. */
  async shards(count: number, folder = 'shards'): Promise<ShardedStore> {
    const open = async (index: number): Promise<KvStore> => this.#openEngine(`${folder}/${index}`);
    const first = await Promise.all(Array.from({ length: count }, (_, index) => open(index)));
    const store = await ShardedStore.open(first, { open });
    this.#sharded.push(store);
    return store;
  }

  open(settings: Partial<TierSettings> = {}, below: KvStore = this.engine): Promise<TieredStore> {
    return TieredStore.open(below, {
      objects: this.objects,
      intervalMs: 0,
      valueBytesMin: 0,
      now: () => this.now,
      onStep: (name) => void this.steps.push(name),
      ...settings,
    });
  }

  /** Number of objects with values. */
  get objectCount(): number {
    return [...this.objects.objects.keys()].filter((name) => name !== 'owner').length;
  }

  async close(): Promise<void> {
    for (const store of [this.engine, ...this.#sharded]) await store.close();
    rmSync(this.directory, { recursive: true });
  }

  #openEngine(folder: string): SingleNodeEngine {
    return SingleNodeEngine.openSync({ dataDir: join(this.directory, folder), ...this.#config });
  }
}
