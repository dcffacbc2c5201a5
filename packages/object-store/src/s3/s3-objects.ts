/**
 * Objects in a bucket of S3, or of a compatible server, through the client of AWS. That is loaded here, and only when a bucket
 * is opened.
 */
import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';

import type * as Client from '@aws-sdk/client-s3';
import { errorCode } from '@htkv/state';
import { Slices } from '@htkv/store/internal';

import { tieringFailure } from '../base/failure.ts';
import { LIST_PAGE, type Cursor, type Page, type PagedObjectStore } from '../base/listing.ts';
import type { Timeouts } from '../base/requests.ts';
import { ATTEMPTS_MAX, newClient } from './s3-client.ts';
import { s3Failure, statusOf, type S3Action } from './s3-failure.ts';
import { loadS3 } from './s3-loader.ts';
import { checkS3Options, endpointOf, locationOf, type S3Options } from './s3-options.ts';
import { checked, requireConfirmation, requireListing, requireRange } from './s3-responses.ts';

export type S3ObjectStore = Required<Omit<PagedObjectStore, 'list'>>;
type Upload = Client.PutObjectCommandInput & { readonly Body: Uint8Array };
type Checksum = 'sha256' | 'md5';

/** Bytes that are hashed at a time: at most a few milliseconds. */
const HASHED_BYTES = 1024 * 1024;
/** The statuses with which servers refuse an unknown header. */
const REFUSALS: ReadonlySet<number | undefined> = new Set([400, 403, 501]);

/** Rejects with `TIERING_CLIENT_MISSING` if `@aws-sdk/client-s3` is not installed. Makes no request. */
export async function openS3(options: S3Options, timeouts: Timeouts): Promise<S3ObjectStore> {
  checkS3Options(options);
  return new S3Objects((await loadS3()) as typeof Client, options, timeouts);
}

class S3Objects implements S3ObjectStore {
  readonly location: string;
  readonly #s3: typeof Client;
  /** Reads and writes use separate clients, each with its own sockets and time-out. */
  readonly #reading: Client.S3Client;
  readonly #writing: Client.S3Client;
  readonly #endpoint: string;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #once: Pick<Upload, 'IfNoneMatch'>;
  readonly #encryption: Pick<Upload, 'ServerSideEncryption' | 'SSEKMSKeyId'>;
  /** The checksum that the server has accepted; undefined before the first upload. */
  #checksum: Checksum | undefined;

  constructor(s3: typeof Client, options: S3Options, { readTimeoutMs, writeTimeoutMs }: Timeouts) {
    const { bucket, prefix = '', conditionalWrites = true, kmsKeyId, encryption } = options;
    this.location = locationOf(options);
    this.#s3 = s3;
    this.#endpoint = endpointOf(options);
    this.#bucket = bucket;
    this.#prefix = prefix;
    this.#once = conditionalWrites ? { IfNoneMatch: '*' } : {};
    this.#encryption = {
      ServerSideEncryption: encryption ?? (kmsKeyId === undefined ? undefined : 'aws:kms'),
      SSEKMSKeyId: kmsKeyId,
    };
    // Half the time-out, so that a stalled read can be retried on another connection in time.
    this.#reading = newClient(s3, options, readTimeoutMs / 2);
    this.#writing = newClient(s3, options, writeTimeoutMs);
  }

  put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#withCode('write', name, signal, async () => {
      for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt += 1) {
        try {
          return await this.#upload({ ...this.#target(name), Body: bytes, ...this.#once }, signal);
        } catch (error) {
          const found = await this.#rivalOf(error, name, bytes.length + 1, signal);
          if (found === undefined) continue;
          // When the response to an upload is lost, the client repeats it, and is refused for its own object.
          if (Buffer.compare(found, bytes) === 0) return;
          throw error;
        }
      }
      throw tieringFailure(
        'TIERING_UNAVAILABLE',
        `cannot write ${name}: the server keeps reporting a conflict with another request; try again later`,
      );
    });
  }

  read(
    name: string,
    offset: number,
    length: number,
    signal: AbortSignal,
    into: Uint8Array = new Uint8Array(length),
    onProgress?: (bytes: number) => void,
  ): Promise<Uint8Array> {
    return this.#withCode('read', name, signal, async () => {
      const Range = `bytes=${offset}-${offset + length - 1}`;
      onProgress?.(0);
      for (let attempt = 1; ; attempt += 1) {
        const command = checked(new this.#s3.GetObjectCommand({ ...this.#target(name), Range }), (response) =>
          requireRange(response, offset),
        );
        const response = await this.#reading
          .send(command, { abortSignal: signal })
          .catch((error: unknown) => {
            // The range starts past the end of the object.
            if (statusOf(error) === 416) return undefined;
            throw error;
          });
        if (response === undefined) return new Uint8Array();
        try {
          // The client repeats requests, but not bodies that break off. An unread one would keep the process alive.
          return await bytesOf(response.Body as Readable, into, onProgress);
        } catch (error) {
          if (attempt >= ATTEMPTS_MAX || signal.aborted) throw error;
        }
      }
    });
  }

  remove(name: string, signal: AbortSignal): Promise<void> {
    return this.#withCode('remove', name, signal, async () => {
      const command = checked(new this.#s3.DeleteObjectCommand(this.#target(name)), requireConfirmation);
      await this.#writing.send(command, { abortSignal: signal }).catch((error: Error) => {
        // Google Cloud Storage reports an object that is already gone.
        if (error.name !== 'NoSuchKey') throw error;
      });
    });
  }

  replace(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    return this.#withCode('write', name, signal, () =>
      this.#upload({ ...this.#target(name), Body: bytes }, signal),
    );
  }

  [LIST_PAGE]({ after, token }: Cursor, signal: AbortSignal): Promise<Page> {
    return this.#withCode('list', 'the objects', signal, async () => {
      const Prefix = this.#prefix;
      const start = after === '' ? {} : { StartAfter: Prefix + after };
      const input = { Bucket: this.#bucket, Prefix, ...start, ContinuationToken: token };
      let time: number | undefined;
      const command = checked(new this.#s3.ListObjectsV2Command(input), (response) => {
        time = Date.parse(response.headers['date'] ?? '') || undefined;
        return requireListing(response);
      });
      const page = await this.#reading.send(command, { abortSignal: signal });
      const objects = (page.Contents ?? []).map(
        ({ Key = '', Size = 0 }) => [Key.slice(Prefix.length), Size] as const,
      );
      return { objects, isTruncated: page.IsTruncated, token: page.NextContinuationToken, time };
    });
  }

  close(): void {
    this.#reading.destroy();
    this.#writing.destroy();
  }

  /** Runs a call, and maps its error to one with a code. Does not wait for a call that ignores its signal. */
  async #withCode<Result>(
    action: S3Action,
    what: string,
    signal: AbortSignal,
    call: () => Promise<Result>,
  ): Promise<Result> {
    const ended = Promise.withResolvers<never>();
    const end = (): void => ended.reject(signal.reason);
    signal.addEventListener('abort', end, { once: true });
    try {
      signal.throwIfAborted();
      return await Promise.race([call(), ended.promise]);
    } catch (error) {
      throw errorCode(error)?.startsWith('TIERING_') === true
        ? error
        : s3Failure(action, what, this.#endpoint, error);
    } finally {
      signal.removeEventListener('abort', end);
    }
  }

  #target(name: string): { readonly Bucket: string; readonly Key: string } {
    return { Bucket: this.#bucket, Key: `${this.#prefix}${name}` };
  }

  /**
   * Object Lock refuses an upload without a checksum. SHA-256 costs nothing, since the signature needs it anyway, but older
   * servers only take MD5.
   */
  async #upload(upload: Upload, signal: AbortSignal): Promise<void> {
    try {
      await this.#uploadWith(this.#checksum ?? 'sha256', upload, signal);
    } catch (error) {
      if (this.#checksum !== undefined || !REFUSALS.has(statusOf(error))) throw error;
      await this.#uploadWith('md5', upload, signal);
    }
  }

  async #uploadWith(checksum: Checksum, upload: Upload, signal: AbortSignal): Promise<void> {
    const sha256 = await digestOf('sha256', upload.Body);
    const command = new this.#s3.PutObjectCommand({
      ...upload,
      ...this.#encryption,
      ...(checksum === 'sha256'
        ? { ChecksumSHA256: sha256.toString('base64') }
        : { ContentMD5: (await digestOf('md5', upload.Body)).toString('base64') }),
    });
    // Without this header the client hashes the body for the signature, and blocks some 25 milliseconds for an object.
    command.middlewareStack.add(
      (next) => (given) => {
        const { headers } = given.request as { headers: Record<string, string> };
        headers['x-amz-content-sha256'] = sha256.toString('hex');
        // Clients before 3.635 ignore the parameter.
        if (upload.IfNoneMatch !== undefined) headers['if-none-match'] = upload.IfNoneMatch;
        return next(given);
      },
      { step: 'build' },
    );
    await this.#writing.send(checked(command, requireConfirmation), { abortSignal: signal });
    this.#checksum = checksum;
  }

  /**
   * The start of the object because of which an upload failed with `error`; undefined if the conflict left none. Throws
   * `error` if it is no conflict.
   */
  async #rivalOf(
    error: unknown,
    name: string,
    length: number,
    signal: AbortSignal,
  ): Promise<Uint8Array | undefined> {
    const status = statusOf(error);
    if (status !== 412 && status !== 409) throw error;
    try {
      return await this.read(name, 0, length, signal);
    } catch (failure) {
      if (status === 409 || errorCode(failure) === 'TIERING_OBJECT_MISSING') return undefined;
      throw failure;
    }
  }
}

/** Hashes `bytes` in slices, and lets the event loop run between them. */
async function digestOf(algorithm: Checksum, bytes: Uint8Array): Promise<Buffer> {
  const slices = new Slices();
  const hash = createHash(algorithm);
  for (let start = 0; start < bytes.length; start += HASHED_BYTES) {
    hash.update(bytes.subarray(start, start + HASHED_BYTES));
    if (slices.isOver) await slices.pause();
  }
  return hash.digest();
}

/**
 * Reads a body into `bytes`, and returns the filled part. It uses flowing mode: an iterator would pause the
 * socket after each chunk, and read only one per turn of the event loop, which may have other work.
 */
async function bytesOf(
  body: Readable,
  bytes: Uint8Array,
  onProgress?: (bytes: number) => void,
): Promise<Uint8Array> {
  let end = 0;
  body.on('data', (chunk: Uint8Array) => {
    if (end + chunk.length > bytes.length)
      body.destroy(
        new RangeError(
          'the S3 server sent more bytes than requested; ' +
            'check that the server and any proxy support Range requests',
        ),
      );
    else bytes.set(chunk, end);
    end += chunk.length;
    onProgress?.(chunk.length);
  });
  await finished(body);
  return bytes.subarray(0, end);
}
