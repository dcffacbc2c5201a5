/** The snapshot of one attempt of a transaction, which the owner holds. The owner may be this process, and may change meanwhile. */
import type { HeldSnapshot, SnapshotRead, SnapshotReply, SnapshotSource } from '@htkv/store/internal';

import type { Membership } from './membership.ts';

let lastId = 0;

export class LinkedSnapshot implements SnapshotSource {
  readonly #id = (lastId += 1);
  readonly #membership: Membership;
  readonly #isSystem: boolean;

  constructor(membership: Membership, isSystem: boolean) {
    this.#membership = membership;
    this.#isSystem = isSystem;
  }

  get isDirect(): boolean {
    return this.#membership.freeEngine !== undefined;
  }

  read(read: SnapshotRead): SnapshotReply | Promise<SnapshotReply> {
    if (this.isDirect) return this.#held.read(read);
    const request = { ...read, type: 'snapshot', snapshot: this.#id, isSystem: this.#isSystem } as const;
    return this.#membership.call(request) as Promise<SnapshotReply>;
  }

  isOutdated(key: Uint8Array, version: number): boolean {
    return this.isDirect && this.#held.isOutdated(key, version);
  }

  release(willCommit: boolean): void {
    this.#membership.lastLink?.releaseSnapshot?.(this.#id, willCommit);
  }

  get #held(): HeldSnapshot {
    return this.#membership.lastLink!.session!.snapshotOf(this.#id, this.#isSystem);
  }
}
