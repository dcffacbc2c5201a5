/**
 * Objects in a bucket of S3, or of a server that speaks like it, through the client of AWS. That is loaded here, and only
 * if a tier is opened with a bucket.
 *
 * The client gets endpoint, region and credentials explicitly, so that it looks for none of them in files, in the
 * environment or on the network, and makes requests to that endpoint only.
 */
import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';

import type * as Client from '@aws-sdk/client-s3';
import { ArgumentTypeError, errorCode } from '@htkv/state';

import { tieringFailure, type TieringCode } from '../failure.ts';
import { Slices } from '../slices.ts';
import type { ObjectStore } from './object-store.ts';
import { TIMER_MS_MAX, type Timeouts } from './requests.ts';

export interface S3Credentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
  /** When they end; a function is asked again shortly before. */
  readonly expiration?: Date | undefined;
}

export interface S3Options {
  /** The address of the object store, such as `https://s3.eu-central-1.amazonaws.com`. */
  readonly endpoint: string;
  readonly region: string;
  readonly bucket: string;
  readonly credentials: S3Credentials | (() => Promise<S3Credentials>);
  /** What all names in the bucket begin with. No two stores may have the same. */
  readonly prefix?: string | undefined;
  /** False for servers that refuse `If-None-Match` in uploads. */
  readonly conditionalWrites?: boolean | undefined;
}

/** Bytes that are hashed at a time: at most a few milliseconds. */
const HASHED_BYTES = 1024 * 1024;
const ATTEMPTS_MAX = 3;
/** More than a tier has requests under way: the client would count the wait for a socket against its time-outs. */
const SOCKETS_MAX = 32;
const CONNECTION_TIMEOUT_MS = 2_000;

/** Rejects with `TIERING_CLIENT_MISSING` if `@aws-sdk/client-s3` is not installed. Makes no request. */
export async function openS3(options: S3Options, timeouts: Timeouts): Promise<ObjectStore> {
  for (const name of ['endpoint', 'region', 'bucket'] as const) {
    if (typeof options[name] !== 'string' || options[name] === '') {
      throw new ArgumentTypeError(`expected ${name} to be a text that is not empty`);
    }
  }
  if (typeof options.credentials !== 'object' && typeof options.credentials !== 'function') {
    throw new ArgumentTypeError('expected credentials, or a function that resolves with them');
  }
  try {
    return new S3Objects(await import('@aws-sdk/client-s3'), options, timeouts);
  } catch (error) {
    if (errorCode(error) !== 'ERR_MODULE_NOT_FOUND' && errorCode(error) !== 'MODULE_NOT_FOUND') throw error;
    throw tieringFailure('TIERING_CLIENT_MISSING', 'the tier needs the package @aws-sdk/client-s3', error);
  }
}

class S3Objects implements ObjectStore {
  readonly location: string;
  readonly #s3: typeof Client;
  /** Each has its own sockets, and its own time-out. */
  readonly #reading: Client.S3Client;
  readonly #writing: Client.S3Client;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #once: { readonly IfNoneMatch?: string };

  constructor(s3: typeof Client, options: S3Options, { readTimeoutMs, writeTimeoutMs }: Timeouts) {
    const { endpoint, bucket, prefix = '', conditionalWrites = true } = options;
    this.location = `${URL.parse(endpoint)?.origin ?? endpoint}/${bucket}/${prefix}`;
    this.#s3 = s3;
    this.#bucket = bucket;
    this.#prefix = prefix;
    this.#once = conditionalWrites ? { IfNoneMatch: '*' } : {};
    // A read is repeated on another connection while there is time for that.
    this.#reading = newClient(s3, options, readTimeoutMs / 2);
    this.#writing = newClient(s3, options, writeTimeoutMs);
    hashInSlices(this.#writing);
  }

  put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#withCode(`write ${name}`, signal, async () => {
      try {
        const object = { ...this.#target(name), Body: bytes, ...this.#once };
        await this.#writing.send(new this.#s3.PutObjectCommand(object), { abortSignal: signal });
      } catch (error) {
        if (!(await this.#isOurs(error, name, bytes, signal))) throw error;
      }
    });
  }

  read(
    name: string,
    offset: number,
    length: number,
    signal: AbortSignal,
    into = new Uint8Array(length),
    onProgress?: (bytes: number) => void,
  ): Promise<Uint8Array> {
    return this.#withCode(`read ${name}`, signal, async () => {
      const Range = `bytes=${offset}-${offset + length - 1}`;
      onProgress?.(0);
      for (let attempt = 1; ; attempt += 1) {
        const command = new this.#s3.GetObjectCommand({ ...this.#target(name), Range });
        const answer = await this.#reading.send(command, { abortSignal: signal }).catch((error: unknown) => {
          // The object ends before.
          if (statusOf(error) === 416) return undefined;
          throw error;
        });
        if (answer === undefined) return new Uint8Array();
        try {
          // The client repeats requests, but not bodies that break off. An unread one would keep the process alive.
          return await bytesOf(answer.Body as Readable, into, onProgress);
        } catch (error) {
          if (attempt >= ATTEMPTS_MAX || signal.aborted) throw error;
        }
      }
    });
  }

  remove(name: string, signal: AbortSignal): Promise<void> {
    return this.#withCode(`remove ${name}`, signal, async () => {
      const command = new this.#s3.DeleteObjectCommand(this.#target(name));
      await this.#writing.send(command, { abortSignal: signal });
    });
  }

  replace(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#withCode(`write ${name}`, signal, async () => {
      const command = new this.#s3.PutObjectCommand({ ...this.#target(name), Body: bytes });
      await this.#writing.send(command, { abortSignal: signal });
    });
  }

  list(after: string, signal: AbortSignal): Promise<(readonly [name: string, bytes: number])[]> {
    return this.#withCode('list the objects', signal, async () => {
      const Prefix = this.#prefix;
      const start = after === '' ? {} : { StartAfter: Prefix + after };
      const command = new this.#s3.ListObjectsV2Command({ Bucket: this.#bucket, Prefix, ...start });
      const { Contents = [] } = await this.#reading.send(command, { abortSignal: signal });
      return Contents.map(({ Key = '', Size = 0 }) => [Key.slice(Prefix.length), Size] as const);
    });
  }

  close(): void {
    this.#reading.destroy();
    this.#writing.destroy();
  }

  #target(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#bucket, Key: `${this.#prefix}${name}` };
  }

  /** When the answer to an upload is lost, the client repeats it, and is refused for its own object. */
  async #isOurs(error: unknown, name: string, bytes: Uint8Array, signal: AbortSignal): Promise<boolean> {
    const status = statusOf(error);
    if (status !== 412 && status !== 409) return false;
    const found = await this.read(name, 0, bytes.length + 1, signal);
    return Buffer.compare(found, bytes) === 0;
  }

  /** Runs a call, and maps its error to one with a code. Does not wait for a call that ignores its signal. */
  async #withCode<Result>(what: string, signal: AbortSignal, call: () => Promise<Result>): Promise<Result> {
    const ended = Promise.withResolvers<never>();
    const end = (): void => ended.reject(signal.reason);
    signal.addEventListener('abort', end, { once: true });
    try {
      signal.throwIfAborted();
      return await Promise.race([call(), ended.promise]);
    } catch (error) {
      if (errorCode(error)?.startsWith('TIERING_') === true) throw error;
      const { name } = error as Error;
      const status = statusOf(error);
      throw tieringFailure(
        codeOf(name, status),
        `cannot ${what}: ${status === undefined ? (errorCode(error) ?? name) : `${name} ${status}`}`,
        error,
      );
    } finally {
      signal.removeEventListener('abort', end);
    }
  }
}

/** A request on whose connection nothing moves for `silenceMs` ends, and is repeated. */
function newClient(
  s3: typeof Client,
  { endpoint, region, credentials }: S3Options,
  silenceMs: number,
): Client.S3Client {
  return new s3.S3Client({
    endpoint,
    region,
    credentials: credentials as Client.S3ClientConfig['credentials'] & object,
    forcePathStyle: true,
    // `auto` would ask the network where this machine is.
    defaultsMode: 'standard',
    maxAttempts: ATTEMPTS_MAX,
    retryMode: 'standard',
    // Older servers refuse the checksums of the client. Objects have their own.
    requestChecksumCalculation: 'WHEN_REQUIRED',
    responseChecksumValidation: 'WHEN_REQUIRED',
    requestHandler: {
      connectionTimeout: CONNECTION_TIMEOUT_MS,
      socketTimeout: Math.min(TIMER_MS_MAX, Math.ceil(silenceMs)),
      httpAgent: { keepAlive: true, maxSockets: SOCKETS_MAX },
      httpsAgent: { keepAlive: true, maxSockets: SOCKETS_MAX },
    },
  });
}

/**
 * The signature of a request has the hash of its body, by which the server knows that all of it has come. The client would
 * compute it in one go, some 25 milliseconds for an object.
 */
function hashInSlices({ middlewareStack }: Client.S3Client): void {
  middlewareStack.add(
    (next) => async (given) => {
      const { body, headers } = given.request as { body: unknown; headers: Record<string, string> };
      if (body instanceof Uint8Array) {
        const slices = new Slices();
        const hash = createHash('sha256');
        for (let start = 0; start < body.length; start += HASHED_BYTES) {
          hash.update(body.subarray(start, start + HASHED_BYTES));
          if (slices.isOver) await slices.pause();
        }
        headers['x-amz-content-sha256'] = hash.digest('hex');
      }
      return next(given);
    },
    { step: 'build', name: 'hashInSlices' },
  );
}

/**
 * Reads a body into `bytes`, and returns those that it has. It flows: an iterator would pause the socket after each chunk, and read only one in
 * each turn of the event loop, which may have other work.
 */
async function bytesOf(
  body: Readable,
  bytes: Uint8Array,
  onProgress?: (bytes: number) => void,
): Promise<Uint8Array> {
  let end = 0;
  body.on('data', (chunk: Uint8Array) => {
    if (end + chunk.length > bytes.length)
      body.destroy(new RangeError('the answer is longer than the range'));
    else bytes.set(chunk, end);
    end += chunk.length;
    onProgress?.(chunk.length);
  });
  await finished(body);
  return bytes.subarray(0, end);
}

function statusOf(error: unknown): number | undefined {
  return (error as { $metadata?: { httpStatusCode?: number } } | undefined)?.$metadata?.httpStatusCode;
}

/** Servers differ in their status codes, so the name of an error comes first. */
function codeOf(name: string, status: number | undefined): TieringCode {
  if (name === 'NoSuchKey') return 'TIERING_OBJECT_MISSING';
  if (name === 'NoSuchBucket') return 'TIERING_BUCKET_MISSING';
  if (name === 'InvalidAccessKeyId' || name === 'SignatureDoesNotMatch') return 'TIERING_DENIED';
  if (name === 'PreconditionFailed' || status === 412) return 'TIERING_PREFIX_TAKEN';
  return status === 401 || status === 403 ? 'TIERING_DENIED' : 'TIERING_UNAVAILABLE';
}
