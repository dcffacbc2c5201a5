/** Figures for Prometheus: of the process, of requests in all threads, and of the store. */
import type { BackupStats } from '@htkv/backup';
import type { ClusterStats, ClusterStore } from '@htkv/cluster';
import type { DamageFinding, EngineStats } from '@htkv/engine';
import type { TierStats } from '@htkv/tiering';
import { Counter, Gauge, Registry } from '@prometheus-io/client';

import type { ServedStore } from '../base/served-store.ts';
import type { ServerContext } from '../context/server-context.ts';
import { RequestDurations } from '../counts/request-durations.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import type { ThreadPart } from '../counts/thread-part.ts';
import { collectProcessMetrics } from './process-metrics.ts';
import type { ServedTask } from '../context/served-tasks.ts';
import { findingsOf, uncertainUpTo } from './store-damage.ts';

type Figure<Source> = readonly [name: string, help: string, value: (source: Source) => number];

const OF_ENGINE: readonly Figure<EngineStats>[] = [
  ['htkv_keys', 'Number of keys', ({ size }) => size],
  ['htkv_log_bytes', 'Size of the log on disk', ({ logBytes }) => logBytes],
  [
    'htkv_value_file_bytes',
    'Size of the large values stored in separate files',
    ({ valueBytes }) => valueBytes,
  ],
  ['htkv_log_garbage_bytes', 'Bytes of the log that compaction can free', garbageOf],
  ['htkv_segments', 'Number of log segment files', ({ segments }) => segments.length],
  ['htkv_resident_bytes', 'Size of the log pages in memory', ({ residentBytes }) => residentBytes],
  ['htkv_read_cache_bytes', 'Size of the read cache', ({ readCache }) => readCache.bytes],
  ['htkv_read_cache_hits_total', 'Lookups that hit the read cache', ({ readCache }) => readCache.hits],
  ['htkv_read_cache_misses_total', 'Lookups that missed the read cache', ({ readCache }) => readCache.misses],
  [
    'htkv_index_bytes',
    'Memory used by the hash index and the ordered index',
    ({ indexBytes, orderedBytes }) => indexBytes + orderedBytes,
  ],
  [
    'htkv_writes_total',
    'Writes, counted from the first sequence of the store',
    ({ lastSequence }) => lastSequence,
  ],
  ['htkv_durable_writes_total', 'Writes that are on disk', ({ durableSequence }) => durableSequence],
  ['htkv_commits_total', 'Groups of writes that were synced together', ({ commits }) => commits],
  [
    'htkv_compacted_bytes_total',
    'Bytes that compaction has freed',
    ({ compaction }) => compaction.bytesRemoved,
  ],
  ['htkv_open_snapshots', 'Snapshots that keep old versions', ({ openSnapshots }) => openSnapshots],
  [
    'htkv_clock_ahead_seconds',
    'How far the store clock is ahead of the system clock',
    ({ clockAheadMs = 0 }) => clockAheadMs / 1000,
  ],
  [
    'htkv_writable',
    '1 if the store accepts writes',
    ({ readOnlyReason }) => (readOnlyReason === undefined ? 1 : 0),
  ],
];

const OF_DAMAGE: readonly Figure<readonly DamageFinding[]>[] = [
  ['htkv_damage_findings', 'Parts of files that are known to be damaged', ({ length }) => length],
  [
    'htkv_damaged_keys',
    'Keys whose latest record is damaged, as of the last check',
    (findings) => findings.reduce((sum, { affectedKeys = 0 }) => sum + affectedKeys, 0),
  ],
];

const OF_DOUBT: readonly Figure<number | undefined>[] = [
  [
    'htkv_writes_lost',
    '1 if writes to unknown keys were lost, so that any key may be outdated',
    (uncertainUpToVersion) => Number(uncertainUpToVersion !== undefined),
  ],
];

const OF_BACKGROUND: readonly Figure<readonly EngineStats[]>[] = [
  [
    'htkv_background_failures_total',
    'Steps of background tasks that failed',
    (engines) => engines.reduce((sum, { background }) => sum + background.failures, 0),
  ],
  [
    'htkv_scrub_last_pass_timestamp_seconds',
    'When the scrub last finished checking all files; 0 before that',
    (engines) => Math.min(...engines.map(({ scrub }) => scrub.lastPass?.finishedAt ?? 0)) / 1000,
  ],
];

const OF_NODE: readonly Figure<ClusterStats>[] = [
  [
    'htkv_cluster_position',
    'Last position in the replicated log that this node has applied',
    ({ position }) => position,
  ],
  [
    'htkv_cluster_lag_records',
    'Log records that this node has not applied yet',
    ({ lagRecords }) => lagRecords,
  ],
  [
    'htkv_cluster_silence_seconds',
    'Time since this node last received a log record',
    ({ silenceMs }) => silenceMs / 1000,
  ],
  [
    'htkv_cluster_waiting_commits',
    'Commits on this node that are waiting for the replicated log',
    ({ waitingCommits }) => waitingCommits,
  ],
  [
    'htkv_cluster_lease_reads_total',
    'Linearizable reads that needed no barrier',
    ({ leaseReads }) => leaseReads,
  ],
  ['htkv_cluster_log_bytes', 'Size of the replicated log', ({ logBytes }) => logBytes],
  [
    'htkv_cluster_log_max_bytes',
    'Size at which the replicated log rejects writes',
    ({ logBytesMax }) => logBytesMax,
  ],
  ['htkv_cluster_members', 'Cluster members, including absent ones', ({ members }) => members],
  [
    'htkv_cluster_values_elsewhere',
    'Large values stored only on other nodes',
    ({ valuesElsewhere }) => valuesElsewhere,
  ],
  [
    'htkv_cluster_values_fetched_total',
    'Values fetched from other nodes',
    ({ valuesFetched }) => valuesFetched,
  ],
  [
    'htkv_cluster_values_dropped_total',
    'Local copies of values dropped because other nodes own them',
    ({ valuesDropped }) => valuesDropped,
  ],
  [
    'htkv_cluster_values_missing',
    'Values that this node should store but does not have',
    ({ valuesMissing }) => valuesMissing,
  ],
  [
    'htkv_cluster_copies_missing',
    'Missing copies of values across all running members',
    ({ copiesMissing }) => copiesMissing,
  ],
  ['htkv_cluster_members_absent', 'Members that do not respond', ({ membersAbsent }) => membersAbsent],
  [
    'htkv_cluster_members_differing',
    'Members whose contents differ from those of this node',
    ({ membersDiffering }) => membersDiffering,
  ],
  [
    'htkv_cluster_keys_mended_total',
    'Damaged keys repaired from other nodes',
    ({ keysMended }) => keysMended,
  ],
  [
    'htkv_cluster_short_of_space',
    '1 if sets are refused because a node is nearly full',
    ({ isShortOfSpace }) => Number(isShortOfSpace),
  ],
];

const OF_TIER: readonly Figure<TierStats>[] = [
  ['htkv_tier_values', 'Values in the bucket', ({ values }) => values],
  ['htkv_tier_value_bytes', 'Size of the values in the bucket', ({ valueBytes }) => valueBytes],
  ['htkv_tier_objects', 'Objects in the bucket', ({ objects }) => objects],
  ['htkv_tier_object_bytes', 'Size of the objects in the bucket', ({ objectBytes }) => objectBytes],
  ['htkv_tier_garbage_bytes', 'Unreferenced bytes in the bucket', ({ garbageBytes }) => garbageBytes],
  ['htkv_tier_moved_values_total', 'Values moved to the bucket', ({ moved }) => moved.values],
  ['htkv_tier_moved_bytes_total', 'Size of the moved values', ({ moved }) => moved.bytes],
  ['htkv_tier_failures_total', 'Failed cold tier jobs', ({ failures }) => failures],
  ['htkv_tier_failing', '1 if the last job failed', ({ failure }) => Number(failure !== undefined)],
  [
    'htkv_tier_last_success_timestamp_seconds',
    'When a job last succeeded; 0 before the first',
    ({ lastSuccessAt = 0 }) => lastSuccessAt / 1000,
  ],
];

const OF_BACKUP: readonly Figure<BackupStats>[] = [
  ['htkv_backup_lag_seconds', 'Age of the oldest write that is not backed up', ({ lagMs }) => lagMs / 1000],
  [
    'htkv_backup_last_success_timestamp_seconds',
    'When the backup was last up to date; 0 if never',
    ({ lastSuccessAt = 0 }) => lastSuccessAt / 1000,
  ],
  ['htkv_backup_failing', '1 while the backup is failing', ({ failure }) => Number(failure !== undefined)],
  ['htkv_backup_failures_total', 'Failed backup attempts', ({ failures }) => failures],
  ['htkv_backup_shipping', '1 if this server uploads the backup', ({ isShipping }) => Number(isShipping)],
  ['htkv_backup_objects_total', 'Change objects uploaded', ({ objects }) => objects],
  ['htkv_backup_object_bytes_total', 'Size of the change objects uploaded', ({ bytes }) => bytes],
  ['htkv_backup_snapshots_total', 'Snapshots that were uploaded', ({ snapshots }) => snapshots],
  ['htkv_backup_gaps_total', 'Spans of time that cannot be restored', ({ gaps }) => gaps],
];

const OF_SERVER: readonly Figure<SharedCounts>[] = [
  ['http_requests_in_flight', 'Requests in progress', (counts) => counts.sum('requests')],
  ['htkv_watches', 'Open watches', (counts) => counts.sum('watches')],
  ['htkv_memory_reads_total', 'Values that were read from memory', (counts) => counts.sum('memory')],
  ['htkv_disk_reads_total', 'Values that were read from disk', (counts) => counts.sum('disk')],
  ['htkv_object_reads_total', 'Values that were read from object storage', (counts) => counts.sum('object')],
  [
    'htkv_async_writes_lost_total',
    'Asynchronous writes that were accepted but may not have been applied',
    (counts) => counts.sum('asyncLost'),
  ],
];

/** Prometheus reserves the suffix `_total` for counters. */
const OF_TASK: readonly Figure<ServedTask>[] = [
  [
    'htkv_task_done',
    'Keys that an unfinished build, check or first backup has processed',
    ({ done }) => done,
  ],
  [
    'htkv_task_size',
    'Keys that an unfinished build, check or first backup processes in all',
    ({ total }) => total,
  ],
];

export class Metrics {
  readonly #registry = new Registry();
  readonly #stopSamplers = collectProcessMetrics(this.#registry);
  readonly #store: ServedStore;
  readonly #engines: ServerContext['engines'];
  readonly #cluster: ClusterStore | undefined;
  readonly #namespaces: ServerContext['namespaces'];
  readonly #backup: ServerContext['backup'];
  readonly #thread: ThreadPart;

  constructor({
    store,
    engines,
    cluster,
    namespaces,
    backup,
    thread,
  }: Pick<ServerContext, 'store' | 'engines' | 'cluster' | 'namespaces' | 'backup' | 'thread'>) {
    this.#backup = backup;
    this.#namespaces = namespaces;
    this.#store = store;
    this.#engines = engines;
    this.#cluster = cluster;
    this.#thread = thread;
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  /** `tasks` depend on the caller, so they stay out of the registry that concurrent requests share. */
  async text(tasks: readonly ServedTask[]): Promise<string> {
    const { counts, durations, otherDurations } = this.#thread;
    this.#update(OF_SERVER, counts);
    const engines = await this.#engines.stats();
    if (engines.length > 0) {
      if (this.#engines.extent === 'one') this.#update(OF_ENGINE, engines[0]!);
      this.#update(OF_BACKGROUND, engines);
      this.#update(OF_DAMAGE, findingsOf(engines, this.#namespaces));
      this.#update(OF_DOUBT, uncertainUpTo({ store: this.#store, namespaces: this.#namespaces }));
    }
    if (this.#store.tier !== undefined) this.#update(OF_TIER, this.#store.tier.stats());
    if (this.#backup !== undefined) this.#update(OF_BACKUP, this.#backup.stats());
    if (this.#cluster !== undefined) this.#update(OF_NODE, this.#cluster.stats());
    const all = [await durations.figures(), ...(await otherDurations())];
    return `${await this.#registry.metrics()}\n${textOfTasks(tasks)}${await RequestDurations.textOf(all)}`;
  }

  close(): void {
    this.#stopSamplers();
  }

  #update<Source>(figures: readonly Figure<Source>[], source: Source): void {
    const registers = [this.#registry];
    for (const [name, help, value] of figures) {
      this.#registry.removeSingleMetric(name);
      if (name.endsWith('_total')) new Counter({ name, help, registers }).inc(value(source));
      else new Gauge({ name, help, registers }).set(value(source));
    }
  }
}

/** Tasks with the same labels are added up. */
function textOfTasks(tasks: readonly ServedTask[]): string {
  if (tasks.length === 0) return '';
  return OF_TASK.map(([name, help, value]) => {
    const sums = new Map<string, number>();
    for (const task of tasks) sums.set(labelsOf(task), (sums.get(labelsOf(task)) ?? 0) + value(task));
    const series = Array.from(sums, ([labels, sum]) => `${name}{${labels}} ${sum}\n`);
    return `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${series.join('')}\n`;
  }).join('');
}

function labelsOf({ kind, namespace, collection, index }: ServedTask): string {
  const escaped = (text: string): string =>
    text.toWellFormed().replaceAll(/["\\]/g, '\\$&').replaceAll('\n', '\\n');
  return Object.entries({ kind, namespace, collection, index })
    .flatMap(([label, text]) => (text === undefined ? [] : `${label}="${escaped(text)}"`))
    .join(',');
}

function garbageOf({ segments }: EngineStats): number {
  return segments.reduce((sum, { garbageBytes }) => sum + garbageBytes, 0);
}
