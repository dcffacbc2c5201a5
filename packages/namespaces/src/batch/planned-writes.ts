/** Plans a writing call from the current entries of its keys. It writes nothing itself. */
import type { BytesLike, Entry, SingleInput } from '@htkv/engine';
import { keyText, type CodedError } from '@htkv/state';

import { keyAbsent, namespaceFull, valueTooLarge } from '../base/failure.ts';
import type { NamespaceConfig } from '../base/namespace-config.ts';

/** One item of a call. */
export interface Item {
  /** The key as the caller has passed it. */
  readonly key: BytesLike;
  readonly bytes: Uint8Array;
  /** Undefined to delete the key. */
  readonly value: Uint8Array | undefined;
  /** Whether the key has to be there. */
  readonly needsKey: boolean;
  /** Whether an existing value is kept. */
  readonly ifAbsent?: boolean;
}

export interface FailedItem {
  readonly index: number;
  readonly error: CodedError;
}

export interface Plan {
  /** The value before, for each item that succeeds. */
  readonly rows: readonly (readonly [key: BytesLike, before: Uint8Array | undefined])[];
  readonly failed: readonly FailedItem[];
  /** The writes, each with the condition that its key is unchanged since it was read. */
  readonly commands: readonly SingleInput[];
  readonly addedKeys: number;
  readonly addedBytes: number;
}

export type Limits = Pick<NamespaceConfig, 'maxKeys' | 'maxValueSize'>;

/** The number of absent keys that the items would add. */
export function countNewKeys(
  items: readonly Item[],
  current: ReadonlyMap<string, Entry | undefined>,
  limits: Limits,
): number {
  const added = items.filter(
    ({ bytes, value, needsKey }) =>
      value !== undefined && !needsKey && fits(value, limits) && current.get(keyText(bytes)) === undefined,
  );
  return new Set(added.map(({ bytes }) => keyText(bytes))).size;
}

/**
 * Plans the items in order; later ones see the effects of earlier ones. `capacity` is the number of keys that
 * may be added.
 */
export function planWrites(
  items: readonly Item[],
  current: ReadonlyMap<string, Entry | undefined>,
  limits: Limits,
  capacity: number,
): Plan {
  const rows: [key: BytesLike, before: Uint8Array | undefined][] = [];
  const failed: FailedItem[] = [];
  const after = new Map<string, { readonly bytes: Uint8Array; readonly value: Uint8Array | undefined }>();
  let left = capacity;
  for (const [index, { key, bytes, value, needsKey, ifAbsent }] of items.entries()) {
    const name = keyText(bytes);
    const before = after.has(name) ? after.get(name)!.value : current.get(name)?.value;
    if (ifAbsent === true && before !== undefined) {
      rows.push([key, before]);
      continue;
    }
    const isNew = before === undefined && value !== undefined && !after.has(name);
    const error = reasonAgainst(value, needsKey && before === undefined, isNew && left === 0, limits);
    if (error !== undefined) {
      failed.push({ index, error });
      continue;
    }
    if (isNew) left -= 1;
    rows.push([key, before]);
    after.set(name, { bytes, value });
  }
  const commands: SingleInput[] = [];
  let [addedKeys, addedBytes] = [0, 0];
  for (const [name, { bytes, value }] of after) {
    const before = current.get(name);
    if (before === undefined && value === undefined) continue;
    const condition = before === undefined ? { ifAbsent: true } : { ifVersion: before.version };
    commands.push(
      value === undefined
        ? { type: 'delete', key: bytes, ifVersion: before!.version }
        : { type: 'set', key: bytes, value, ...condition },
    );
    addedKeys += Number(value !== undefined) - Number(before !== undefined);
    addedBytes += (value?.length ?? 0) - (before?.value.length ?? 0);
  }
  return { rows, failed, commands, addedKeys, addedBytes };
}

function fits(value: Uint8Array, { maxValueSize }: Limits): boolean {
  return maxValueSize === 0 || value.length <= maxValueSize;
}

function reasonAgainst(
  value: Uint8Array | undefined,
  isMissing: boolean,
  isFull: boolean,
  limits: Limits,
): CodedError | undefined {
  if (value !== undefined && !fits(value, limits)) return valueTooLarge(value.length, limits.maxValueSize);
  if (isMissing) return keyAbsent();
  return isFull ? namespaceFull(limits.maxKeys) : undefined;
}
