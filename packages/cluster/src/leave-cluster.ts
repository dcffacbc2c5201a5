/** Makes the directory of a stopped node a plain store again, with the cluster's versions and positions. */
import type { SingleInput } from '@htkv/engine';
import { checkKnownOptions } from '@htkv/engine/store';
import { ArgumentTypeError } from '@htkv/state';

import { clusterEnvironment, type ClusterEnvironment } from './environment.ts';
import { clusterFailure } from './failure.ts';
import { ReplicaDirectory } from './replica/replica-directory.ts';
import { GRACE_MS, Replica } from './replica/replica.ts';
import { CLUSTER, FOLLOWER_ONLY, MARK } from './replica/system-records.ts';
import { copyValues } from './shards/copy-values.ts';
import { checkPath } from './start/cluster-options.ts';

export interface LeaveOptions {
  /** Directories of other nodes, from which values are taken that this one has dropped. They are only read. */
  readonly others?: readonly string[] | undefined;
}

export interface LeaveReport {
  /** The cluster's position that the store has. */
  readonly position: number;
  /** Values that came from the other directories. */
  readonly valuesRestored: number;
}

const DELETES_PER_COMMIT = 1_000;

/**
 * A store that has ever dropped a value is compacted as a whole. Rejects with `CLUSTER_NOT_A_REPLICA`, `CLUSTER_VALUE_UNAVAILABLE` if values
 * are missing, `CLUSTER_WRONG_LOG` or `CLUSTER_BEHIND` if one of `others` is of another cluster or further ahead, and as opening
 * an engine does. `environment` is for simulations.
 */
export async function leaveCluster(
  dataDir: string,
  options: LeaveOptions = {},
  environment: ClusterEnvironment = clusterEnvironment(),
): Promise<LeaveReport> {
  checkPath('dataDir', dataDir);
  checkKnownOptions(options, ['others'], 'options');
  const { others = [] } = options;
  if (!Array.isArray(others)) throw new ArgumentTypeError('expected others to be an array of directories');
  for (const other of others) checkPath('each of others', other);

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
    directory.discardFilling();
    const { id, position } = replica.mark;
    const sources = others.map((path: string) => {
      const { mark, engine } = open(path, true);
      if (mark.id !== id)
        throw clusterFailure('CLUSTER_WRONG_LOG', `${path} is a replica of another cluster`);
      if (mark.position <= position) return engine;
      throw clusterFailure('CLUSTER_BEHIND', `${path} has later writes; name that directory first`);
    });
    const { copied, missing } = await copyValues(replica, sources, () => new Promise(environment.soon));
    if (missing > 0) {
      const advice = 'name the directories of the other nodes too';
      throw clusterFailure('CLUSTER_VALUE_UNAVAILABLE', `${missing} values are on other nodes; ${advice}`);
    }
    deleteRecords(replica);
    await removeStubs(replica);
    await replica.engine.close();
    return { position, valuesRestored: copied };
  } finally {
    for (const { engine } of opened) await engine.close().catch(() => {});
  }
}

/** The mark goes last, so that the call can be repeated after a crash. */
function deleteRecords({ engine, records, time }: Replica): void {
  const commit = (commands: readonly SingleInput[]): void =>
    void engine.applyCommitsSync([{ type: 'batch', commands }], { now: time });
  for (const range of [{ lt: MARK }, { gt: MARK }]) {
    for (;;) {
      const keys = records.keys({ ...range, limit: DELETES_PER_COMMIT }).toArray();
      if (keys.length === 0) break;
      commit(keys.map((key) => ({ type: 'delete', system: CLUSTER, key })));
    }
  }
  commit([
    { type: 'delete', system: CLUSTER, key: MARK },
    { type: 'delete', ...FOLLOWER_ONLY },
  ]);
}

/** A store counts as having values outside until no record has a stub, not even an expired or overwritten one. */
async function removeStubs({ engine }: Replica): Promise<void> {
  if (!engine.stats().hasValuesOutside) return;
  const snapshot = engine.snapshot();
  snapshot[Symbol.dispose]();
  // Lets compaction forget all that has expired by now.
  engine.applyCommitsSync([], { now: snapshot.timestamp + GRACE_MS });
  await engine.runCompactionNow({ whole: true });
}
