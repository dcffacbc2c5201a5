/** How much the store has, and where. */
import { basename, dirname } from 'node:path';

import type { BackupStats } from '@htkv/backup';
import type { DamageFinding, EngineStats } from '@htkv/engine';
import type { TierStats } from '@htkv/tiering';
import type { FastifyRequest } from 'fastify';
import { Type } from 'typebox';

import { namespaceOf } from '../access/exchange.ts';
import { notSupported } from '../base/http-failure.ts';
import type { ServerContext } from '../context/server-context.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { Metrics } from '../observation/metrics.ts';
import { findingsOf } from '../observation/store-damage.ts';
import { FailureSchema } from './route-schemas.ts';

const Time = Type.Optional(Type.Integer({ description: 'Unix time in milliseconds.' }));
const TierFigures = Type.Object(
  {
    entries: Type.Integer({ description: 'Entries whose values are in the bucket, as of `counted_at`.' }),
    value_bytes: Type.Integer(),
    objects: Type.Integer(),
    object_bytes: Type.Integer(),
    garbage_bytes: Type.Integer(),
    counted_at: Time,
    last_success_at: Time,
    failures: Type.Integer({ description: 'Failed jobs since the server started.' }),
    failure: Type.Optional(
      Type.String({ description: 'The code of the last failure, until a job succeeds.' }),
    ),
  },
  { title: 'TierStats', description: 'Absent without a cold tier.' },
);
const BackupFigures = Type.Object(
  {
    shipping: Type.Boolean({ description: 'False if another node uploads the backup.' }),
    line: Type.Optional(Type.String({ description: 'Timeline id, as shown by `htkvctl backups list`.' })),
    lag_ms: Type.Integer({ description: 'Age of the oldest write that is not backed up.' }),
    last_success_at: Time,
    failures: Type.Integer({
      description: 'Failed attempts. All counts start when this server begins uploading.',
    }),
    failure: Type.Optional(Type.String({ description: 'Error code, if the backup is failing.' })),
    objects: Type.Integer({ description: 'Change objects uploaded.' }),
    object_bytes: Type.Integer(),
    snapshots: Type.Integer(),
    gaps: Type.Integer({
      description: 'Periods that cannot be restored because changes left the log before they were uploaded.',
    }),
  },
  { title: 'BackupStats', description: 'Absent without a continuous backup.' },
);
const Finding = Type.Object(
  {
    file: Type.String({ description: 'Directory and file name.' }),
    offset: Type.Integer(),
    affected_keys: Type.Optional(
      Type.Integer({ description: 'Absent until a full check has counted the keys.' }),
    ),
    found_by: Type.String({ description: '`opening`, `scrub`, `verify`, `compaction` or `read`.' }),
    found_at: Type.Integer({ description: 'Unix time in milliseconds.' }),
  },
  { title: 'DamageFinding' },
);
const Task = Type.Object(
  {
    kind: Type.String({ description: '`build` or `check` of an index, or `backup` for a first backup.' }),
    collection: Type.Optional(Type.String()),
    index: Type.Optional(Type.String()),
    done: Type.Integer({ description: 'Keys processed so far.' }),
    total: Type.Integer(),
    advancedAt: Type.Optional(
      Type.Integer({ description: 'The time of the last step of a build or check.' }),
    ),
  },
  { title: 'Task' },
);
const StatsResponse = Type.Object(
  {
    memory_entries: Type.Integer({
      description: 'Estimated number of values in memory.',
    }),
    memory_size_bytes: Type.Integer(),
    memory_hit_rate: Type.Number({ description: 'Fraction of reads served from memory.' }),
    disk_entries: Type.Integer(),
    disk_size_bytes: Type.Integer({ description: 'Size of the log and the large-value files.' }),
    disk_usage_percent: Type.Number({ description: 'Disk usage as a percentage of `DISK_MAX_SIZE_GB`.' }),
    migrations_completed: Type.Integer(),
    writable: Type.Optional(
      Type.Boolean({ description: 'Absent unless the store or one of its shards refuses writes.' }),
    ),
    tier: Type.Optional(TierFigures),
    backup: Type.Optional(BackupFigures),
    tasks: Type.Optional(Type.Array(Task, { description: 'Absent unless there are unfinished tasks.' })),
    damage: Type.Optional(
      Type.Array(Finding, { description: 'Absent unless files are known to be damaged.' }),
    ),
    uncertain_up_to_version: Type.Optional(
      Type.Integer({
        description: 'Set if writes to unknown keys were lost. Entries up to this version may be outdated.',
      }),
    ),
  },
  { title: 'Stats' },
);
const MetricsText = {
  description: 'Metrics in the Prometheus text format.',
  content: { 'text/plain': { schema: Type.String() } },
};
const tags = ['status'];

export function addStatsRoutes(server: HttpServer, context: ServerContext): void {
  const { store, backup, tiers, diskBytesMax, uncertainUpToVersion } = context;
  const metrics = new Metrics(context);
  server.addHook('onClose', async () => metrics.close());

  const handler = async (request: FastifyRequest): Promise<Type.Static<typeof StatsResponse>> => {
    const { caller } = request.exchange;
    caller.requireRole('read');
    const engines = await context.engines.stats();
    if (engines.length === 0 || context.engines.extent === 'other') throw notSupported('statistics');
    const tasks = await context.tasks.readableBy(caller, namespaceOf(request));
    const sum = (figure: (stats: EngineStats) => number): number =>
      engines.reduce((total, stats) => total + figure(stats), 0);
    const size = sum((stats) => stats.size);
    const logBytes = sum((stats) => stats.logBytes);
    const diskBytes = logBytes + sum((stats) => stats.valueBytes);
    const residentBytes = sum((stats) => stats.residentBytes + stats.readCache.bytes);
    const findings = findingsOf(engines, context.namespaces);
    const residentShare = logBytes === 0 ? 0 : Math.min(1, residentBytes / logBytes);
    return {
      memory_entries: Math.round(size * residentShare),
      memory_size_bytes: residentBytes,
      memory_hit_rate: tiers.hitRate,
      disk_entries: size,
      disk_size_bytes: diskBytes,
      disk_usage_percent: (diskBytes / diskBytesMax) * 100,
      migrations_completed: store.tier?.moved.values ?? 0,
      ...(engines.some(({ readOnlyReason }) => readOnlyReason !== undefined) && { writable: false }),
      ...(store.tier !== undefined && { tier: figuresOf(store.tier.stats()) }),
      ...(backup !== undefined && { backup: backupFiguresOf(backup.stats()) }),
      ...(tasks.length > 0 && { tasks }),
      ...(findings.length > 0 && { damage: findings.map(shownFinding) }),
      ...(uncertainUpToVersion !== undefined && { uncertain_up_to_version: uncertainUpToVersion }),
    };
  };
  const schema = {
    operationId: 'getStats',
    tags,
    summary: 'Get statistics',
    response: { 200: StatsResponse, '5xx': FailureSchema },
  };

  server.route({
    method: 'GET',
    url: '/stats',
    schema,
    handler,
  });

  if (context.namespaces !== undefined)
    server.route({
      method: 'GET',
      url: '/ns/:namespace/stats',
      schema: { ...schema, description: 'As `/stats`, but with the tasks of this namespace.' },
      handler,
    });

  server.route({
    method: 'GET',
    url: '/metrics',
    schema: {
      operationId: 'getMetrics',
      tags,
      summary: 'Get Prometheus metrics',
      description: 'Needs the scope `metrics` or `read`.',
      response: { 200: MetricsText },
    },
    handler: async ({ exchange: { caller } }, reply) => {
      if (!caller.scopes.includes('metrics')) caller.requireRole('read');
      return reply.type(metrics.contentType).send(await metrics.text(await context.tasks.all(caller)));
    },
  });
}

/** Whole paths are only for the log. */
function shownFinding({
  path,
  offset,
  affectedKeys,
  foundBy,
  foundAt,
}: DamageFinding): Type.Static<typeof Finding> {
  return {
    file: `${basename(dirname(path))}/${basename(path)}`,
    offset,
    ...(affectedKeys !== undefined && { affected_keys: affectedKeys }),
    found_by: foundBy,
    found_at: foundAt,
  };
}

function backupFiguresOf(stats: BackupStats): Type.Static<typeof BackupFigures> {
  const { line, lastSuccessAt, failures, failure, objects, snapshots, gaps } = stats;
  return {
    shipping: stats.isShipping,
    lag_ms: stats.lagMs,
    failures,
    objects,
    object_bytes: stats.bytes,
    snapshots,
    gaps,
    ...(line !== undefined && { line }),
    ...(lastSuccessAt !== undefined && { last_success_at: lastSuccessAt }),
    ...(failure !== undefined && { failure: failure.code ?? 'INTERNAL_ERROR' }),
  };
}

/** The message of a failure may name accounts of the provider, so only administrators get it. */
function figuresOf(stats: TierStats): Type.Static<typeof TierFigures> {
  const { countedAt, lastSuccessAt, failure } = stats;
  return {
    entries: stats.values,
    value_bytes: stats.valueBytes,
    objects: stats.objects,
    object_bytes: stats.objectBytes,
    garbage_bytes: stats.garbageBytes,
    failures: stats.failures,
    ...(countedAt !== undefined && { counted_at: countedAt }),
    ...(lastSuccessAt !== undefined && { last_success_at: lastSuccessAt }),
    ...(failure !== undefined && { failure: failure.code ?? 'INTERNAL_ERROR' }),
  };
}
