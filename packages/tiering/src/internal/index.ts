/** What the command line and the server share, so that both treat a tier alike. Internal: it may change in each version. */
export { entriesPastLoss, LostValues } from './past-loss.ts';
export type { EntrySource } from './past-loss.ts';
export { bucketFrom, flagName, NO_BUCKET, parseBytes, TIER_VARIABLES } from './variables.ts';
export type { TierVariable, VariableSource } from './variables.ts';
