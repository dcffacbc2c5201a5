/** What the command line and the server share, so that both treat a tier alike. Internal: it may change in each version. */
export { isDamage } from '../base/lost-keys.ts';
export { bucketFrom, flagName, NO_BUCKET, parseBytes, TIER_VARIABLES } from './variables.ts';
export type { TierVariable, VariableSource } from './variables.ts';
