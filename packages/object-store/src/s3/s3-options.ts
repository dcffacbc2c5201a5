/** The options that name a bucket, and say how to talk to it. */
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';

export interface S3Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
  /** When the credentials expire. A credentials function is called again shortly before. */
  readonly expiration?: Date | undefined;
}

export interface S3Options {
  /** The URL of the object store. Default: the AWS endpoint for `region`. */
  readonly endpoint?: string | undefined;
  readonly region: string;
  readonly bucket: string;
  /**
   * With `'default-chain'`, the AWS SDK looks for credentials in environment variables, configuration files
   * and metadata services. No other value triggers that lookup.
   */
  readonly credentials: S3Credentials | (() => Promise<S3Credentials>) | 'default-chain';
  /** The prefix of all object names. Each store needs its own. */
  readonly prefix?: string | undefined;
  /**
   * Whether the bucket name goes in the path or the host name. Default: `'path'` if `endpoint` is set,
   * otherwise `'virtual-host'`.
   */
  readonly addressing?: 'path' | 'virtual-host' | undefined;
  /** Set to false for servers that reject `If-None-Match` in uploads. */
  readonly conditionalWrites?: boolean | undefined;
  /**
   * Server-side encryption for uploads. Default: `'aws:kms'` with `kmsKeyId`, otherwise the bucket's setting.
   */
  readonly encryption?: 'AES256' | 'aws:kms' | 'aws:kms:dsse' | undefined;
  /** The id, alias or ARN of the KMS key that encrypts the objects. */
  readonly kmsKeyId?: string | undefined;
}

export const S3_OPTION_NAMES: readonly (keyof S3Options)[] = [
  'endpoint',
  'region',
  'bucket',
  'credentials',
  'prefix',
  'addressing',
  'conditionalWrites',
  'encryption',
  'kmsKeyId',
];
export const ADDRESSINGS = ['path', 'virtual-host'] as const;
export const ENCRYPTIONS = ['AES256', 'aws:kms', 'aws:kms:dsse'] as const;

/** Throws a `TypeError` or `RangeError`. */
export function checkS3Options(options: S3Options): void {
  const { endpoint, credentials, encryption, kmsKeyId } = options;
  for (const name of ['endpoint', 'region', 'bucket', 'kmsKeyId'] as const) {
    const value = options[name];
    if (value === undefined && (name === 'endpoint' || name === 'kmsKeyId')) continue;
    if (typeof value !== 'string' || value === '') {
      throw new ArgumentTypeError(`${name} must be a non-empty string`);
    }
  }
  // Later errors would quote it, with its password.
  if (endpoint?.includes('@') === true && !/^https?:$/.test(URL.parse(endpoint)?.protocol ?? ''))
    throw new ArgumentRangeError('endpoint must be a valid URL, such as https://s3.example.com');
  // The region becomes a part of the host name.
  if (endpoint === undefined && !/^[a-z]+(?:-[a-z]+)+-\d+$/.test(options.region)) {
    throw new ArgumentRangeError('without an endpoint, region must be an AWS region such as eu-central-1');
  }
  // With null the SDK would search its default chain.
  const isObject = typeof credentials === 'object' && credentials !== null;
  if (!isObject && typeof credentials !== 'function' && credentials !== 'default-chain') {
    throw new ArgumentTypeError(
      "credentials must be an object with access keys, a function that resolves with one, or 'default-chain'",
    );
  }
  requireOneOf('addressing', options.addressing, ADDRESSINGS);
  requireOneOf('encryption', encryption, ENCRYPTIONS);
  if (kmsKeyId !== undefined && encryption === 'AES256') {
    throw new ArgumentRangeError('a KMS key cannot be used with AES256 encryption');
  }
}

export function isPathStyle({ endpoint, addressing }: S3Options): boolean {
  return addressing === undefined ? endpoint !== undefined : addressing === 'path';
}

/** Stores have recorded this text, so it must not change, nor depend on how the bucket is addressed. */
export function locationOf(options: S3Options): string {
  const endpoint = endpointOf(options);
  return `${URL.parse(endpoint)?.origin ?? endpoint}/${options.bucket}/${options.prefix ?? ''}`;
}

/** For messages, so without credentials or a query. */
export function endpointOf({ endpoint, region }: S3Options): string {
  if (endpoint === undefined)
    return `https://s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`;
  const url = URL.parse(endpoint);
  return url === null ? endpoint : `${url.origin}${url.pathname.replace(/\/$/, '')}`;
}

function requireOneOf(name: string, value: string | undefined, choices: readonly string[]): void {
  if (value === undefined || choices.includes(value)) return;
  throw new ArgumentRangeError(`${name} must be one of ${choices.join(', ')}`);
}
