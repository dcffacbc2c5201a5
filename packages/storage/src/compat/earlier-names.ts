/**
 * Methods of the store's first version that have better names now, or are no longer needed. Each only
 * forwards.
 */
import type { LogPreload } from '../log/log-preload.ts';
import type { StoredHeadFields, StoredValueHead } from '../format/stored-record.ts';

export abstract class EarlierNames {
  abstract lock(): void;
  abstract tryLock(): boolean;
  abstract unlock(): void;
  abstract withLock<Result>(step: () => Result): Result;
  abstract prefetch(key: Uint8Array, system?: true): void;
  abstract preload(): LogPreload;
  abstract head(key: Uint8Array): StoredValueHead | undefined;

  beginTurn(): void {
    this.lock();
  }

  tryBeginTurn(): boolean {
    return this.tryLock();
  }

  endTurn(): void {
    this.unlock();
  }

  exclusively<Result>(step: () => Result): Result {
    return this.withLock(step);
  }

  warm(key: Uint8Array, system?: true): void {
    this.prefetch(key, system);
  }

  warming(): LogPreload {
    return this.preload();
  }

  /** Copies the result of {@link head} to `head`; false if there is none. */
  readHeadForWriting(key: Uint8Array, header: StoredHeadFields): boolean {
    const found = this.head(key);
    Object.assign(header, found);
    return found !== undefined;
  }
}
