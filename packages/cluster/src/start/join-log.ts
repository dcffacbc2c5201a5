/** The first half of a start: connects, and returns a replica from which the log continues. */
import { LogWentBack } from '../base/failure.ts';
import type { Log, LogServers, LogState } from '../log/log.ts';
import { LOG_WENT_BACK } from '../replica/replica-directory.ts';
import type { Replica } from '../replica/replica.ts';
import { fill } from './fill.ts';
import { findLog } from './find-log.ts';
import { hasLostWrites, rebuild } from './rebuild.ts';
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
    directory.discardStaging();
    if (!replica.hasMark) directory.logWentBack = false;
    if (directory.logWentBack)
      throw new LogWentBack(`an earlier start has recorded that in ${LOG_WENT_BACK}`);
    const hasGap = await hasLostWrites(replica);
    log = await connect(startup);
    const state = await findLog(startup, log, replica);
    const isBehind = !replica.hasMark || replica.index + 1 < state.first;
    if (isBehind || hasGap) {
      await (isBehind ? fill(startup, log, replica) : rebuild(startup, replica));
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
