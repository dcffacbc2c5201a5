/**
 * Counts and digests of a snapshot's records, which both the writer and the reader compute. Also checks that the keys
 * ascend.
 */

import { assert, compareBytes } from '@htkv/base';
import { copyBytes } from '@htkv/base/internal';

import type { Entry, Tombstone } from '../command/entry.ts';
import { RecordDigest } from '../machine/digest.ts';
import type { SnapshotTotals } from './snapshot-frame.ts';

export class TotalsCounter {
  readonly #entriesDigest = new RecordDigest();
  readonly #tombstonesDigest = new RecordDigest();
  #entries = 0;
  #tombstones = 0;
  #offloadedCount = 0;
  #previousKey: Uint8Array | undefined;
  #previousSystem: true | undefined;

  /** Whether `key` sorts after all keys counted so far; system keys come after all user keys. */
  isInOrder(key: Uint8Array, system: true | undefined): boolean {
    if (this.#previousSystem !== system) return system === true;
    return this.#previousKey === undefined || compareBytes(this.#previousKey, key) < 0;
  }

  /** Adds a record to the totals. Of system keys, only offloaded values count: a restore needs those too. */
  count(key: Uint8Array, record: Entry | Tombstone, system: true | undefined): void {
    assert(this.isInOrder(key, system), 'the keys of a snapshot ascend');
    this.#previousKey = copyBytes(key);
    this.#previousSystem = system;
    if (!('deleted' in record) && record.outside === true) this.#offloadedCount += 1;
    if (system === true) return;
    if ('deleted' in record) {
      this.#tombstones += 1;
      this.#tombstonesDigest.addTombstone(key, record);
    } else {
      this.#entries += 1;
      this.#entriesDigest.addEntry(key, record);
    }
  }

  finish(): SnapshotTotals {
    return {
      entries: this.#entries,
      tombstones: this.#tombstones,
      entriesDigest: this.#entriesDigest.toHex(),
      tombstonesDigest: this.#tombstonesDigest.toHex(),
      ...(this.#offloadedCount > 0 && { valuesOutside: this.#offloadedCount }),
    };
  }
}
