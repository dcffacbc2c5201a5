/** Opens the location of a backup: a bucket of S3, a directory, or an object store of the caller. */
import { resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDirectory } from '@htkv/engine/internal';
import { ArgumentRangeError, ArgumentTypeError, CodedError, errorCode } from '@htkv/state';
import { checkKnownOptions } from '@htkv/store';
import { hasMembers, shown } from '@htkv/store/internal';
import type { ObjectStore, S3Options } from '@htkv/tiering';
import { bucketFrom, openS3, Requests, S3_OPTION_NAMES, TIER_VARIABLES } from '@htkv/tiering/internal';

import { objectMissing } from '../base/failure.ts';
import { freeBuffer } from '../base/free-buffer.ts';
import { checkKeys, piecesOf, type BackupKeys, type Piece } from '../format/piece.ts';
import { catalogOf, type Catalog } from './catalog.ts';
import { DirectoryObjects } from './directory-objects.ts';

/** `s3://bucket/prefix`, the path or `file:` URL of a directory, or an object store that can `list`. */
export type BackupLocation = string | URL | ObjectStore;

/** How to reach the bucket of an `s3:` URL. */
export type BucketSettings = Partial<Omit<S3Options, 'bucket' | 'prefix'>>;

export interface BucketOptions {
  /** Without `credentials`, the variables `S3_*` and `AWS_*` give them, and the settings that are left out here. */
  readonly s3?: BucketSettings | undefined;
  /** Encrypts new objects, and decrypts. */
  readonly masterKey?: BackupKeys | undefined;
}

export const BUCKET_OPTION_NAMES: readonly string[] = ['s3', 'masterKey'];

const TIMEOUTS = { readTimeoutMs: 30_000, writeTimeoutMs: 60_000 };
const SETTING_NAMES: readonly string[] = S3_OPTION_NAMES.filter(
  (name) => name !== 'bucket' && name !== 'prefix',
);

export class Bucket {
  /** The one for writing first. */
  readonly keys: readonly Uint8Array[];
  readonly location: string;
  readonly #requests: Requests;
  readonly #isOwn: boolean;

  constructor(objects: ObjectStore, keys: readonly Uint8Array[], isOwn: boolean) {
    this.keys = keys;
    this.location = objects.location ?? 'the object store';
    this.#requests = new Requests(objects, TIMEOUTS);
    this.#isOwn = isOwn;
  }

  async catalog(): Promise<Catalog> {
    const listing: (readonly [name: string, bytes: number])[] = [];
    for await (const object of this.#requests.list()) listing.push(object);
    // Directory buckets of S3 list in no particular order.
    return catalogOf(listing.sort(([one], [other]) => (one < other ? -1 : 1)));
  }

  /** A name stands for its contents, so one that is taken was written by an earlier attempt. Once it resolves, `bytes` may be freed. */
  async put(name: string, bytes: Uint8Array): Promise<void> {
    try {
      await this.#requests.put(name, bytes);
      // An object store of the caller may keep them.
      if (this.#isOwn) freeBuffer(bytes);
    } catch (error) {
      if (errorCode(error) !== 'TIERING_PREFIX_TAKEN') throw error;
    }
  }

  /** Rejects with `BACKUP_DAMAGED` if the object is gone. */
  async read({ name, bytes }: { readonly name: string; readonly bytes: number }): Promise<Uint8Array> {
    try {
      return await this.#requests.read(name, 0, Math.max(1, bytes));
    } catch (error) {
      throw errorCode(error) === 'TIERING_OBJECT_MISSING' ? objectMissing(name) : error;
    }
  }

  /** The piece that leads to the last state of an object. */
  async lastPiece(object: { readonly name: string; readonly bytes: number }): Promise<Piece> {
    let last: Piece | undefined;
    for await (const piece of piecesOf(object.name, await this.read(object))) last = piece;
    return last!;
  }

  remove(name: string): Promise<void> {
    return this.#requests.remove(name);
  }

  /** Ends all requests. An object store of the caller stays open. */
  close(): void {
    this.#requests.abort();
    if (this.#isOwn) this.#requests.close();
  }
}

/** Makes no request. To ship the store in `dataDir`, a directory is made if there is none. Rejects with a `TypeError` or `RangeError`. */
export async function openBucket(
  location: BackupLocation,
  options: BucketOptions,
  dataDir?: string,
): Promise<Bucket> {
  const keys = checkKeys(options.masterKey);
  const text = location instanceof URL ? location.href : location;
  if (typeof text === 'string' && /^s3:\/\//i.test(text))
    return new Bucket(await openS3(s3OptionsOf(text, options.s3), TIMEOUTS), keys, true);
  if (options.s3 !== undefined) throw new ArgumentRangeError('expected the option s3 only with a URL s3://');
  if (hasMembers<ObjectStore>(text, 'put', 'read', 'remove') && typeof text.list === 'function')
    return new Bucket(text, keys, false);
  // One letter before a colon is a drive of Windows. Any other scheme may come with a password, so it is not shown.
  if (
    typeof text !== 'string' ||
    text === '' ||
    text.includes('\0') ||
    /^(?!file:)[a-z][\w+.-]+:/i.test(text)
  )
    throw new ArgumentTypeError('expected s3://bucket/prefix, a directory, or an ObjectStore with list');
  const directory = /^file:/i.test(text) ? fileURLToPath(text) : resolve(text);
  // Beside other files the store would no longer open.
  if (dataDir !== undefined && `${directory}${sep}`.startsWith(`${resolve(dataDir)}${sep}`))
    throw new ArgumentRangeError(
      `expected the directory of a backup to be outside of the store in ${dataDir}`,
    );
  try {
    if (dataDir !== undefined) makeDirectory(directory);
  } catch (cause) {
    throw new CodedError('TIERING_BUCKET_MISSING', `cannot create ${directory}: ${errorCode(cause)}`, {
      cause,
    });
  }
  return new Bucket(new DirectoryObjects(directory), keys, true);
}

function s3OptionsOf(url: string, settings: BucketSettings = {}): S3Options {
  checkKnownOptions(settings, SETTING_NAMES, 's3');
  const [, bucket, path = ''] = /^s3:\/\/([\w.-]+)(?:\/+([^?#]*?)\/*)?$/i.exec(url) ?? [];
  if (bucket === undefined)
    throw new ArgumentRangeError('expected s3://bucket/prefix, without credentials or a query');
  const given = Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
  const location = { ...given, bucket, prefix: path === '' ? '' : `${path}/` };
  if (settings.credentials !== undefined)
    return { region: 'us-east-1', credentials: settings.credentials, ...location };
  const found = bucketFrom(
    {
      env: { ...process.env, S3_BUCKET: bucket },
      wrong: (name, expected, text) =>
        new ArgumentRangeError(`expected ${name} to be ${expected}, got ${shown(text)}`),
    },
    TIER_VARIABLES.filter(({ option }) => SETTING_NAMES.includes(option)),
  );
  if (found !== undefined) return { ...found, ...location };
  const variables = 'AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or S3_CREDENTIALS=default-chain';
  throw new CodedError(
    'TIERING_DENIED',
    `no credentials for the bucket ${bucket}: give s3.credentials, or set ${variables}`,
  );
}
