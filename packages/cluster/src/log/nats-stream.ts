/** The settings of the JetStream stream that is a cluster's log, and what a node demands of a server. */
import type { StreamConfig, StreamInfo } from '@nats-io/jetstream';
import type { ServerInfo } from '@nats-io/transport-node';

import { clusterFailure } from '../base/failure.ts';
import { MESSAGE_BYTES_MAX, type LogSettings, type LogState } from './log.ts';

/** Clients cannot see `sync_interval`. This tag is the operator's word for `always`, and a cluster of servers enforces it. */
export const SYNC_TAG = 'sync:always';

const VERSION_MIN = [2, 15] as const;

export function streamName(cluster: string): string {
  return `htkv-${cluster}`;
}

export function subjectPrefix(cluster: string, id: string): string {
  return `htkv.${cluster}.${id}`;
}

export function streamConfig(
  cluster: string,
  { id, copies, founder, bytesMax }: LogSettings,
  replicas: number,
): Partial<StreamConfig> & { name: string } {
  const prefix = subjectPrefix(cluster, id);
  return {
    name: streamName(cluster),
    subjects: [`${prefix}.log`],
    republish: { src: `${prefix}.log`, dest: `${prefix}.tail` },
    storage: 'file',
    retention: 'limits',
    num_replicas: replicas,
    placement: { cluster: '', tags: [SYNC_TAG] },
    max_bytes: bytesMax,
    discard: 'new',
    deny_delete: true,
    allow_direct: true,
    first_seq: founder === '' ? 1 : 2,
    metadata: { id, copies: String(copies), founder },
  };
}

/** Throws `CLUSTER_CONFIG` for a stream that may lose records, or that no node has created. */
export function stateOfStream(cluster: string, { config, state }: StreamInfo): LogState {
  const { id = '', copies = '', founder = '' } = config.metadata ?? {};
  const prefix = subjectPrefix(cluster, id);
  const demands = {
    'the id and copies metadata': /^\w+(?:-\d+)?$/.test(id) && /^[1-9]$/.test(copies),
    'only its original subject and no sources':
      config.subjects?.join() === `${prefix}.log` && (config.sources ?? []).length === 0,
    'its original republish setting':
      config.republish?.dest === `${prefix}.tail` && config.republish.headers_only !== true,
    'file storage': config.storage === 'file' && config.persist_mode !== 'async',
    'retention: limits': config.retention === 'limits',
    'discard: new': config.discard === 'new',
    max_bytes: config.max_bytes > 0,
    'no max_age': config.max_age <= 0,
    'no limit on messages':
      config.max_msgs <= 0 && config.max_msgs_per_subject <= 0 && config.max_msg_size <= 0,
    allow_direct: config.allow_direct,
    [`the placement tag ${SYNC_TAG}`]: config.placement?.tags?.includes(SYNC_TAG) === true,
  };
  const missing = Object.entries(demands).flatMap(([demand, isMet]) => (isMet ? [] : demand));
  if (missing.length > 0) {
    const advice = 'restore these settings, or choose another name for the cluster';
    throw clusterFailure(
      'CLUSTER_CONFIG',
      `the NATS stream ${config.name} must have ${missing.join(', ')}; ${advice}`,
    );
  }
  const first = Math.max(state.first_seq, config.first_seq ?? 1, 1);
  const firstTime = state.messages > 0 ? Date.parse(state.first_ts) : 0;
  const settings = { id, copies: Number(copies), founder, bytesMax: config.max_bytes };
  return { ...settings, first, firstTime, last: state.last_seq, bytes: state.bytes };
}

/** Throws `CLUSTER_CONFIG` for a server that is too old, lacks JetStream, or takes only small messages. */
export function checkServer(info: Pick<ServerInfo, 'version' | 'jetstream' | 'max_payload'>): void {
  const [major = 0, minor = 0] = info.version.split('.').map(Number);
  if (major < VERSION_MIN[0] || (major === VERSION_MIN[0] && minor < VERSION_MIN[1])) {
    const expected = `nats-server ${VERSION_MIN.join('.')} or later is required`;
    throw clusterFailure('CLUSTER_CONFIG', `${expected}, found ${info.version}`);
  }
  if (info.jetstream !== true) {
    throw clusterFailure('CLUSTER_CONFIG', 'JetStream is off; set `jetstream { sync_interval: always }`');
  }
  if (info.max_payload < MESSAGE_BYTES_MAX) {
    throw clusterFailure(
      'CLUSTER_CONFIG',
      `max_payload is ${info.max_payload} bytes; set \`max_payload: 8MB\``,
    );
  }
}
