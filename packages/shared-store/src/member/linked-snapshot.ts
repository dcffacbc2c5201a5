/**
 * The snapshot of one attempt of a transaction, which the owner holds. The owner may be this process, and may change meanwhile.
 * A key that has not been written since before the first request is the same in every state of the snapshot, so a guest reads it from
 * the files.
 */
import type { Entry } from '@htkv/store';
import {
  holders,
  keyText,
  realTime,
  type SnapshotRead,
  type SnapshotReply,
  type SnapshotSource,
} from '@htkv/store/internal';

import type { UnchangedEntries } from '../protocol/requests.ts';
import type { Membership } from './membership.ts';

/** The owner releases a snapshot that it takes for idle, and a loop of reads has to let the event loop run. */
const FILE_READS_MS_MAX = 1000;
const FILE_READS_MAX = 1024;

/** The first read of a snapshot, which the owner has made when it granted a reservation. The entries may be fewer than the keys. */
export interface EarlyRead {
  readonly snapshot: number;
  readonly keys: readonly Uint8Array[];
  readonly entries: readonly (Entry | undefined)[];
}

let lastSnapshotId = 0;

export function nextSnapshotId(): number {
  return (lastSnapshotId += 1);
}

export class LinkedSnapshot implements SnapshotSource {
  readonly isDirect = false;
  readonly #id: number;
  readonly #reservation = holders.isInUse ? holders.enclosing().at(-1) : undefined;
  readonly #membership: Membership;
  readonly #isSystem: boolean;
  readonly #unchanged: UnchangedEntries | undefined;
  #early: EarlyRead | undefined;
  /** Both limit the reads from the files until the next request. */
  #requestedAt = 0;
  #fileReadsLeft = 0;

  constructor(
    membership: Membership,
    isSystem: boolean,
    takeEarlyRead: (reservation: string) => EarlyRead | undefined,
  ) {
    this.#early = this.#reservation === undefined ? undefined : takeEarlyRead(this.#reservation);
    this.#id = this.#early?.snapshot ?? nextSnapshotId();
    this.#membership = membership;
    this.#isSystem = isSystem;
    // A reservation grows only with the reads that the owner sees.
    if (!isSystem && this.#reservation === undefined)
      this.#unchanged = membership.freeCache?.unchangedEntries();
  }

  read(read: SnapshotRead): Promise<SnapshotReply> {
    const entries =
      this.#early && 'keys' in read && read.mayBeEarly === true && entriesIn(this.#early, read.keys);
    this.#early = undefined;
    if (entries) return Promise.resolve(entries);
    const request = {
      ...read,
      type: 'snapshot',
      snapshot: this.#id,
      reservation: this.#reservation,
      isSystem: this.#isSystem,
    } as const;
    this.#requestedAt = realTime.now();
    this.#fileReadsLeft = FILE_READS_MAX;
    return this.#membership.call(request) as Promise<SnapshotReply>;
  }

  readNearby(key: Uint8Array): Entry | undefined | 'unknown' {
    if (this.#unchanged === undefined || this.#membership.freeCache === undefined) return 'unknown';
    const isDue = (this.#fileReadsLeft -= 1) < 0 || realTime.now() - this.#requestedAt > FILE_READS_MS_MAX;
    return isDue ? 'unknown' : this.#unchanged(key);
  }

  isOutdated(): boolean {
    return false;
  }

  release(): void {
    this.#membership.lastLink?.releaseSnapshot(this.#id);
  }
}

/** Undefined unless it has them all. */
function entriesIn(early: EarlyRead, keys: readonly Uint8Array[]): (Entry | undefined)[] | undefined {
  const places = new Map(early.entries.map((_, at) => [keyText(early.keys[at]!), at]));
  const found = keys.map((key) => places.get(keyText(key)));
  return found.includes(undefined) ? undefined : found.map((at) => early.entries[at!]);
}
