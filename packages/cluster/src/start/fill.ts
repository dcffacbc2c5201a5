/**
 * Installs a snapshot of a running node, when the log no longer reaches back to its replica. The new replica
 * is built beside the old one, which may hold the only copy of some values.
 */
import type { Log } from '../log/log.ts';
import { rollCall } from '../peers/roll-call.ts';
import type { Replica } from '../replica/replica.ts';
import { copyValues } from '../shards/copy-values.ts';
import { receiveSnapshot } from '../shards/transfers.ts';
import { randomId, type Startup } from './startup.ts';

/**
 * Leaves the new replica closed, in `directory.staging`. Waits until a node has the state before the log's
 * first record.
 */
export function fill(startup: Startup, log: Log, old: Replica): Promise<void> {
  const { options, environment, tasks } = startup;
  return startup.retry(async () => {
    const first = (await tasks.unlessStopped(log.state()))?.first ?? Infinity;
    const sources = (await tasks.unlessStopped(rollCall(log, 0))).filter(({ index }) => index + 1 >= first);
    if (sources.length === 0)
      throw new Error('no running node has the state before the first record of the log');
    const source = sources[environment.randomBytes(1)[0]! % sources.length]!.node;
    startup.report(`filling this node from ${source}`);
    await startup.buildReplica(async (replica) => {
      const attempt = { id: randomId(environment), target: options.node };
      await replica.engine.installSnapshot(receiveSnapshot(log, tasks, source, attempt));
      replica.load();
      const pause = (): Promise<void> => tasks.unlessStopped(tasks.nextTurn());
      if (old.hasMark) await copyValues(replica, [old.engine], pause);
    });
  });
}
