/**
 * Loads the optional S3 client. The main entry reaches this module, and webpack would warn every application that has not
 * installed the client, so the default import is hidden from it. Entry points that exist for buckets supply a visible one.
 */
import { errorCode } from '@htkv/state';

import { tieringFailure } from './failure.ts';

// Bundlers tolerate an unresolved import only within `try`.
let load = async (): Promise<unknown> => {
  try {
    return await import(/* webpackIgnore: true */ '@aws-sdk/client-s3');
  } catch (error) {
    throw s3LoadFailure(error);
  }
};

export function loadS3(): Promise<unknown> {
  return load();
}

export function setS3Loader(loader: () => Promise<unknown>): void {
  load = loader;
}

export function s3LoadFailure(error: unknown): unknown {
  if (errorCode(error) !== 'ERR_MODULE_NOT_FOUND' && errorCode(error) !== 'MODULE_NOT_FOUND') return error;
  return tieringFailure('TIERING_CLIENT_MISSING', 'a bucket needs the package @aws-sdk/client-s3', error);
}
