/** What the command line, the server and continuous backup use of a tier. Internal: it may change in each version. */
export { isLostValue } from '../base/lost-keys.ts';
export { ACCESS_VARIABLES, accessFrom, flagName, NO_CREDENTIALS } from '@htkv/object-store/internal';
export type { Syntax, Variable, VariableSource } from '@htkv/object-store/internal';
export { bucketFrom, NO_BUCKET, parseBytes, TIER_VARIABLES, TIME_OR_NEVER, TIMEOUT } from './variables.ts';
export { KEEP_GARBAGE_MS } from '../settings/options.ts';
export { tierRecordOf, tierRecordPrefixes } from './tier-records.ts';
export type { TierRecord } from './tier-records.ts';
export { decodePlace } from '../format/pointer.ts';
export type { Place } from '../format/pointer.ts';
