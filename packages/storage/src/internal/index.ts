export type { CommitThreadStats } from '../commit/background-commit.ts';
export { addressSpaceLeft, memoryLimit } from '../fs/node-memory-limits.ts';
export { EVERY_KEY } from '../index/ordered/key-tree/key-range.ts';
export { CommitWork } from '../commit/commit-work.ts';
export type { PerformedCommit } from '../commit/commit-work.ts';
export type { CheckState } from '../check/online-check.ts';
export type { ResumableCheck, StoreChecks } from '../check/store-checks.ts';
export { checksOf } from '../store/log-store.ts';
