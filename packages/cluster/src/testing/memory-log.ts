/** Log servers in memory, for tests of programs that use a cluster: pass one as `log` to each `ClusterStore.open`. */
import { nodeEnvironment } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/store';

import type { Log, LogServers } from '../log/log.ts';
import { MemoryConnection, type MemoryServers } from './memory-connection.ts';
import { MemoryNetwork, type NetworkFaults, type NetworkTimers } from './memory-network.ts';

export interface MemoryLogOptions {
  /** The random seed that determines which messages are affected by faults. */
  readonly seed?: string | undefined;
  /** Overrides `create.logBytes` for each log, so that a few writes can trigger trimming. */
  readonly logBytes?: number | undefined;
  /** A simulated clock and timers. Default: real time. */
  readonly timers?: NetworkTimers | undefined;
}

export class MemoryLog implements LogServers {
  readonly #servers: MemoryServers;

  constructor(options: MemoryLogOptions = {}) {
    checkKnownOptions(options, ['seed', 'logBytes', 'timers'], 'options');
    const { seed = '', logBytes, timers = nodeEnvironment() } = options;
    const network = new MemoryNetwork(seed, timers);
    this.#servers = {
      network,
      logBytes,
      streams: new Map(),
      connections: new Set(),
      isDown: false,
      clockAheadMs: 0,
    };
  }

  /** The network faults to inject. Default: none. */
  get faults(): NetworkFaults {
    return this.#servers.network.faults;
  }

  set faults(faults: NetworkFaults) {
    checkKnownOptions(faults, ['loss', 'duplication', 'delayMs', 'bytesPerSecond'], 'faults');
    this.#servers.network.faults = faults;
  }

  /** Whether the log has lost its quorum. It then stops responding, but nodes can still reach each other. */
  get isDown(): boolean {
    return this.#servers.isDown;
  }

  set isDown(isDown: boolean) {
    this.#servers.isDown = isDown;
  }

  /** How far the log leader's clock is ahead, in milliseconds. */
  get clockAheadMs(): number {
    return this.#servers.clockAheadMs;
  }

  set clockAheadMs(aheadMs: number) {
    this.#servers.clockAheadMs = aheadMs;
  }

  /** Drops all messages to and from a node until {@link rejoin}. */
  isolate(node: string): void {
    this.#servers.network.isolated.add(node);
  }

  rejoin(node: string): void {
    this.#servers.network.isolated.delete(node);
  }

  /** Permanently deletes a cluster's log. */
  destroy(cluster = 'htkv'): void {
    this.#servers.streams.delete(cluster);
  }

  /** For `ClusterStore.open`. */
  async connect(cluster: string, node: string): Promise<Log> {
    if (this.#servers.network.isolated.has(node)) throw new Error('no log server responds');
    return new MemoryConnection(this.#servers, cluster, node);
  }
}
