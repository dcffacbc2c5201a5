/** Health checks. They need no token, because process supervisors have none. */
import type { BackupStats } from '@htkv/backup';
import type { ClusterStats } from '@htkv/cluster';
import type { EngineStats } from '@htkv/engine';
import { TIER_KEYS } from '@htkv/store/internal';
import { Type } from 'typebox';

import { CUT_OFF, isCutOff } from '../access/consistency.ts';
import { HttpFailure } from '../base/http-failure.ts';
import type { ServedStore } from '../base/served-store.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { findingsOf, uncertainUpTo } from '../observation/store-damage.ts';
import { FailureSchema } from './route-schemas.ts';

const BackupHealth = Type.Object(
  {
    lagMs: Type.Integer({ description: 'Age of the oldest write that is not backed up.' }),
    lastSuccessAt: Type.Optional(Type.Integer({ description: 'Unix time in milliseconds.' })),
    failures: Type.Integer(),
    failure: Type.Optional(Type.String({ description: 'Error code, if the backup is failing.' })),
  },
  { title: 'BackupHealth', description: 'Absent without a continuous backup.' },
);
const HealthResponse = Type.Object(
  {
    status: Type.String({
      description:
        '`healthy`, or `degraded` if there is a problem with the files, cold tier, ' +
        'continuous backup or cluster. The other fields give details.',
    }),
    version: Type.String(),
    tier: Type.Optional(
      Type.String({ description: 'Error code, if the cold tier is failing or has lost a value.' }),
    ),
    backup: Type.Optional(BackupHealth),
    damage: Type.Optional(Type.Integer({ description: 'Number of damaged regions; `/stats` lists them.' })),
    readOnly: Type.Optional(
      Type.Boolean({
        description: 'Set if the store is read-only because writes to unknown keys were lost.',
      }),
    ),
    shardsNotWritable: Type.Optional(
      Type.Integer({
        description:
          'Shards that refuse writes or new keys: a full disk, log or index, the memory limit, or a failed write.',
      }),
    ),
    copiesMissing: Type.Optional(
      Type.Integer({ description: 'Missing copies of values across all running members.' }),
    ),
    membersAbsent: Type.Optional(Type.Integer({ description: 'Members that do not respond.' })),
    membersDiffering: Type.Optional(
      Type.Integer({ description: 'Members whose contents differ from those of this node.' }),
    ),
    clockAheadMs: Type.Optional(
      Type.Integer({ description: "How far the cluster's time is ahead of the clock of its log." }),
    ),
  },
  { title: 'Health' },
);
const tags = ['status'];
/** The clocks of log servers differ a little, which shows after each change of their leader. */
const CLOCK_AHEAD_MS_MAX = 10_000;

export function addHealthRoutes(
  server: HttpServer,
  {
    store,
    engines,
    cluster,
    namespaces,
    backup,
    version,
  }: Pick<ServerContext, 'namespaces' | 'store' | 'engines' | 'cluster' | 'backup' | 'version'>,
): void {
  server.route({
    method: 'GET',
    url: '/health/live',
    schema: {
      operationId: 'isLive',
      tags,
      summary: 'Check that the process is alive',
      response: { 200: HealthResponse },
    },
    handler: async () => ({ status: 'healthy', version }),
  });

  for (const [operationId, path] of Object.entries({ isHealthy: '/health', isReady: '/health/ready' })) {
    server.route({
      method: 'GET',
      url: path,
      schema: {
        operationId,
        tags,
        summary: 'Check that the store accepts reads and writes',
        response: { 200: HealthResponse, 503: FailureSchema },
      },
      handler: async () => {
        await store.has('');
        if (cluster !== undefined && isCutOff(cluster)) {
          const { logProblem } = cluster.stats();
          throw new HttpFailure(503, 'SERVER_NOT_READY', logProblem ? `${CUT_OFF}: ${logProblem}` : CUT_OFF);
        }
        if (cluster?.isReady === false) {
          const reason =
            `this node is not ready: it still has to copy ` +
            `${cluster.stats().valuesMissing} values from other nodes`;
          throw new HttpFailure(503, 'SERVER_NOT_READY', reason);
        }
        const stats = await engines.stats();
        const reasons = stats
          .map(({ readOnlyReason }) => readOnlyReason)
          .filter((reason) => reason === 'noSpace' || reason === 'poisoned');
        // A store at another limit still accepts some writes, such as overwrites, so it stays in service.
        const isStopped = stats.every(
          ({ readOnlyReason, space }) => readOnlyReason === 'poisoned' || space.noSpaceSince !== undefined,
        );
        if (reasons.length > 0 && isStopped) {
          const cause = reasons[0] === 'noSpace' ? 'the disk is full' : 'an earlier write to disk failed';
          const message = `the store is not accepting writes: ${reasons[0]} (${cause})`;
          throw new HttpFailure(503, 'SERVER_NOT_READY', message);
        }
        // Still 200: all servers share the bucket, and they serve everything else while it is down.
        const failure =
          store.tier === undefined
            ? await missingTier(store, engines.extent === 'one' ? stats : [])
            : store.tier.stats().failure;
        // Likewise: all other keys are served, and a restart repairs nothing.
        const damage = findingsOf(stats, namespaces).length;
        const problems = {
          ...(failure !== undefined && { tier: failure.code ?? 'INTERNAL_ERROR' }),
          ...(damage > 0 && { damage }),
          ...(reasons.length > 0 && { shardsNotWritable: reasons.length }),
          ...(uncertainUpTo({ store, namespaces }) !== undefined && { readOnly: true }),
          ...(cluster !== undefined && problemsOf(cluster.stats())),
        };
        const shipping = backup && healthOf(backup.stats());
        const isHealthy = Object.keys(problems).length === 0 && shipping?.failure === undefined;
        return {
          status: isHealthy ? 'healthy' : 'degraded',
          version,
          ...problems,
          ...(shipping !== undefined && { backup: shipping }),
        };
      },
    });
  }
}

function healthOf({
  lagMs,
  lastSuccessAt,
  failures,
  failure,
}: BackupStats): Type.Static<typeof BackupHealth> {
  return {
    lagMs,
    failures,
    ...(lastSuccessAt !== undefined && { lastSuccessAt }),
    ...(failure !== undefined && { failure: failure.code ?? 'INTERNAL_ERROR' }),
  };
}

/** They concern all nodes alike, so none of them makes a node unready. */
function problemsOf({ copiesMissing, membersAbsent, membersDiffering, clockAheadMs }: ClusterStats): object {
  return {
    ...(copiesMissing > 0 && { copiesMissing }),
    ...(membersAbsent > 0 && { membersAbsent }),
    ...(membersDiffering > 0 && { membersDiffering }),
    ...(clockAheadMs > CLOCK_AHEAD_MS_MAX && { clockAheadMs }),
  };
}

/** A failure if the store has offloaded values, and the server no bucket. A tier that was retired has left no claim. */
async function missingTier(
  store: ServedStore,
  stats: readonly EngineStats[],
): Promise<{ code: string } | undefined> {
  if (!stats.some(({ hasValuesOutside }) => hasValuesOutside)) return undefined;
  const hasClaim = (
    await store.system(TIER_KEYS.system).hasMany([TIER_KEYS.claims, TIER_KEYS.owner])
  ).includes(true);
  return hasClaim ? { code: 'STORAGE_VALUE_OUTSIDE' } : undefined;
}
