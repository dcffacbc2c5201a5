/**
 * Decides whether the indexes have room for the keys of a write. At the memory limit, and in the largest hash table, a reserve
 * is left for the writes that lead out, and compaction fills it up again. Callers hold the writer lock.
 */
import { CodedError } from '@htkv/base';

import type { Compactor } from '../compaction/compactor.ts';
import type { WriteDraft } from '../format/stored-record.ts';
import type { KeyIndex } from '../index/key-index.ts';
import type { LogContext } from '../log/log-context.ts';
import type { KeyAdmission } from '../space/key-admission.ts';

/** What writes do to the number of keys, and the share of the reserve that they have to leave for the later kinds. */
const SPARED = {
  /** They add keys, and change none. */
  adding: Infinity,
  /** They add keys, and change others. */
  growing: 1 / 2,
  /** They add no more user keys than they delete, as an update that moves an index entry, or an overwrite with its receipt. */
  level: 1 / 6,
  /** Their caller needs them to free space. */
  freeing: 0,
} as const;

interface Demand {
  /** An upper bound of the keys that the writes add to the index. */
  readonly count: number;
  readonly kind: keyof typeof SPARED;
}

export class KeyRoom {
  readonly #index: KeyIndex;
  readonly #writer: LogContext['writer'];
  readonly #compactor: Compactor;
  readonly #admission: KeyAdmission | undefined;

  constructor({ index, writer }: LogContext, compactor: Compactor) {
    this.#index = index;
    this.#writer = writer;
    this.#compactor = compactor;
    this.#admission = compactor.admission;
  }

  /** Whether new keys are refused, as far as this thread knows. */
  get isShort(): boolean {
    return this.#admission?.isRefusing === true || this.#index.table.isFull;
  }

  /**
   * Throws `STORAGE_FULL` unless the index has a cell, and the process has memory, for each key that needs one. Returns whether
   * further keys can do without this check for a while.
   */
  require(writes: readonly WriteDraft[], freesRoom: boolean, isFreeing: boolean): boolean {
    const admission = this.#admission;
    const isAdmitted = admission?.mayAdmit(writes.length) !== false;
    if (isAdmitted && this.#index.hasRoomFor(writes.length)) return true;
    if (!isAdmitted) this.#writer.ready(0, 0);
    let demand = this.#demandOf(writes, freesRoom);
    let refusal = this.#refusalOf(demand, isAdmitted);
    if (refusal !== undefined && SPARED[demand.kind] <= SPARED.level) {
      this.#compactor.reclaimCells(() => {
        // The tombstones of their own keys may be gone.
        demand = this.#demandOf(writes, freesRoom);
        refusal = this.#refusalOf(demand, isAdmitted);
        return refusal === undefined;
      });
    }
    if (refusal !== undefined) throw refusal;
    if (!isAdmitted && demand.count > 0 && !admission.hasKept(demand.count, SPARED.growing))
      this.#compactor.wantCells();
    if (!isAdmitted && !isFreeing) admission.requireForChanges(demand.kind !== 'level' && demand.count > 0);
    return isAdmitted;
  }

  /** Throws `STORAGE_CORRUPT` and `STORAGE_IO`. */
  addsKeys(writes: readonly WriteDraft[]): boolean {
    return this.#demandOf(writes, false).count > 0;
  }

  #refusalOf({ count, kind }: Demand, isAdmitted: boolean): CodedError | undefined {
    if (count === 0) return undefined;
    const admission = this.#admission!;
    const spared = SPARED[kind];
    if (!isAdmitted && !admission.hasKept(count, spared) && !admission.admits(count))
      return admission.refuse(count);
    const { table, keys } = this.#index;
    return table.hasRoomFor(count, spared <= SPARED.level ? 1 - spared : 0) ? undefined : indexFull(keys);
  }

  #demandOf(writes: readonly WriteDraft[], freesRoom: boolean): Demand {
    const hasUserKeys = writes.some(({ system }) => system !== true);
    let [count, changed, growth] = [0, 0, 0];
    for (const write of writes) {
      const isNew = this.#index.findAny(write.key, write.system) === 0;
      // A key that was never written needs no tombstone.
      if (isNew && write.type === 'delete' && (write.version ?? write.ifVersion) === undefined) continue;
      if (isNew) count += 1;
      // Beside user keys, system keys are bookkeeping.
      if (hasUserKeys && write.system === true) continue;
      if (isNew) growth += 1;
      else changed += 1;
      if (!isNew && write.type === 'delete') growth -= 1;
    }
    if (freesRoom) return { count, kind: 'freeing' };
    if (growth > 0) return { count, kind: changed === 0 ? 'adding' : 'growing' };
    return { count, kind: 'level' };
  }
}

function indexFull(keys: number): CodedError {
  return new CodedError(
    'STORAGE_FULL',
    'the index has no space for more keys; delete keys, or divide them among shards',
    { details: { keys } },
  );
}
