/** Opens the location of a backup: a bucket of S3, a directory, or an object store of the caller. */
import { hash } from 'node:crypto';
import { openLocation, Requests, type BucketSettings, type ObjectStore } from '@htkv/object-store/internal';
import { errorCode } from '@htkv/state';

import { objectMissing } from '../base/failure.ts';
import { freeBuffer } from '../base/free-buffer.ts';
import { checkKeys, piecesOf, PieceWriter, type BackupKeys, type Piece } from '../format/piece.ts';
import { catalogOf, type Catalog } from './catalog.ts';

/** `s3://bucket/prefix`, the path or `file:` URL of a directory, or an object store that can `list`. */
export type BackupLocation = string | URL | ObjectStore;

export interface BucketOptions {
  /** S3 settings. Without `credentials`, omitted settings come from the variables `S3_*` and `AWS_*`. */
  readonly s3?: BucketSettings | undefined;
  /** The key that encrypts and decrypts the backup. */
  readonly masterKey?: BackupKeys | undefined;
}

export const BUCKET_OPTION_NAMES: readonly string[] = ['s3', 'masterKey'];

const TIMEOUTS = { readTimeoutMs: 30_000, writeTimeoutMs: 60_000 };

export class Bucket {
  /** Runs each listing and read. A restore replaces it to retry them. */
  attempt: <Result>(request: () => Promise<Result>) => Promise<Result> = (request) => request();
  /** Equal for buckets with the same location; undefined if that is unknown. */
  readonly id: string | undefined;
  /** The one for writing first. */
  readonly keys: readonly Uint8Array[];
  readonly location: string;
  readonly #requests: Requests;
  readonly #isOwn: boolean;

  constructor(objects: ObjectStore, keys: readonly Uint8Array[], isOwn: boolean) {
    this.keys = keys;
    this.location = objects.location ?? 'the object store';
    this.id = objects.location && hash('sha256', objects.location).slice(0, 16);
    this.#requests = new Requests(objects, TIMEOUTS);
    this.#isOwn = isOwn;
  }

  /** The provider's clock at the last listing, if it reports one. */
  get time(): number | undefined {
    return this.#requests.providerTime;
  }

  /** Identifies the request that has been pending for the longest time. */
  get oldestPending(): object | undefined {
    return this.#requests.oldestPending;
  }

  async catalog(): Promise<Catalog> {
    const listing = await this.attempt(async () => {
      const objects: (readonly [name: string, bytes: number])[] = [];
      for await (const object of this.#requests.list()) objects.push(object);
      return objects;
    });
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

  replace(name: string, bytes: Uint8Array): Promise<void> {
    return this.#requests.replace(name, bytes);
  }

  /** Uploads an object whose name is all that it says. With a key, its contents authenticate that name. */
  async putRecord(name: string): Promise<void> {
    await this.put(name, await new PieceWriter(this.keys[0]).finish({ name, sequence: 0, version: 0 }));
  }

  /** Rejects with `BACKUP_DAMAGED` if the object is gone. */
  async read({ name, bytes }: { readonly name: string; readonly bytes: number }): Promise<Uint8Array> {
    try {
      return await this.attempt(() => this.#requests.read(name, 0, Math.max(1, bytes)));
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
  const objects = await openLocation(location, { s3: options.s3, timeouts: TIMEOUTS, dataDir });
  return new Bucket(objects, keys, objects !== location);
}
