/** Finds or creates the log, and checks that this directory and this name may join it. */
import type { SingleNodeEngine } from '@htkv/engine';
import { skipAhead, systemKeysOf, type KeySpace } from '@htkv/engine/internal';
import { SHARD_KEYS, TIER_KEYS } from '@htkv/store/internal';

import { clusterFailure, LogWentBack } from '../base/failure.ts';
import type { Log, LogState } from '../log/log.ts';
import { originOf, withOrigin } from '../log/origin.ts';
import { VERSION_MAX } from '../replica/check-commit.ts';
import type { Replica } from '../replica/replica.ts';
import { headerPages } from '../shards/header-pages.ts';
import { randomId, type Startup } from './startup.ts';

const COPIES = 3;
const NAME_CHECK_MS = 1_000;
const KEEP = 'keep this directory, which may be the only copy of its data';
const NOTHING = new Uint8Array();
/** The highest version that an adopted store may have; it leaves the counter 2^51 versions. */
const ADOPTED_VERSION_MAX = 1.5 * VERSION_MAX;

/** Binds `log` to the log that it finds. Waits while there is none. `replica` is undefined if it is damaged. */
export async function findLog(startup: Startup, log: Log, replica: Replica | undefined): Promise<LogState> {
  const { options, environment, tasks, directory } = startup;
  const { name, node, create, copies = COPIES } = options;
  const ownId =
    replica?.hasMark === true ? replica.mark.id : replica === undefined ? directory.logId : undefined;
  const isPlain = replica?.hasMark === false && replica.engine.latestVersion() > 0;
  if (isPlain) await checkPlainStore(startup, replica.engine);
  // The founder includes the store's position, so that a store which was written to after a failed start is
  // not taken for the same.
  const founder = isPlain ? `${node}@${replica.engine.latestSequence()}` : '';
  const state = await startup.retry(async () => {
    let found = await tasks.unlessStopped(log.state());
    if (found !== undefined) return found;
    // A replica never creates a log: another one may have applied more of the lost one.
    if (ownId !== undefined)
      throw new Error(
        `the log of ${name} is missing; if it is lost, or this directory is a restored backup, stop the node and run \`htkvctl cluster leave\` on the directory`,
      );
    if (create !== undefined && (isPlain || !create.fromData)) {
      const id = isPlain ? randomId(environment) : withOrigin(randomId(environment));
      const settings = { id, copies, founder, bytesMax: create.logBytes };
      await tasks.unlessStopped(log.create(settings, create.logReplicas));
      found = await tasks.unlessStopped(log.state());
    }
    if (found !== undefined) return found;
    throw new Error(
      `the cluster ${name} has no log yet; to restore or convert a store, start the node that holds it with CLUSTER_CREATE=from-data; run \`htkv-server init\` only to create an empty cluster`,
    );
  });
  if (ownId !== undefined && ownId !== state.id) {
    const advice =
      'check the log server URLs and the cluster name; ' +
      'if the original log is lost, recover the data in this directory with `htkvctl cluster leave`';
    throw clusterFailure(
      'CLUSTER_WRONG_LOG',
      `it is a replica of another cluster, or of an earlier log of ${name}; ${advice}`,
    );
  }
  if (
    replica?.hasMark === true &&
    state.first <= replica.index &&
    replica.isTooLate(state.first, state.firstTime)
  )
    throw new LogWentBack(
      'its first record is later in time than the last one that this node applied, ' +
        'so the log was probably recreated',
    );
  if (isPlain && (state.founder !== founder || state.last > 1)) {
    const advice = `${KEEP}. To serve that data, start all nodes with an unused cluster name and CLUSTER_CREATE=from-data, the others in new directories`;
    throw clusterFailure(
      'CLUSTER_WRONG_LOG',
      `it holds a plain store, but the cluster ${name} already exists; ${advice}`,
    );
  }
  if (options.copies !== undefined && options.copies !== state.copies) {
    throw clusterFailure(
      'CLUSTER_CONFIG',
      `the log was created with ${state.copies} copies, not ${options.copies}; set copies (CLUSTER_COPIES) to ${state.copies}, or omit it`,
    );
  }
  log.bind(state.id);
  await claimName(startup, log);
  if (isPlain) await replica.begin(state.id, 1);
  else if (replica?.hasMark === false && state.first === 1) await beginEmpty(replica, state.id);
  return state;
}

/** An unused directory that is past the origin stays without a mark, and is filled from another node. */
async function beginEmpty(replica: Replica, id: string): Promise<void> {
  const origin = originOf(id);
  if (replica.engine.latestSequence() > origin) return;
  if (origin > 0) await skipAhead(replica.engine, origin, 0);
  await replica.begin(id, 0);
}

/** Refuses to start beside a process that responds under this name. One that does not respond is fenced by the first entry. */
async function claimName({ options, tasks }: Startup, log: Log): Promise<void> {
  const subject = `name.${options.node}`;
  const response = await tasks.unlessStopped(log.ask(subject, NOTHING, NAME_CHECK_MS).catch(() => undefined));
  if (response !== undefined) {
    throw clusterFailure(
      'CLUSTER_NAME_TAKEN',
      `a node named ${options.node} is running; stop it, or give this node another name`,
    );
  }
  log.serve(subject, async () => {
    tasks.throwIfStopped();
    return Uint8Array.of(0);
  });
}

async function checkPlainStore({ options, tasks }: Startup, engine: SingleNodeEngine): Promise<void> {
  const refuse = (reason: string): never => {
    throw clusterFailure('CLUSTER_UNSUPPORTED_STORE', reason);
  };
  const hasRecords = (system: string, prefix = ''): boolean =>
    engine.system(system).count({ prefix, limit: 1 }) > 0;
  if (options.create === undefined) {
    const advice = `${KEEP}. To create a cluster from it, set CLUSTER_CREATE=from-data or the \`create\` option`;
    throw clusterFailure('CLUSTER_WRONG_LOG', `it holds a plain store (not a replica); ${advice}`);
  }
  if (!options.member) refuse('the node that holds the data must be a member; open it with `member: true`');
  if (hasRecords(SHARD_KEYS.system))
    refuse('it is a shard; export the sharded store, and import it into the cluster');
  if (engine.latestVersion() > ADOPTED_VERSION_MAX)
    refuse('its version numbers are too high for a cluster; export the data, and import it into the cluster');
  if (!engine.stats().hasValuesOutside) return;
  const hasPointers = async (keys: KeySpace): Promise<boolean> => {
    for await (const page of headerPages(keys, tasks))
      if (page.some(([, { outside }]) => outside === true)) return true;
    return false;
  };
  if (!hasRecords(TIER_KEYS.system, TIER_KEYS.objects) && (await hasPointers(engine)))
    refuse(
      'it has values offloaded by a tier that covers only part of the store; ' +
        'move them back to local disk first',
    );
  // A node reads system keys from its replica alone.
  if (await hasPointers(systemKeysOf(engine)))
    refuse(
      'it has offloaded values of namespaces; run `htkvctl tier migrate --namespaces false` on it first',
    );
}
