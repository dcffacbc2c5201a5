/**
 * Installs a snapshot of a running node, when the replica is damaged or the log no longer reaches back to it. The new replica
 * is built beside the old one, which may hold the only copy of some values. If both do not fit, the old one is removed first,
 * provided that running nodes hold every value.
 */
import { SingleNodeEngine } from '@htkv/engine';
import { isDamage, systemKeysOf } from '@htkv/engine/internal';
import { errorCode } from '@htkv/state';

import { USE_NEW_DIRECTORY } from '../base/failure.ts';
import type { Log, LogState } from '../log/log.ts';
import { rollCall, type NodeReport } from '../peers/roll-call.ts';
import type { Replica } from '../replica/replica.ts';
import { CLUSTER, decodeMark, MARK, type Mark } from '../replica/system-records.ts';
import { copyValues } from '../shards/copy-values.ts';
import { serveOldEntries, type EntryCopy, type ReplicaReader } from '../shards/entry-requests.ts';
import { receiveSnapshot } from '../shards/transfers.ts';
import { randomId, type Startup } from './startup.ts';

/** After a second copy did not fit, it is tried again once the device has so much more space. */
const GAIN_BYTES = 1024 * 1024;

class NoSpaceForCopy extends Error {}

/**
 * Leaves the new replica closed, in `directory.staging`. Waits until a node has the state before the log's first record. The
 * old replica is closed, and the caller has the directory's lock.
 */
export async function fill(startup: Startup, log: Log, { copies }: LogState, hasOld: boolean): Promise<void> {
  const { options, environment, directory } = startup;
  let old = hasOld ? openOld(startup) : undefined;
  const closeOld = async (): Promise<void> => {
    const closing = old;
    old = undefined;
    await closing?.close();
  };
  // A node without a usable replica responds too, so that the others do not wait for its copy of a damaged key.
  const mark = old === undefined || directory.hasDiverged ? undefined : markOf(old);
  let read: ReplicaReader | undefined = (key, system) => old && mark && copyOf(old, mark, key, system);
  serveOldEntries(log, options.node, mark?.index ?? 0, () => read);
  /** The spare bytes with which a second copy has failed. */
  let tooFewBytes = -Infinity;
  const attempt = async (): Promise<void> => {
    const sources = await findSources(startup, log);
    if (sources.length === 0) {
      const reason = 'no running node has the data that this node needs to copy';
      const isDamaged = hasOld && (directory.needsRefill || old?.stats().recovery.findings !== undefined);
      throw new Error(
        isDamaged
          ? `this replica is damaged, and ${reason}; start another node, or see docs/operate/damage.md`
          : `${reason}; start another node`,
      );
    }
    const spareBytes = startup.spareBytes();
    const mayFit = old !== undefined && spareBytes > tooFewBytes + GAIN_BYTES;
    if (hasOld && !(mayFit && spareBytes >= bytesOf(old!)) && haveAllValues(sources, copies)) {
      startup.report('removing the old replica, whose values the other nodes hold');
      await closeOld();
      hasOld = false;
      directory.replace();
    } else if (hasOld && !mayFit) {
      const [problem, remedy] =
        old === undefined ? ['cannot be read', ''] : ['leaves no space for a second copy', 'free space, '];
      throw new Error(
        `cannot replace this node's replica: it ${problem}, and may hold the only copy of some values; ` +
          `start all other nodes, ${remedy}or ${USE_NEW_DIRECTORY}`,
      );
    }
    const { node } = sources[environment.randomBytes(1)[0]! % sources.length]!;
    startup.report(`copying the data from ${node}`);
    try {
      await startup.buildReplica((replica) => install(startup, log, node, replica, old));
    } catch (error) {
      if (!hasOld || !(error instanceof NoSpaceForCopy || errorCode(error) === 'STORAGE_NO_SPACE'))
        throw error;
      tooFewBytes = spareBytes;
      throw new NoSpaceForCopy('the device has no space for a second copy of the replica; free disk space');
    }
  };
  try {
    await startup.retry(attempt);
  } finally {
    read = undefined;
    await closeOld();
  }
}

/** Whether a replica that has to be rebuilt is better filled: a second copy would not fit, and the others hold every value. */
export async function isDispensable(
  startup: Startup,
  log: Log,
  { copies }: LogState,
  { engine }: Replica,
): Promise<boolean> {
  return startup.spareBytes() < bytesOf(engine) && haveAllValues(await findSources(startup, log), copies);
}

/** Whether the nodes of `reports` together hold every value. */
function haveAllValues(reports: readonly NodeReport[], copies: number): boolean {
  return reports.some(({ whole, members, isDamaged }) => {
    if (members === undefined || isDamaged) return false;
    const lacking = members.filter(
      (member) => !reports.some((report) => report.node === member && report.whole === whole),
    );
    return lacking.length < Math.min(copies, members.length);
  });
}

/** The running nodes from whose state the log continues. Those that know of damage only if there are no others. */
export async function findSources({ tasks }: Startup, log: Log): Promise<NodeReport[]> {
  const first = (await tasks.unlessStopped(log.state().catch(() => undefined)))?.first ?? Infinity;
  const sources = (await tasks.unlessStopped(rollCall(log, 0))).filter(({ index }) => index + 1 >= first);
  const undamaged = sources.filter(({ isDamaged }) => !isDamaged);
  return undamaged.length > 0 ? undamaged : sources;
}

async function install(
  startup: Startup,
  log: Log,
  source: string,
  replica: Replica,
  old: SingleNodeEngine | undefined,
): Promise<void> {
  const { options, environment, tasks } = startup;
  // The only copy may use all of the device: the others may be as full, and need this node to take deletes.
  const requireSpace = (bytes: number): void => {
    if (old !== undefined && startup.spareBytes() < bytes) throw new NoSpaceForCopy();
  };
  async function* pieces(): AsyncGenerator<Uint8Array, void, undefined> {
    const attempt = { id: randomId(environment), target: options.node };
    for await (const piece of receiveSnapshot(log, tasks, source, attempt)) {
      requireSpace(piece.length);
      yield piece;
    }
  }
  await replica.engine.installSnapshot(pieces());
  replica.load();
  if (old === undefined) return;
  const afterStep = (): Promise<void> => {
    requireSpace(0);
    return tasks.unlessStopped(tasks.afterStep());
  };
  await copyValues(replica, [old], { afterStep });
}

/** The old replica, for its values; undefined if it is too damaged to open. */
function openOld({ options, environment }: Startup): SingleNodeEngine | undefined {
  const { dataDir, engine } = options;
  const config = { dataDir, memoryBudget: engine.memoryBudget, readOnly: true, tolerateDamage: true };
  try {
    // With a clock at 0, entries expire by the latest time that the store has recorded.
    return SingleNodeEngine.openSync({ ...config, clock: () => 0 }, environment);
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}

function markOf(old: SingleNodeEngine): Mark | undefined {
  try {
    const bytes = old.system(CLUSTER).get(MARK);
    return bytes && decodeMark(bytes);
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}

/** Reads the old replica, unless it may have lost writes or has some after its mark. */
function copyOf(old: SingleNodeEngine, mark: Mark, key: Uint8Array, system?: true): EntryCopy | undefined {
  if (mark.position !== old.latestSequence() || old.supports.uncertainUpToVersion !== undefined)
    return undefined;
  const entry = (system === true ? systemKeysOf(old) : old).getHeld(key);
  return entry && { index: mark.index, entry };
}

function bytesOf(engine: SingleNodeEngine): number {
  const { logBytes, valueBytes } = engine.stats();
  return logBytes + valueBytes;
}
