/** The first half of a start: connects, and returns a replica from which the log continues. */
import { clusterFailure } from '../failure.ts';
import type { Log, LogServers, LogState } from '../log/log.ts';
import type { Replica } from '../replica/replica.ts';
import { fill } from './fill.ts';
import { findLog } from './find-log.ts';
import type { Startup } from './startup.ts';

export interface Joined {
  readonly log: Log;
  readonly replica: Replica;
  readonly state: LogState;
}

/** The caller closes the log and the replica. If this rejects, nothing is left open. */
export async function joinLog(startup: Startup): Promise<Joined> {
  const { directory } = startup;
  directory.recover();
  let replica = startup.openReplica();
  let log: Log | undefined;
  try {
    directory.discardFilling();
    const hasGap = await hasLostWrites(replica);
    log = await connect(startup);
    const state = await findLog(startup, log, replica);
    if (hasGap || !replica.hasMark || replica.index + 1 < state.first) {
      await fill(startup, log, replica);
      await replica.engine.close();
      directory.replace();
      replica = startup.openReplica();
    }
    return { log, replica, state };
  } catch (error) {
    log?.close();
    await replica.engine.close().catch(() => {});
    throw error;
  }
}

/**
 * Whether a full device has rolled back writes whose sequences the engine will not use again. Its positions would then differ
 * from those of the cluster. Throws `CLUSTER_REPLICA_CHANGED` if there are writes after the mark instead.
 */
async function hasLostWrites(replica: Replica): Promise<boolean> {
  const { engine } = replica;
  if (!replica.hasMark || replica.mark.position === engine.latestSequence()) return false;
  const changes = engine.commitLog.read({ from: replica.mark.position + 1, system: true, limit: 1 });
  const { done } = await changes.next();
  await changes.return();
  if (done === true) return true;
  const advice = 'empty it, and it fills itself; or keep it as a plain store with `htkvctl cluster leave`';
  throw clusterFailure('CLUSTER_REPLICA_CHANGED', advice);
}

async function connect(startup: Startup): Promise<Log> {
  const { options, tasks } = startup;
  const servers = options.log ?? (await loadNats(startup));
  return startup.retry(() => {
    const connected = servers.connect(options.name, options.node);
    return tasks.unlessStopped(connected).catch((error: unknown) => {
      // An aborted start does not wait for the connection.
      connected.then((log) => log.close()).catch(() => {});
      throw error;
    });
  });
}

async function loadNats({ options }: Startup): Promise<LogServers> {
  const { natsServers } = await import('../log/nats-log.ts');
  return natsServers(options.servers!, options.nats ?? {}, options.onWarning);
}
