/** What the command line, the server and continuous backup use of a tier. Internal: it may change in each version. */
export { isLostValue } from '../base/lost-keys.ts';
export {
  ACCESS_VARIABLES,
  accessFrom,
  bucketFrom,
  flagName,
  NO_BUCKET,
  NO_CREDENTIALS,
  parseBytes,
  TIER_VARIABLES,
  TIME_OR_NEVER,
  TIMEOUT,
} from './variables.ts';
export type { Syntax, TierVariable, VariableSource } from './variables.ts';
export { Requests } from '../objects/requests.ts';
export { openS3 } from '../objects/s3-objects.ts';
export { S3_OPTION_NAMES } from '../objects/s3-options.ts';
export { KEEP_GARBAGE_MS } from '../settings/options.ts';
export { tierRecordOf, tierRecordPrefixes } from './tier-records.ts';
export type { TierRecord } from './tier-records.ts';
