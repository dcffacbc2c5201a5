/**
 * Loads the optional S3 client. The main entry reaches this module, so the import is hidden from bundlers: webpack would
 * warn if the client is not installed, and rollup would need another plugin if it is. The entry points for buckets supply a
 * visible import.
 */
import { errorCode } from '@htkv/state';

import { tieringFailure } from '../base/failure.ts';

let load: () => Promise<unknown> = async (name = '@aws-sdk/client-s3') => {
  try {
    return await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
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
  return tieringFailure(
    'TIERING_CLIENT_MISSING',
    'the S3 client is not installed; run npm install @aws-sdk/client-s3',
    error,
  );
}
