export { ClusterStore } from './cluster-store.ts';
export type { ClusterStats, NodeStatus } from './cluster-store.ts';
export type { ClusterCommitOptions, ClusterKvStore } from './cluster-view.ts';
export type { ClusterEnvironment } from './environment.ts';
export { leaveCluster } from './leave-cluster.ts';
export type { LeaveOptions, LeaveReport } from './leave-cluster.ts';
export type { NatsOptions, NatsTlsOptions } from './log/nats-options.ts';
export type { ClusterOptions, CreateOptions } from './start/cluster-options.ts';
