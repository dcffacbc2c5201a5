/** What a continuous backup uses of a store that several processes have open, of which one ships at a time. */
import type { KvStore } from '@htkv/store';
import { backendOf } from '@htkv/store/internal';

import type { SingleNodeEngine } from '../engine/single-node-engine.ts';
import type { PortableSnapshot } from '../portable-snapshot/portable-snapshots.ts';

/** What the other processes ask of the one that ships. `start` has the options of a backup that the owner does not run yet. */
export type BackupRequest = 'stats' | 'flush' | { readonly start: string };

/** Resolves with plain data that JSON can carry, and never rejects. */
export type BackupResponder = (request: BackupRequest) => Promise<unknown>;

/** Runs a backup for the guests of an owner that has none of its own. */
export interface BackupHost {
  start(options: string): Promise<void>;
  /** Ships the remaining writes. */
  close(): Promise<void>;
}

/** A node of a cluster. Its replica has the sequences of every other node, and may lack long values that were written earlier. */
export interface ClusterSeat {
  readonly logId: string;
  readonly replica: SingleNodeEngine;
  /** Writes through the cluster's log. */
  readonly store: KvStore;
  /** A snapshot of the replica, with the values that it has dropped. */
  takeSnapshot(): Promise<PortableSnapshot>;
  /** Throws if another node may have taken over. */
  requireTurn(): void;
}

/** What a shared store or a node offers as the `backupPort` of its backend. */
export interface BackupPort {
  readonly seat: ClusterSeat | undefined;
  /** Set while this process has a backup of the store. */
  responder: BackupResponder | undefined;
  host?: BackupHost | undefined;
  /** Takes the turn if it is free. Resolves with the engine to ship; undefined if another process has the turn. */
  claim(): Promise<SingleNodeEngine | undefined>;
  /** Lets another process have the turn, if one can. */
  release(): Promise<void>;
  /** Takes the turn from another node of a cluster. The owner of a shared store cannot be replaced. */
  takeOver?(): Promise<void>;
  /**
   * Asks the process that has the turn, which may be this one; undefined if it has no backup, or does not respond. It gets
   * `flush` once it has all writes so far. `stats` is asked once a second.
   */
  ask(request: BackupRequest, signal: AbortSignal): Promise<unknown>;
}

export function backupPortOf(store: KvStore): BackupPort | undefined {
  return backendOf(store).backupPort() as BackupPort | undefined;
}

/**
 * The `BackupStats` of a shared store or a node; undefined without a backup. This process knows if its backup does not run
 * anywhere. Without a backup of its own, it asks the owner.
 */
export async function askBackupStats(store: KvStore): Promise<unknown> {
  const port = backupPortOf(store);
  const response = await (port?.responder?.('stats') ?? port?.ask('stats', new AbortController().signal));
  return (response as { readonly stats: unknown } | undefined)?.stats;
}
