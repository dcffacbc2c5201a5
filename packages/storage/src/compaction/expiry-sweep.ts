/**
 * The expiry sweep: frees the space of entries that expired long ago, wherever they are in the log. For each
 * of them it appends a delete, as compaction does for those that it finds; the old record is garbage from
 * then on, and is removed when its segment is compacted.
 *
 * The conditions are those of `retention.ts`. The delete has the version and sequence of the entry, and the
 * expiry time as its timestamp. So it does not count as a change, and readers cannot distinguish it from the
 * expired entry.
 */
import { CodedError } from '@htkv/base';

import { recordBytes, RecordType, type RecordHead } from '../format/record.ts';
import { ExpiredRecords } from '../index/expired-records.ts';
import type { LogContext } from '../log/log-context.ts';
import { Field } from '../threads/store-fields.ts';
import { endingOf, fateOf, type Horizon } from './retention.ts';

/** Maximum number of entries per sweep, which limits its memory; the next one continues. */
const KEYS_PER_SWEEP = 65_536;

export class ExpirySweep {
  readonly #context: LogContext;

  /** Called at each step, since snapshots are opened and released. */
  readonly #horizon: () => Horizon;
  readonly #expired: ExpiredRecords;
  #next = 0;
  #keysSwept = 0;

  /** Finds the entries to sweep. The caller holds the writer lock. O(keys with an expiry time). */
  constructor(context: LogContext, horizon: () => Horizon) {
    this.#context = context;
    this.#horizon = horizon;
    this.#expired = new ExpiredRecords(context, horizon().expiredBy, KEYS_PER_SWEEP);
  }

  /** Whether there is nothing left to do. */
  get isDone(): boolean {
    return this.#next >= this.#expired.addresses.length;
  }

  /** Whether it had no room for all entries that had expired. */
  get isPartial(): boolean {
    return this.#expired.addresses.length === KEYS_PER_SWEEP;
  }

  /** The number of entries replaced by tombstones. */
  get keysSwept(): number {
    return this.#keysSwept;
  }

  /**
   * Takes the writer lock and processes up to `keys` more entries. Propagates errors from appending to the
   * log.
   */
  step(keys: number): void {
    this.#context.guard.append(() => {
      const { addresses } = this.#expired;
      const end = Math.min(addresses.length, this.#next + keys);
      const horizon = this.#horizon();
      for (; this.#next < end; this.#next += 1) this.#sweep(addresses[this.#next]!, horizon);
    });
  }

  #sweep(address: number, horizon: Horizon): void {
    if (!this.#expired.isInLog(address)) return;
    const found = this.#findExpired(address, horizon);
    if (found === undefined) return;
    replaceExpired(this.#context, address, found.head, found.key);
    this.#keysSwept += 1;
  }

  /** The record at `address` and its key, if it is still the newest of that key and has expired. */
  #findExpired(
    address: number,
    horizon: Horizon,
  ): { readonly head: RecordHead; readonly key: Uint8Array } | undefined {
    const { reader, index } = this.#context;
    try {
      reader.open(address);
      const header = reader.head();
      if (header.expiresAt === undefined || fateOf(endingOf(header), horizon) === 'keep') return undefined;
      const key = reader.copyKey();
      // Looking up a key that the index has evicted puts it back.
      const isCold = index.cold !== undefined && !index.isNewest(header.keyHash, address);
      const isNewest = isCold
        ? index.find(key, header.system) === address
        : index.isNewest(header.keyHash, address);
      return isNewest ? { head: header, key } : undefined;
    } catch (error) {
      // A check of the store reports damage; records that cannot be read are left as they are.
      if (error instanceof CodedError) return undefined;
      throw error;
    }
  }
}

/**
 * Replaces an entry that expired long ago, the newest record of `key` at `address`, by a delete with its version and
 * sequence, which takes less space and is removed in time. Throws what reserving space throws, with nothing appended.
 */
export function replaceExpired(
  { control, log, writer }: LogContext,
  address: number,
  header: RecordHead,
  key: Uint8Array,
): void {
  const bytes = recordBytes(header.keyBytes, 0, false, false);
  log.reserveOne(bytes);
  noteRemoved(control, header);
  writer.findAt(address, key, header.system);
  const deletion: RecordHead = {
    ...header,
    type: RecordType.delete,
    valueBytes: 0,
    timestamp: header.expiresAt ?? header.timestamp,
    expiresAt: undefined,
    separated: false,
    relocated: true,
    continued: undefined,
  };
  writer.rewrite(deletion, undefined, control.get(Field.lastSequence));
  control.set(Field.bytesRelocated, control.get(Field.bytesRelocated) + bytes);
}

/** Must precede the removal of an expired entry, which a resumed watch then cannot report. */
export function noteRemoved(control: LogContext['control'], { expiresAt = 0 }: RecordHead): void {
  if (expiresAt > control.get(Field.removedExpiry)) control.set(Field.removedExpiry, expiresAt);
}
