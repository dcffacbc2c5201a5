/** Figures for Prometheus: of the process, of requests in all threads, and of the store. */
import type { BackupStats } from '@htkv/backup';
import type { ClusterStats, ClusterStore } from '@htkv/cluster';
import type { DamageFinding, EngineStats } from '@htkv/engine';
import type { TierStats } from '@htkv/tiering';
import { collectDefaultMetrics, Counter, Gauge, Registry } from '@prometheus-io/client';

import type { ServedStore } from '../base/served-store.ts';
import type { ServerContext } from '../context/server-context.ts';
import { RequestDurations } from '../counts/request-durations.ts';
import type { SharedCounts } from '../counts/shared-counts.ts';
import type { ThreadPart } from '../counts/thread-part.ts';
import { findingsOf, uncertainUpTo } from './store-damage.ts';

type Figure<Source> = readonly [name: string, help: string, value: (source: Source) => number];

const OF_ENGINE: readonly Figure<EngineStats>[] = [
  ['htkv_keys', 'Keys that are present', ({ size }) => size],
  ['htkv_log_bytes', 'Size of the log on disk', ({ logBytes }) => logBytes],
  ['htkv_value_file_bytes', 'Values in files of their own', ({ valueBytes }) => valueBytes],
  ['htkv_log_garbage_bytes', 'Bytes of the log that compaction can free', garbageOf],
  ['htkv_segments', 'Files of the log', ({ segments }) => segments.length],
  ['htkv_resident_bytes', 'Pages of the log in memory', ({ residentBytes }) => residentBytes],
  ['htkv_read_cache_bytes', 'Records in the read cache', ({ readCache }) => readCache.bytes],
  ['htkv_read_cache_hits_total', 'Lookups that hit the read cache', ({ readCache }) => readCache.hits],
  ['htkv_read_cache_misses_total', 'Lookups that missed it', ({ readCache }) => readCache.misses],
  ['htkv_index_bytes', 'Memory of both indexes', ({ indexBytes, orderedBytes }) => indexBytes + orderedBytes],
  ['htkv_writes_total', 'Writes since the store was made', ({ lastSequence }) => lastSequence],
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
    'How far the time of the store is ahead of the clock',
    ({ clockAheadMs = 0 }) => clockAheadMs / 1000,
  ],
  [
    'htkv_writable',
    '1 if the store takes writes',
    ({ readOnlyReason }) => (readOnlyReason === undefined ? 1 : 0),
  ],
];

const OF_DAMAGE: readonly Figure<readonly DamageFinding[]>[] = [
  ['htkv_damage_findings', 'Parts of files that are known to be damaged', ({ length }) => length],
  [
    'htkv_damaged_keys',
    'Keys whose newest record is in one of those, as last counted',
    (findings) => findings.reduce((sum, { affectedKeys = 0 }) => sum + affectedKeys, 0),
  ],
];

const OF_DOUBT: readonly Figure<number | undefined>[] = [
  [
    'htkv_writes_lost',
    '1 if writes of unknown keys are lost, so that any key may be outdated',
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
  ['htkv_cluster_position', 'How far this node has applied the commit order', ({ position }) => position],
  [
    'htkv_cluster_lag_records',
    'Records of the log that it has not applied yet',
    ({ lagRecords }) => lagRecords,
  ],
  ['htkv_cluster_silence_seconds', 'Time since it got a record', ({ silenceMs }) => silenceMs / 1000],
  [
    'htkv_cluster_waiting_commits',
    'Its commits that wait for the log',
    ({ waitingCommits }) => waitingCommits,
  ],
  [
    'htkv_cluster_lease_reads_total',
    'Linearizable reads that needed no barrier',
    ({ leaseReads }) => leaseReads,
  ],
  ['htkv_cluster_log_bytes', 'Size of the replicated log', ({ logBytes }) => logBytes],
  ['htkv_cluster_log_max_bytes', 'Size at which that takes no more writes', ({ logBytesMax }) => logBytesMax],
  ['htkv_cluster_members', 'Members of the cluster, absent ones too', ({ members }) => members],
  [
    'htkv_cluster_values_elsewhere',
    'Long values that only other nodes keep',
    ({ valuesElsewhere }) => valuesElsewhere,
  ],
  [
    'htkv_cluster_values_fetched_total',
    'Values fetched from other nodes',
    ({ valuesFetched }) => valuesFetched,
  ],
  ['htkv_cluster_values_dropped_total', 'Values left to their owners', ({ valuesDropped }) => valuesDropped],
  [
    'htkv_cluster_values_missing',
    'Values of its shards that this node lacks',
    ({ valuesMissing }) => valuesMissing,
  ],
  [
    'htkv_cluster_copies_missing',
    'The sum of that over all running members',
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
    'Damaged keys replaced by the copies of other nodes',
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
  ['htkv_tier_value_bytes', 'Size of those values', ({ valueBytes }) => valueBytes],
  ['htkv_tier_objects', 'Objects in the bucket', ({ objects }) => objects],
  ['htkv_tier_object_bytes', 'Size of those objects', ({ objectBytes }) => objectBytes],
  ['htkv_tier_garbage_bytes', 'Bytes of the objects that no key needs', ({ garbageBytes }) => garbageBytes],
  ['htkv_tier_moved_values_total', 'Values moved to the bucket', ({ moved }) => moved.values],
  ['htkv_tier_moved_bytes_total', 'Size of the moved values', ({ moved }) => moved.bytes],
  ['htkv_tier_failures_total', 'Jobs that failed', ({ failures }) => failures],
  ['htkv_tier_failing', '1 if the last job failed', ({ failure }) => Number(failure !== undefined)],
  [
    'htkv_tier_last_success_timestamp_seconds',
    'When a job last succeeded; 0 before the first',
    ({ lastSuccessAt = 0 }) => lastSuccessAt / 1000,
  ],
];

const OF_BACKUP: readonly Figure<BackupStats>[] = [
  ['htkv_backup_lag_seconds', 'Wait of the oldest write that is not shipped', ({ lagMs }) => lagMs / 1000],
  [
    'htkv_backup_last_success_timestamp_seconds',
    'When all writes were last found shipped; 0 before that',
    ({ lastSuccessAt = 0 }) => lastSuccessAt / 1000,
  ],
  ['htkv_backup_failing', '1 while the backup fails', ({ failure }) => Number(failure !== undefined)],
  ['htkv_backup_failures_total', 'Attempts that failed', ({ failures }) => failures],
  ['htkv_backup_shipping', '1 if this server is the one that ships', ({ isShipping }) => Number(isShipping)],
  ['htkv_backup_objects_total', 'Objects of changes that were uploaded', ({ objects }) => objects],
  ['htkv_backup_object_bytes_total', 'Size of those objects', ({ bytes }) => bytes],
  ['htkv_backup_snapshots_total', 'Snapshots that were uploaded', ({ snapshots }) => snapshots],
  ['htkv_backup_gaps_total', 'Spans of time that cannot be restored', ({ gaps }) => gaps],
];

const OF_SERVER: readonly Figure<SharedCounts>[] = [
  ['http_requests_in_flight', 'Requests in progress', (counts) => counts.sum('requests')],
  ['htkv_watches', 'Clients that follow changes', (counts) => counts.sum('watches')],
  ['htkv_memory_reads_total', 'Values that were in memory', (counts) => counts.sum('memory')],
  ['htkv_disk_reads_total', 'Values that were read from disk', (counts) => counts.sum('disk')],
  ['htkv_object_reads_total', 'Values that were read from object storage', (counts) => counts.sum('object')],
  [
    'htkv_async_writes_lost_total',
    'Writes that got 202, and may not have been made',
    (counts) => counts.sum('asyncLost'),
  ],
];

export class Metrics {
  readonly #registry = new Registry();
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
    collectDefaultMetrics({ register: this.#registry });
  }

  get contentType(): string {
    return this.#registry.contentType;
  }

  async text(): Promise<string> {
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
    return `${await this.#registry.metrics()}\n${await RequestDurations.textOf(all)}`;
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

function garbageOf({ segments }: EngineStats): number {
  return segments.reduce((sum, { garbageBytes }) => sum + garbageBytes, 0);
}
