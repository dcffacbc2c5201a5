export type { GarbageReport } from './jobs/garbage.ts';
export type { MoveReport } from './jobs/mover.ts';
export type { ObjectStore, S3Credentials, S3Options } from '@htkv/object-store/internal';
export type { TierSettings, TieringOptions } from './settings/options.ts';
export type { TierJobs, TierStats, TierStatus } from './jobs/tier-jobs.ts';
export type { TierCheck } from './jobs/verification.ts';
export { TieredStore } from './store/tiered-store.ts';
export type { ColdHead } from './store/tiered-view.ts';
