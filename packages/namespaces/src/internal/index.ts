// For the command line and the server of exactly this version. No promise is made about these names.
export { PACKAGE } from '../backing/key-layout.ts';
export { resultOfPlan } from '../namespace/commit-plan.ts';
export type { CommitPlan } from '../namespace/commit-plan.ts';
export type { PlannedCommit } from '../namespace/limited-store.ts';
export { markTotals, markTotalsInFolder, shardsOfNamespaces } from '../namespace/after-loss.ts';
