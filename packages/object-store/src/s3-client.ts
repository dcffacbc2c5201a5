/**
 * Configures the client of AWS. It reads each setting that it is not given from `AWS_*` variables and from files, so it is given
 * all of them, and makes requests to the endpoint only. The one exception is the default chain of credentials, if that is requested.
 */
import type * as Client from '@aws-sdk/client-s3';
import { TIMER_MS_MAX } from '@htkv/store/internal';

import { endpointOf, isPathStyle, type S3Options } from './s3-options.ts';

export const ATTEMPTS_MAX = 3;
/**
 * More than a tier's concurrent requests: the client would count the wait for a socket against its time-outs.
 */
const SOCKETS_MAX = 32;
const CONNECTION_TIMEOUT_MS = 2_000;

/** A request on whose connection nothing moves for `silenceMs` ends, and is repeated. */
export function newClient(s3: typeof Client, options: S3Options, silenceMs: number): Client.S3Client {
  const { region, credentials } = options;
  return new s3.S3Client({
    endpoint: endpointOf(options),
    region,
    ...(credentials !== 'default-chain' && {
      credentials: credentials as Client.S3ClientConfig['credentials'] & object,
    }),
    forcePathStyle: isPathStyle(options),
    // `auto` would ask the network where this machine is.
    defaultsMode: 'standard',
    maxAttempts: ATTEMPTS_MAX,
    retryMode: 'standard',
    // Uploads bring their own checksum, and so do the values in an object.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    authSchemePreference: [],
    disableClockSkewCorrection: false,
    disableS3ExpressSessionAuth: false,
    sigv4aSigningRegionSet: [region],
    useArnRegion: false,
    useDualstackEndpoint: false,
    useFipsEndpoint: false,
    userAgentAppId: 'htkv',
    requestHandler: {
      connectionTimeout: CONNECTION_TIMEOUT_MS,
      socketTimeout: Math.min(TIMER_MS_MAX, Math.ceil(silenceMs)),
      httpAgent: { keepAlive: true, maxSockets: SOCKETS_MAX },
      httpsAgent: { keepAlive: true, maxSockets: SOCKETS_MAX },
    },
  });
}
