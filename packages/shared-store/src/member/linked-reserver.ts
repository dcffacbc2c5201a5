/**
 * The way to the owner's reservations. Other writers wait while one lasts, so it saves its holder requests: the grant brings the first
 * read of the next attempt, and a commit that ends it needs no release.
 */
import {
  realTime,
  withOwnBytes,
  type ReservationTerms,
  type Reserver,
  type UsedKeys,
} from '@htkv/store/internal';

import { inSpace } from '../owner/request-keys.ts';
import type { Grant } from '../protocol/requests.ts';
import { nextSnapshotId, type EarlyRead } from './linked-snapshot.ts';
import type { Membership } from './membership.ts';

export class LinkedReserver implements Reserver {
  readonly hasTimeouts: boolean;
  readonly #membership: Membership;
  readonly #isSystem: boolean;
  /** Both by the id of the reservation, until its release. */
  readonly #earlyReads = new Map<string, EarlyRead>();
  readonly #ended = new Set<string>();

  constructor(membership: Membership, isSystem: boolean) {
    this.hasTimeouts = membership.callTimeoutMs !== undefined;
    this.#membership = membership;
    this.#isSystem = isSystem;
  }

  async reserve({ likelyKeys: keys = [], ...terms }: ReservationTerms): Promise<boolean> {
    const { id, used } = terms;
    this.#dropEarlyRead(id);
    this.#ended.delete(id);
    const read =
      keys.length > 0 && this.#membership.lastLink?.isRemote === true
        ? { snapshot: nextSnapshotId(), keys }
        : undefined;
    const request = withOwnBytes({
      type: 'reserve',
      terms: { ...terms, used: keysOnly(used) },
      read,
    } as const);
    try {
      const reply = (await this.#membership.call({ ...request, isSystem: this.#isSystem })) as
        | boolean
        | Grant;
      if (typeof reply === 'boolean') return reply;
      this.#earlyReads.set(id, { ...read!, entries: reply.entries });
      // A callback that waits before its first read may write one of the keys.
      realTime.soon(() => this.#dropEarlyRead(id));
      return reply.isGranted;
    } catch {
      // The failure concerns the transaction's next call too, which reports it.
      return false;
    }
  }

  extend(id: string, read: UsedKeys): void {
    this.#membership.lastLink?.reservations?.extend(id, inSpace(read, this.#isSystem));
  }

  release(id: string): void {
    this.#dropEarlyRead(id);
    if (!this.#ended.delete(id))
      this.#membership.call({ type: 'release', id, isSystem: this.#isSystem }).catch(() => undefined);
  }

  /** Call it when a commit has ended the reservation in the owner. */
  noteEnded(id: string): void {
    this.#ended.add(id);
  }

  /** The caller has to release its snapshot. */
  takeEarlyRead(id: string): EarlyRead | undefined {
    const read = this.#earlyReads.get(id);
    this.#earlyReads.delete(id);
    return read;
  }

  #dropEarlyRead(id: string): void {
    const read = this.takeEarlyRead(id);
    if (read !== undefined) this.#membership.lastLink?.releaseSnapshot(read.snapshot);
  }
}

/** Values and versions need not be sent. */
function keysOnly({ commands, conditions, ranges }: UsedKeys): UsedKeys {
  return {
    commands: commands.map(({ key, system, ifVersion, ifAbsent }) => ({ key, system, ifVersion, ifAbsent })),
    conditions,
    ranges: ranges?.map(({ gt, gte, lt, lte }) => ({ gt, gte, lt, lte })),
  };
}
