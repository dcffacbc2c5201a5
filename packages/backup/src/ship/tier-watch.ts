/**
 * What a cold tier means for a backup. Changes have their values, wherever these move afterwards, so only snapshots have
 * pointers. Those stay valid as long as the tier keeps its garbage. So a snapshot has to follow in time when an object becomes
 * garbage, and at once when one is removed that the last snapshot may point to, as by `erase`.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { systemKeysOf, type BorrowedWrite } from '@htkv/engine/internal';
import { KEEP_GARBAGE_MS, tierRecordOf, tierRecordPrefixes, type TierRecord } from '@htkv/tiering/internal';

import { backupFailure } from '../base/failure.ts';

/** The first letter of the name of a tier's system keys, by which most other writes are passed over. */
const INITIAL = 't'.charCodeAt(0);

export class TierWatch {
  /** Since when each object is garbage. */
  readonly #garbage = new Map<string, number>();
  /** The `keepGarbageMs` of each tier that has stored one. */
  readonly #keeps = new Map<string, number>();
  #hasTier = false;

  async scan(engine: SingleNodeEngine): Promise<void> {
    if (!engine.supports.ranges) return;
    for (const prefix of tierRecordPrefixes()) {
      for await (const [key, value] of systemKeysOf(engine).entries({ prefix }))
        this.#note(tierRecordOf(key, value));
    }
  }

  /** Whether a write calls for a snapshot, if the last one is of `snapshotTime`. */
  see(write: BorrowedWrite, snapshotTime: number): 'at once' | 'in time' | undefined {
    const { page, keyStart, keyBytes, values, valueStart, valueBytes } = write;
    if (page[keyStart + 1] !== INITIAL) return undefined;
    const value = write.isDelete ? undefined : values.subarray(valueStart, valueStart + valueBytes);
    const record = tierRecordOf(page.subarray(keyStart, keyStart + keyBytes), value);
    const wasUnused = record !== undefined && (this.#garbage.get(record.key) ?? Infinity) < snapshotTime;
    this.#note(record);
    if (record?.kind === 'removed') return wasUnused ? undefined : 'at once';
    return record?.kind === 'garbage' ? 'in time' : undefined;
  }

  /** An error if a tier removes its garbage before `neededMs` have passed. */
  objection(neededMs: number): Error | undefined {
    const keptMs = this.#keeps.size === 0 ? KEEP_GARBAGE_MS : Math.min(...this.#keeps.values());
    if (!this.#hasTier || keptMs >= Math.min(neededMs, Number.MAX_VALUE)) return undefined;
    const message = `the cold tier deletes unused objects after ${keptMs} ms, but restores may need them for ${neededMs} ms; raise the tier's keepGarbageMs, or lower the backup's keepMs`;
    return backupFailure('BACKUP_UNSUPPORTED', message);
  }

  #note(record: TierRecord | undefined): void {
    if (record === undefined) return;
    if (record.kind === 'settings') this.#keeps.set(record.key, record.keepGarbageMs);
    else if (record.kind === 'garbage') this.#garbage.set(record.key, record.since);
    else this.#garbage.delete(record.key);
    this.#hasTier ||= record.kind !== 'settings';
  }
}
