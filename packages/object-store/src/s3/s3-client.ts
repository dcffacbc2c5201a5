/**
 * Configures the client of AWS. It reads each setting that it is not given from `AWS_*` variables and from files, so it is given
 * all of them, and makes requests to the endpoint only. The one exception is the default chain of credentials, if that is requested.
 */
import type { Agent, AgentOptions } from 'node:http';

import type * as Client from '@aws-sdk/client-s3';
import { TIMER_MS_MAX } from '@htkv/store/internal';

import { tieringFailure } from '../base/failure.ts';
import { isPathStyle, type S3Options } from './s3-options.ts';

export const ATTEMPTS_MAX = 3;
/**
 * More than a tier's concurrent requests: the client would count the wait for a socket against its time-outs.
 */
const SOCKETS_MAX = 32;

/**
 * A request on whose connection nothing moves for `silenceMs` ends, and is repeated. Connecting has only the deadline of the whole
 * request, because the client would count a slow name lookup against a shorter one.
 */
export function newClient(s3: typeof Client, options: S3Options, silenceMs: number): Client.S3Client {
  const { endpoint, region, credentials } = options;
  const client = new s3.S3Client({
    ...(endpoint !== undefined && { endpoint }),
    ignoreConfiguredEndpointUrls: true,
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
      socketTimeout: Math.min(TIMER_MS_MAX, Math.ceil(silenceMs)),
      httpAgent: agentFor('node:http'),
      httpsAgent: agentFor('node:https'),
    },
  });
  // Older clients take the options of the handler for a handler.
  if (typeof client.config.requestHandler.handle !== 'function')
    throw tieringFailure(
      'TIERING_CLIENT_MISSING',
      'the S3 client is too old; install @aws-sdk/client-s3 3.700 or later',
    );
  if (endpoint === undefined) {
    // Older clients lack `ignoreConfiguredEndpointUrls`, and would follow `AWS_ENDPOINT_URL`.
    const resolve = client.config.endpointProvider;
    client.config.endpointProvider = (parameters, context) =>
      resolve({ ...parameters, Endpoint: undefined }, context);
  }
  return client;
}

/**
 * Uses the proxy that Node's global agent uses. That requires an instance: the client sends a large upload without the options
 * it was given. Otherwise it gets options, because only then does it wait for the server's consent before such an upload.
 */
function agentFor(name: 'node:http' | 'node:https'): Agent | AgentOptions {
  const module = process.getBuiltinModule(name) as { Agent: typeof Agent; globalAgent: object };
  const { proxyEnv } = (module.globalAgent as { options?: AgentOptions }).options ?? {};
  const options = { keepAlive: true, maxSockets: SOCKETS_MAX };
  return proxyEnv === undefined ? options : new module.Agent({ ...options, proxyEnv });
}
