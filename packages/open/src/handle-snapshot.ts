/** The snapshot of one attempt of a handle's transaction. It refuses reads once the handle is closed, even if its store is not. */
import type { Awaitable } from '@htkv/store';
import type { SnapshotRead, SnapshotReply, SnapshotSource } from '@htkv/store/internal';

import type { Lifetime } from './lifetime.ts';

export class HandleSnapshot implements SnapshotSource {
  readonly #source: SnapshotSource;
  readonly #lifetime: Lifetime;

  constructor(source: SnapshotSource, lifetime: Lifetime) {
    this.#source = source;
    this.#lifetime = lifetime;
  }

  get isDirect(): boolean {
    return this.#source.isDirect;
  }

  read(request: SnapshotRead): Awaitable<SnapshotReply> {
    this.#lifetime.requireOpen();
    return this.#source.read(request);
  }

  isOutdated(key: Uint8Array, version: number): boolean {
    return this.#lifetime.isClosed || this.#source.isOutdated(key, version);
  }

  release(willCommit: boolean): void {
    this.#source.release(willCommit);
  }
}
