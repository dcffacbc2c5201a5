/** The links between nodes and log servers in memory. Messages are lost, repeated and delayed as a seed decides. */
import { createHash } from 'node:crypto';

import type { Environment } from '@htkv/engine';

export interface NetworkFaults {
  /** The probability that a message is lost. */
  readonly loss?: number | undefined;
  /** The probability that a message arrives twice. */
  readonly duplication?: number | undefined;
  /**
   * The maximum normal message delay. One message in fifty is delayed up to 100 times as long. Messages can
   * arrive out of order.
   */
  readonly delayMs?: number | undefined;
  /** The bandwidth of each node's link. Messages are queued in order. */
  readonly bytesPerSecond?: number | undefined;
}

export type NetworkTimers = Pick<Environment, 'soon' | 'later' | 'systemTime'>;

export class MemoryNetwork {
  faults: NetworkFaults = {};
  readonly isolated: Set<string> = new Set();
  readonly timers: NetworkTimers;
  /** The messages that each node's link is busy with, in order. */
  readonly #queues = new Map<string, (() => void)[]>();
  #state: number;

  constructor(seed: string, timers: NetworkTimers) {
    this.#state = createHash('sha256').update(seed).digest().readUInt32LE();
    this.timers = timers;
  }

  /** Sends a message of `bytes` to or from `node`. */
  send(node: string, deliver: () => void, bytes = 0): void {
    const { bytesPerSecond = Infinity } = this.faults;
    const queue = this.#queues.get(node) ?? [];
    if (queue.length === 0 && (bytes === 0 || bytesPerSecond === Infinity))
      return this.#travel(node, deliver);
    const transmit = (): void =>
      void this.timers.later((1_000 * bytes) / (this.faults.bytesPerSecond ?? Infinity), () => {
        queue.shift();
        queue[0]?.();
        this.#travel(node, deliver);
      });
    this.#queues.set(node, queue);
    if (queue.push(transmit) === 1) transmit();
  }

  #travel(node: string, deliver: () => void): void {
    const { loss = 0, duplication = 0, delayMs = 0 } = this.faults;
    if (this.isolated.has(node) || this.random() < loss) return;
    for (let copies = this.random() < duplication ? 2 : 1; copies > 0; copies -= 1) {
      if (delayMs === 0) this.timers.soon(deliver);
      else this.timers.later(Math.ceil(this.random() * delayMs * (this.random() < 0.02 ? 100 : 1)), deliver);
    }
  }

  /** A random number from 0 to below 1: a counter, mixed with the finalizer of MurmurHash3. */
  random(): number {
    this.#state = (this.#state + 0x9e3779b9) | 0;
    let hash = Math.imul(this.#state ^ (this.#state >>> 16), 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32;
  }
}
