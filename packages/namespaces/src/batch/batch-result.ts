/** What the calls for several keys return. */
import { ArgumentTypeError } from '@htkv/state/internal';

/** Whether one failed item fails the whole batch. */
export type BatchMode = 'allOrNothing' | 'bestEffort';

export type BatchOperation = 'set' | 'get' | 'delete' | 'consume';

/** An item that failed. */
export interface BatchError {
  readonly key: string | Uint8Array;
  readonly operation: BatchOperation;
  readonly message: string;
  /** The index of the item in the call. */
  readonly index: number;
}

export interface BatchResult {
  /**
   * The items that succeeded, in the order in which they were passed, each with its key and its previous
   * value, or for a read its current one. Undefined if nothing was done because an item failed.
   */
  readonly data: readonly (readonly [key: string | Uint8Array, value: Uint8Array | undefined])[] | undefined;
  /** The items that failed; undefined if there are none. */
  readonly errors: readonly BatchError[] | undefined;
  /** The number of items that were passed. */
  readonly totalProcessed: number;
  readonly isSuccess: boolean;
  /** The duration of the call in milliseconds. */
  readonly duration: number;
}

export function batchResult(
  mode: BatchMode,
  data: NonNullable<BatchResult['data']>,
  errors: readonly BatchError[],
  totalProcessed: number,
  beganAt: number,
): BatchResult {
  const isSuccess = errors.length === 0;
  return {
    data: isSuccess || mode === 'bestEffort' ? data : undefined,
    errors: isSuccess ? undefined : errors,
    totalProcessed,
    isSuccess,
    duration: performance.now() - beganAt,
  };
}

/** Throws a `TypeError` for an unknown mode. */
export function checkMode(mode: unknown): void {
  if (mode === 'allOrNothing' || mode === 'bestEffort') return;
  throw new ArgumentTypeError(`the mode must be 'allOrNothing' or 'bestEffort', received ${String(mode)}`);
}
