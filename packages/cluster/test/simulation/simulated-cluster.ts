/** Nodes on simulated hosts and a log in memory, in virtual time. Everything else is the code of production. */
import { ClusterStore, type ClusterOptions } from '@htkv/cluster';
import { MemoryLog } from '@htkv/cluster/testing';
import { RUN_SEED } from '@htkv/development/trials';
import { SeededRandom } from '@htkv/storage/testing';
import { expect } from 'vitest';

import { DATA_DIR, SimulatedHost } from './simulated-host.ts';
import { VirtualTime } from './virtual-time.ts';

export { DATA_DIR };

export interface SimulationOptions {
  readonly seed?: string;
  readonly logBytes?: number;
}

export class SimulatedCluster {
  readonly time = new VirtualTime();
  readonly log: MemoryLog;
  readonly random: SeededRandom;
  readonly warnings: string[] = [];
  /** The objects of a cold tier, and the least time that a request takes each way. */
  readonly bucket = new Map<string, Uint8Array>();
  bucketDelayMs = 0;
  objectsWritten = 0;
  readonly #hosts = new Map<string, SimulatedHost>();

  constructor({ seed = RUN_SEED, logBytes }: SimulationOptions) {
    this.log = new MemoryLog({ seed, logBytes, timers: this.time });
    this.random = new SeededRandom(seed);
  }

  host(name: string): SimulatedHost {
    const host = this.#hosts.get(name) ?? new SimulatedHost(this.time, this.log, this.random.fork(name));
    this.#hosts.set(name, host);
    return host;
  }

  /** Starts a node on the host of that name. It creates the log, unless `options` say otherwise. */
  open(name: string, options: Partial<ClusterOptions> = {}): Promise<ClusterStore> {
    const { log, environment } = this.host(name);
    const engine = { memoryBudget: 64 * 1024 * 1024, orderMemoryBudget: 16 * 1024 * 1024, ballastBytes: 0 };
    const onWarning = (message: string): number => this.warnings.push(message);
    return ClusterStore.open(
      { dataDir: DATA_DIR, node: name, log, create: {}, engine, onWarning, ...options },
      environment,
    );
  }

  /** Starts the nodes one after the other. */
  async openAll<const Names extends readonly string[]>(
    names: Names,
    options: Partial<ClusterOptions> = {},
  ): Promise<{ -readonly [At in keyof Names]: ClusterStore }> {
    const stores: ClusterStore[] = [];
    for (const name of names) stores.push(await this.open(name, options));
    return stores as { [At in keyof Names]: ClusterStore };
  }

  /** The first record that the log has. */
  async firstIndex(): Promise<number> {
    const connection = await this.log.connect('htkv', 'observer');
    return (await connection.state().finally(() => connection.close()))!.first;
  }

  /** Overwrites one short key until the log has none of its present records. */
  async writeUntilTrimmed(store: ClusterStore): Promise<void> {
    const connection = await this.log.connect('htkv', 'observer');
    const { last } = (await connection.state())!;
    while ((await connection.state())!.first <= last + 1) {
      await store.putMany(Array.from({ length: 8 }, () => ['filler', new Uint8Array(200)]));
    }
    connection.close();
  }
}

/** Runs `body` in virtual time. Its nodes need no closing. */
export function simulate(
  body: (cluster: SimulatedCluster) => Promise<void>,
  options: SimulationOptions = {},
): Promise<void> {
  const cluster = new SimulatedCluster(options);
  return cluster.time.run(() => body(cluster));
}

/** Expects the same position, keys, values, versions and times at each node. Nothing may be writing. */
export async function expectSame(...stores: readonly ClusterStore[]): Promise<void> {
  const entries = await Promise.all(stores.map(async (store) => store.fullEntries().toArray()));
  // One barrier in 1,024 advances the position. If it was among those of the reads, not every node may have applied it yet.
  const positions = new Set(stores.map(({ position }) => position));
  if (positions.size > 1) await Promise.all(stores.map((store) => store.reach()));
  const [first, ...others] = stores.map((store, at) => ({
    entries: entries[at],
    position: store.position,
    version: store.latestVersion(),
  }));
  for (const other of others) expect(other).toEqual(first);
}

/** The keys whose values a node holds itself. */
export function heldKeys({ replica }: ClusterStore, prefix = ''): string[] {
  const held = replica
    .heads({ prefix })
    .toArray()
    .filter(([, { outside }]) => outside !== true);
  return held.map(([key]) => text(key)!);
}

export function text(bytes: Uint8Array | undefined): string | undefined {
  return bytes && new TextDecoder().decode(bytes);
}
