/** What a node of a cluster and a cold tier on it use of each other. Neither package imports the other. */
import type { Commit, CommitOptions, Entry, KvStore, SingleInput } from '@htkv/store';
import { hasMembers } from '@htkv/store/internal';

import type { SingleNodeEngine } from '../engine/single-node-engine.ts';
import type { PortableSnapshot } from '../portable-snapshot/portable-snapshots.ts';

/** How a node reads offloaded values. */
export interface OffloadedReader {
  /** The value at the pointer of `entry`. */
  read(entry: Entry): Promise<Uint8Array>;
  /** Called after each read of a single key; `value` is given if it came from {@link read}. */
  onRead(key: Uint8Array, entry: Entry, value?: Uint8Array): void;
  /** Called with the error of a read whose entry has not changed meanwhile. */
  onFailure(error: Error): void;
  /** Called when the log has brought a value back, which any node may have read. */
  onReturn(key: Uint8Array): void;
}

/** What a node of a cluster offers a tier, under {@link TIER_PORT}. */
export interface TierPort {
  readonly replica: SingleNodeEngine;
  readonly node: string;
  readonly logId: string;
  readonly valueBytesMax: number;
  /** The number of commands on user keys that the replica has applied, without moves. */
  readonly writes: number;
  /** The time of the log. */
  now(): number;
  every(pauseMs: number, name: string, task: () => unknown): void;
  /** Undefined detaches the reader. */
  attach(reader: OffloadedReader | undefined): void;
  /** Whether every node keeps all values that are not offloaded, instead of those of its shards. */
  keepAllValues(keeps: boolean): Promise<void>;
  /** A commit through the log, which may have moves. */
  commit(commands: readonly SingleInput[], options: CommitOptions): Promise<Commit>;
  /** A backup with the offloaded values in it. */
  takeFullSnapshot(): Promise<PortableSnapshot>;
}

export const TIER_PORT: unique symbol = Symbol.for('htkv.cluster.tier-port');

/** The port of a node; undefined for any other store. */
export function tierPortOf(store: KvStore): TierPort | undefined {
  return hasMembers<{ readonly [TIER_PORT]: TierPort }>(store, TIER_PORT) ? store[TIER_PORT] : undefined;
}
