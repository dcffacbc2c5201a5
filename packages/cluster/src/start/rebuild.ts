/**
 * Repairs a replica whose device was full. The engine never uses the sequences and versions of rolled-back writes again, so
 * its positions would differ from those of the cluster. A copy that states those of the mark continues correctly. It needs no
 * other node, since all disks may have filled up together.
 */
import { errorCode } from '@htkv/state';

import { clusterFailure, USE_NEW_DIRECTORY } from '../base/failure.ts';
import type { Replica } from '../replica/replica.ts';
import type { Startup } from './startup.ts';

/** Whether the engine has counted writes after the mark. Throws `CLUSTER_REPLICA_CHANGED` if it has kept any. */
export async function hasLostWrites(replica: Replica): Promise<boolean> {
  if (!replica.hasMark) return false;
  const { engine } = replica;
  const { lastSequence, latestVersion } = replica.markedPosition;
  if (lastSequence === engine.latestSequence() && latestVersion === engine.latestVersion()) return false;
  const from = Math.max(lastSequence + 1, engine.commitLog.oldestSequence);
  const changes = engine.commitLog.read({ from, system: true, limit: 1 });
  const { done } = await changes.next();
  await changes.return();
  if (done === true) return true;
  throw replicaChanged();
}

/** Leaves the copy closed, in `directory.staging`. */
export async function rebuild(startup: Startup, old: Replica): Promise<void> {
  const { tasks } = startup;
  startup.report("rebuilding this node's replica, because it lost writes when the disk was full");
  const snapshot = await old.engine.takeSnapshot({
    valueOf: (_, entry) => {
      tasks.throwIfStopped();
      return entry;
    },
    hasValuesOutside: true,
    statedPosition: old.markedPosition,
  });
  try {
    await startup.buildReplica(async ({ engine }) => void (await engine.installSnapshot(snapshot)));
  } catch (error) {
    // A record is newer than the mark, and compaction had hidden that from the commit log.
    throw errorCode(error) === 'VALIDATION_RANGE' ? replicaChanged() : error;
  } finally {
    snapshot[Symbol.dispose]();
  }
}

function replicaChanged(): Error {
  const advice = `${USE_NEW_DIRECTORY}, or convert it to a plain store with \`htkvctl cluster leave\``;
  return clusterFailure('CLUSTER_REPLICA_CHANGED', advice);
}
