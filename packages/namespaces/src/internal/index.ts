// For the command line and the server of exactly this version. No promise is made about these names.
export { resultOfPlan } from '../namespace/commit-plan.ts';
export type { CommitPlan } from '../namespace/commit-plan.ts';
export { plannedCommitOf } from '../namespace/limited-store.ts';
export type { PlannedCommit } from '../namespace/limited-store.ts';
export { markTotals, markTotalsInFolder, shardsOfNamespaces } from '../namespace/after-loss.ts';
