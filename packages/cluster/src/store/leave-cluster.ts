/** Makes the directory of a stopped node a plain store again, with the cluster's entries and their versions. */
import { FOLLOWER_ONLY, skipAhead } from '@htkv/engine/internal';
import type { SingleInput } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/store';
import { ArgumentTypeError } from '@htkv/state/internal';
import { BACKUP_KEYS, countersAfter, Slices, type RestoredReplica } from '@htkv/store/internal';

import { clusterEnvironment, type ClusterEnvironment } from '../base/environment.ts';
import { clusterFailure } from '../base/failure.ts';
import { ReplicaDirectory } from '../replica/replica-directory.ts';
import { GRACE_MS, Replica } from '../replica/replica.ts';
import { CLUSTER, MARK } from '../replica/system-records.ts';
import { copyValues } from '../shards/copy-values.ts';
import { droppedKeys } from '../shards/header-pages.ts';
import { checkPath } from '../start/cluster-options.ts';

export interface LeaveOptions {
  /** Directories of other nodes, which supply the values that this one lacks. They are not modified. */
  readonly others?: readonly string[] | undefined;
  /** Deletes keys whose values are in none of the directories, instead of rejecting. Default: false. */
  readonly deleteMissing?: boolean | undefined;
}

export interface LeaveReport {
  /** The last cluster position applied to the store. */
  readonly position: number;
  /** The number of values restored from the directories in `others`. */
  readonly valuesRestored: number;
  /** The keys that `deleteMissing` has deleted. */
  readonly deletedKeys: readonly Uint8Array[];
}

const DELETES_PER_COMMIT = 1_000;

/**
 * Converts a node's directory to a standalone store. If the node ever dropped a value, the store is fully
 * compacted. `environment` is for simulations.
 *
 * Rejects with `CLUSTER_NOT_A_REPLICA`, with `CLUSTER_VALUE_UNAVAILABLE` if values are missing, with
 * `CLUSTER_WRONG_LOG` if one of `others` belongs to another cluster, with `CLUSTER_BEHIND` if one is further
 * ahead, or with any error from opening the engine.
 */
export async function leaveCluster(
  dataDir: string,
  options: LeaveOptions = {},
  environment: ClusterEnvironment = clusterEnvironment(),
): Promise<LeaveReport> {
  checkPath('dataDir', dataDir);
  checkKnownOptions(options, ['others', 'deleteMissing'], 'options');
  const { others = [], deleteMissing = false } = options;
  if (typeof deleteMissing !== 'boolean') throw new ArgumentTypeError('deleteMissing must be a boolean');
  if (!Array.isArray(others)) throw new ArgumentTypeError('others must be an array of directories');
  for (const other of others) checkPath('each element of others', other);

  const opened: Replica[] = [];
  const open = (path: string, readOnly: boolean): Replica => {
    const replica = new Replica({ dataDir: path, readOnly, createIfMissing: false }, environment);
    opened.push(replica);
    if (!replica.hasMark) throw clusterFailure('CLUSTER_NOT_A_REPLICA', path);
    return replica;
  };
  try {
    const directory = new ReplicaDirectory(dataDir, environment);
    directory.recover();
    const replica = open(dataDir, false);
    directory.discardStaging();
    const { id, position } = replica.mark;
    const sources = others.map((path: string) => {
      const { mark, engine } = open(path, true);
      if (mark.id !== id)
        throw clusterFailure('CLUSTER_WRONG_LOG', `${path} is a replica of another cluster`);
      if (mark.position <= position) return engine;
      throw clusterFailure(
        'CLUSTER_BEHIND',
        `${path} has later writes than ${dataDir}; run the command again with ${path} as the first directory`,
      );
    });
    const slices = new Slices(environment);
    const { copied, missing } = await copyValues(replica, sources, slices);
    if (missing > 0 && !deleteMissing) {
      const advice = 'also list the directories of the other nodes, or use --delete-missing if they are lost';
      throw clusterFailure('CLUSTER_VALUE_UNAVAILABLE', `${missing} values are on other nodes; ${advice}`);
    }
    const deletedKeys = missing > 0 ? await deleteDropped(replica, slices) : [];
    [directory.logId, directory.needsRefill] = [undefined, false];
    await skipPastCluster(replica, directory.restored, environment.systemTime());
    deleteRecords(replica);
    await removeStubs(replica);
    await replica.engine.close();
    directory.forgetRestore();
    return { position, valuesRestored: copied, deletedKeys };
  } finally {
    for (const { engine } of opened) await engine.close().catch(() => {});
  }
}

/** The cluster may have got further than this directory, as it has after a backup. */
async function skipPastCluster(
  replica: Replica,
  restored: RestoredReplica | undefined,
  now: number,
): Promise<void> {
  const { engine, time } = replica;
  const own = { sequence: engine.latestSequence(), version: engine.latestVersion() };
  const { sequence, version } = countersAfter([own], time, now);
  await skipAhead(
    engine,
    Math.max(sequence, restored?.sequence ?? 0),
    Math.max(version, restored?.version ?? 0),
  );
  if (restored === undefined) return;
  const value = JSON.stringify({ note: restored.note });
  commit(replica, [{ type: 'set', system: BACKUP_KEYS.system, key: BACKUP_KEYS.record, value }]);
}

function commit({ engine, time }: Replica, commands: readonly SingleInput[]): void {
  engine.applyCommitsSync([{ type: 'batch', commands }], { now: time });
}

async function deleteDropped(replica: Replica, slices: Slices): Promise<Uint8Array[]> {
  const deleted: Uint8Array[] = [];
  for await (const keys of droppedKeys(replica.engine, slices)) {
    commit(
      replica,
      keys.map((key) => ({ type: 'delete', key })),
    );
    deleted.push(...keys);
  }
  return deleted;
}

/** Deletes the cluster's system keys. The mark goes last, so that the call can be repeated after a crash. */
function deleteRecords(replica: Replica): void {
  for (const range of [{ lt: MARK }, { gt: MARK }]) {
    for (;;) {
      const keys = replica.records.keys({ ...range, limit: DELETES_PER_COMMIT }).toArray();
      if (keys.length === 0) break;
      commit(
        replica,
        keys.map((key) => ({ type: 'delete', system: CLUSTER, key })),
      );
    }
  }
  commit(replica, [
    { type: 'delete', system: CLUSTER, key: MARK },
    { type: 'delete', ...FOLLOWER_ONLY },
  ]);
}

/**
 * Compacts the stubs away: `hasValuesOutside` stays true until no record has a stub, not even an expired or
 * overwritten one.
 */
async function removeStubs({ engine }: Replica): Promise<void> {
  if (!engine.stats().hasValuesOutside) return;
  const snapshot = engine.snapshot();
  snapshot[Symbol.dispose]();
  // Lets compaction forget all that has expired by now.
  engine.applyCommitsSync([], { now: snapshot.timestamp + GRACE_MS });
  await engine.runCompactionNow({ whole: true });
}
