/** The record of one request in a store without receipts: a key of its own, or a line in a bucket if the store takes no more keys. */
import type { Commit, CommitOptions, KvStore } from '@htkv/engine';
import { errorCode } from '@htkv/store';
import { bucketOf, bucketWith, receiptIn } from '@htkv/store/internal';

import { inProgressElsewhere } from '../base/http-failure.ts';
import type { KeptWrite, RequestMark } from './kept-write.ts';

export type MarkOptions = Pick<CommitOptions, 'durability' | 'freesRoom'>;

export class ResponseRecord {
  readonly #responses: KvStore;
  readonly #mark: RequestMark;
  readonly #options: MarkOptions;
  #isInBucket = false;

  constructor(responses: KvStore, mark: RequestMark, options: MarkOptions) {
    this.#responses = responses;
    this.#mark = mark;
    this.#options = options;
  }

  /** Rejects with `SERVER_BUSY` if another attempt has created it. */
  async create(kept: KeptWrite): Promise<Commit> {
    const { key, expiresAt } = this.#mark;
    const value = JSON.stringify(kept);
    let commit: Commit;
    try {
      // Without `freesRoom`, so that the reserve of a full index is left to the buckets.
      commit = await this.#responses.commit([{ type: 'set', key, value, expiresAt, ifAbsent: true }], {
        durability: this.#options.durability,
      });
    } catch (error) {
      const code = errorCode(error);
      if (code !== 'STORAGE_FULL' && (code !== 'STORAGE_NO_SPACE' || this.#options.freesRoom !== true))
        throw error;
      this.#isInBucket = true;
      commit = await this.#putInBucket(value, expiresAt, true);
    }
    if (!commit.applied) throw inProgressElsewhere();
    return commit;
  }

  /** Undefined removes it. It may use the store's reserve, since the store can have become full after {@link create}. */
  async replace(kept: KeptWrite | undefined): Promise<void> {
    const { key, expiresAt } = this.#mark;
    const { durability } = this.#options;
    const value = JSON.stringify(kept ?? {});
    if (this.#isInBucket) await this.#putInBucket(value, kept === undefined ? 0 : expiresAt, false);
    else if (kept === undefined) await this.#responses.delete(key, { durability });
    else
      await this.#responses.commit([{ type: 'set', key, value, expiresAt }], { durability, freesRoom: true });
  }

  /** Each repetition follows the commit of another request. */
  async #putInBucket(text: string, until: number, isNew: boolean): Promise<Commit> {
    const id = this.#mark.key;
    const key = bucketOf(id);
    for (;;) {
      const bucket = await this.#responses.getEntry(key);
      const now = Date.now();
      if (isNew && (receiptIn(bucket, id, now) !== undefined || (await this.#responses.has(id))))
        throw inProgressElsewhere();
      const { start, expiresAt } = bucketWith(bucket, { id, expiresAt: until }, now);
      const command = { type: 'set', key, value: start + text, expiresAt } as const;
      const conditions = [{ key, version: bucket?.version }];
      const commit = await this.#responses.commit([command], {
        ...this.#options,
        freesRoom: true,
        conditions,
      });
      if (commit.applied) return commit;
    }
  }
}
