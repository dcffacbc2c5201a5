export { ClusterStore } from './store/cluster-store.ts';
export type { ClusterStats, NodeStatus } from './store/cluster-store.ts';
export type { ClusterCommitOptions, ClusterKvStore, GetEntriesOptions } from './store/cluster-view.ts';
export type { ClusterEnvironment } from './base/environment.ts';
export { leaveCluster } from './store/leave-cluster.ts';
export type { LeaveOptions, LeaveReport } from './store/leave-cluster.ts';
export type { NatsOptions, NatsTlsOptions } from './log/nats-options.ts';
export type { ClusterOptions, CreateOptions } from './start/cluster-options.ts';
