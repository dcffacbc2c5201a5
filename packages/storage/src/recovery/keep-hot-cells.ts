/**
 * Ends a recovery into an index with a memory budget. Recovery temporarily needs every key, in memory of its
 * own. Then the index takes the keys of the newest segments, as far as it has room; the other keys are found
 * through the footers of their segments.
 */
import { Field } from '../threads/store-fields.ts';
import type { AddressSpace } from '../format/address.ts';
import type { ControlMemory } from '../threads/shared-memory.ts';
import type { ColdKeys } from '../index/cold/cold-keys.ts';
import { Mark, type IndexLoader } from '../index/hash/index-loader.ts';

const NONE: ReadonlySet<number> = new Set();

/** Copies as many of the recovered keys as the index has room for. O(keys). Throws `STORAGE_FULL`. */
export function keepHotCells(
  recovered: IndexLoader,
  kept: IndexLoader,
  loadFactor: number,
  cold: ColdKeys,
  { block: control, addresses }: ControlMemory,
): void {
  const most = 2 ** cold.capacityLog2Goal * loadFactor;
  const leaving =
    recovered.used < most
      ? NONE
      : cold.leavingSlots(recovered.used, most / 2, keysBySlot(recovered, addresses));
  const hasExpiryTimes = control.get(Field.keysWithDeadline) > 0;
  kept.expect(Math.min(recovered.used, Math.floor(most / 2)));
  for (const { hash, address, mark } of cellsOf(recovered)) {
    const isStaying =
      !leaving.has(addresses.slotOf(address)) || (hasExpiryTimes && mayHaveExpiry(cold, address, mark));
    if (isStaying) kept.insert(hash, address | 0, 0, 0);
  }
}

function mayHaveExpiry(cold: ColdKeys, address: number, mark: number): boolean {
  return (mark & Mark.isUnknown) === 0 ? (mark & Mark.hasExpiry) !== 0 : !cold.isLeaving(address);
}

function keysBySlot(loader: IndexLoader, addresses: AddressSpace): Int32Array {
  const counts = new Int32Array(addresses.slotCount);
  for (const { address } of cellsOf(loader)) counts[addresses.slotOf(address)]! += 1;
  return counts;
}

function* cellsOf(loader: IndexLoader): Generator<{ hash: number; address: number; mark: number }> {
  const { cells, mask } = loader;
  for (let word = loader.start(0), count = 0; count <= mask; word = loader.after(word), count += 1) {
    const hash = cells[word]!;
    if (hash !== 0) yield { hash, address: cells[word + 1]! >>> 0, mark: loader.markAt(word) };
  }
}
