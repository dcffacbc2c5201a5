/** What the cold tier and continuous backup share. Internal: it may change in each version. */
export { tierClosed, tieringFailure } from '../base/failure.ts';
export { MemoryObjects } from '../stores/memory-objects.ts';
export type { ObjectStoreFault } from '../stores/memory-objects.ts';
export type { ObjectStore } from '../base/object-store.ts';
export { openLocation } from '../stores/open-location.ts';
export type { BucketSettings } from '../stores/open-location.ts';
export { Requests } from '../base/requests.ts';
export { s3LoadFailure, setS3Loader } from '../s3/s3-loader.ts';
export { openS3 } from '../s3/s3-objects.ts';
export { S3_OPTION_NAMES } from '../s3/s3-options.ts';
export type { S3Credentials, S3Options } from '../s3/s3-options.ts';
export {
  ACCESS_VARIABLES,
  accessFrom,
  flagName,
  NO_CREDENTIALS,
  oneOf,
  S3_VARIABLES,
  s3OptionsFrom,
} from '../s3/variables.ts';
export type { Syntax, Variable, VariableSource } from '../s3/variables.ts';
