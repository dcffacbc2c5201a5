/** The operating errors of a cluster. `docs/errors.md` says what to do about each. */
import { CodedError } from '@htkv/state';

const MESSAGES = {
  CLUSTER_UNAVAILABLE: 'the cluster log is not available, so nothing was written',
  CLUSTER_OUTCOME_UNKNOWN: 'the cluster log has not confirmed the write, which may still be applied',
  CLUSTER_VALUE_UNAVAILABLE: 'no node that holds the value is reachable',
  CLUSTER_COMMIT_TOO_LARGE: 'the commit is too large for one log entry',
  CLUSTER_NO_SPACE: 'the cluster is short of space, and accepts only deletes',
  CLUSTER_CLOSED: 'the node is closed',
  CLUSTER_CONFIG: "the cluster's log or its NATS servers are misconfigured",
  CLUSTER_WRONG_LOG: 'the data directory does not belong to this cluster',
  CLUSTER_UNSUPPORTED_STORE: 'cannot create a cluster from this store',
  CLUSTER_NOT_A_REPLICA: 'the directory is not a replica of a cluster',
  CLUSTER_REPLICA_CHANGED: 'the node directory was modified outside the cluster',
  CLUSTER_NAME_TAKEN: 'another process is using this node name',
  CLUSTER_BEHIND: 'this replica is too far behind',
  CLUSTER_DIVERGED: 'this replica differs from the log or from the other nodes',
  CLUSTER_LOG_UNREADABLE: 'a log entry is damaged or has a newer format',
} as const;

/** The remedy for a replica that cannot be used. It may hold the only copy of some data, so it is never to be deleted. */
export const USE_NEW_DIRECTORY =
  'keep this directory, and start the node in a new one to copy the data from the other nodes';

/** `reason` completes the message: text, or the error that is the cause. */
export function clusterFailure(code: keyof typeof MESSAGES, reason?: unknown, cause?: unknown): CodedError {
  if (reason === undefined) return new CodedError(code, MESSAGES[code]);
  const options = { cause: typeof reason === 'string' ? cause : reason };
  return new CodedError(code, `${MESSAGES[code]}: ${messageOf(reason)}`, options);
}

/** The log has lost records that this replica has applied. The node refuses that log from then on. */
export class LogWentBack extends CodedError {
  constructor(found: string) {
    const advice = 'keep this directory, and recover the data with `htkvctl cluster leave`';
    super('CLUSTER_DIVERGED', `the log has lost records, so this node cannot continue (${found}); ${advice}`);
  }
}

/** The replica cannot be repaired in place. The next start copies that of another node. */
export class NeedsRefill extends CodedError {
  constructor(code: 'CLUSTER_DIVERGED' | 'STORAGE_CORRUPT', found: string) {
    super(code, found, { remedy: 'restart the node to copy the data from another node' });
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
