/** Lets bundlers include the S3 client for the public calls. The internal entry point must not reach this module; see `setS3Loader`. */
import { s3LoadFailure, setS3Loader } from '@htkv/object-store/internal';

export function useBundledS3(): void {
  setS3Loader(async () => {
    try {
      return await import('@aws-sdk/client-s3');
    } catch (error) {
      throw s3LoadFailure(error);
    }
  });
}
