/** Plans a writing call from the current entries of its keys. It writes nothing itself. */
import type { BytesLike, Entry } from '@htkv/engine';
import type { CodedError } from '@htkv/state';
import { keyText } from '@htkv/state/internal';

import { keyAbsent, namespaceFull, totalTooLarge, valueTooLarge } from '../base/failure.ts';
import type { NamespaceConfig, NamespaceStats } from '../base/namespace-config.ts';

/** One item of a call. */
export interface Item {
  /** The key as the caller has passed it. */
  readonly key: BytesLike;
  readonly bytes: Uint8Array;
  /** Undefined to delete the key. */
  readonly value: Uint8Array | undefined;
  /** Whether the key has to be there. */
  readonly needsKey: boolean;
  /** Whether the call is of no use without the previous entry, so that it fails for a damaged one. */
  readonly needsEntry?: boolean | undefined;
  /** Whether an existing value is kept. */
  readonly ifAbsent?: boolean | undefined;
  readonly expiresAt?: number | undefined;
  readonly contentType?: string | undefined;
}

export interface FailedItem {
  readonly index: number;
  readonly error: CodedError;
}

export interface Plan {
  /** The value before, for each item that succeeds. */
  readonly rows: readonly (readonly [key: BytesLike, before: Uint8Array | undefined])[];
  readonly failed: readonly FailedItem[];
  /** The last item of each key that changes. */
  readonly writes: readonly Item[];
}

/** Plans the items in order; later ones see the effects of earlier ones. `stats` are the totals before them. */
export function planWrites(
  items: readonly Item[],
  current: ReadonlyMap<string, Entry | undefined>,
  config: NamespaceConfig,
  stats: NamespaceStats,
): Plan {
  const rows: [key: BytesLike, before: Uint8Array | undefined][] = [];
  const failed: FailedItem[] = [];
  const after = new Map<string, Item>();
  let { keyCount, totalSize } = stats;
  for (const [index, item] of items.entries()) {
    const { key, bytes, value, needsKey, ifAbsent } = item;
    const name = keyText(bytes);
    const entry = after.get(name) ?? current.get(name);
    const before = entry?.value;
    if (ifAbsent === true && before !== undefined) {
      rows.push([key, before]);
      continue;
    }
    const growth = {
      keyCount: Number(value !== undefined) - Number(before !== undefined),
      totalSize: (value?.length ?? 0) - (before?.length ?? 0),
    };
    const error =
      (value && reasonAgainstValue(value, config)) ??
      (needsKey && before === undefined
        ? keyAbsent()
        : reasonAgainstGrowth(growth, { keyCount, totalSize }, config));
    if (error !== undefined) {
      failed.push({ index, error });
      continue;
    }
    keyCount += growth.keyCount;
    totalSize += growth.totalSize;
    rows.push([key, before]);
    // An update keeps the expiry time, as that of a store does.
    if ((value ?? before) !== undefined)
      after.set(name, needsKey ? { ...item, expiresAt: entry?.expiresAt } : item);
  }
  return { rows, failed, writes: [...after.values()] };
}

export function reasonAgainstValue(
  { length }: Uint8Array,
  { maxValueSize }: NamespaceConfig,
): CodedError | undefined {
  return maxValueSize > 0 && length > maxValueSize ? valueTooLarge(length, maxValueSize) : undefined;
}

export function reasonAgainstGrowth(
  growth: NamespaceStats,
  { keyCount, totalSize }: NamespaceStats,
  { maxKeys, maxTotalSize = 0 }: NamespaceConfig,
): CodedError | undefined {
  const exceeds = (total: number, added: number, max: number): boolean =>
    max > 0 && added > 0 && total + added > max;
  if (exceeds(keyCount, growth.keyCount, maxKeys)) return namespaceFull(maxKeys);
  return exceeds(totalSize, growth.totalSize, maxTotalSize) ? totalTooLarge(maxTotalSize) : undefined;
}
