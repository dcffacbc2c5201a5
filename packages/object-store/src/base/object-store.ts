/**
 * The object storage interface for cold tiers and continuous backups. Objects are written once in full, read
 * by byte range, and deleted by name.
 *
 * Methods must fail with a `TIERING_*` error code, and stop when `signal` aborts. An implementation must make
 * no requests outside these calls.
 */
export interface ObjectStore {
  /**
   * Identifies the location of the objects, and must not contain secrets. A store rejects a changed location
   * unless its objects also exist there.
   */
  readonly location?: string | undefined;
  /**
   * Creates an object, and resolves when it is durable. Rejects with `TIERING_PREFIX_TAKEN` if a different
   * object has that name.
   */
  put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void>;
  /**
   * Reads a byte range, which is truncated at the end of the object. The caller owns the result. It may be a
   * view of `into`, a caller-supplied buffer of `length` bytes.
   *
   * `onProgress` takes the number of bytes received since its last call, or 0 at the start. After its first
   * call, the timeout applies only to the time between calls.
   */
  read(
    name: string,
    offset: number,
    length: number,
    signal: AbortSignal,
    into?: Uint8Array,
    onProgress?: (bytes: number) => void,
  ): Promise<Uint8Array>;
  /** Deletes an object. Succeeds even if it does not exist. */
  remove(name: string, signal: AbortSignal): Promise<void>;
  /**
   * Writes an object, replacing any of that name, and resolves when it is durable. Only used for a tier's `owner`
   * and a backup's claim.
   */
  replace?(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void>;
  /** Lists the next page of object names and sizes after `after`, in name order. Empty at the end. */
  list?(after: string, signal: AbortSignal): Promise<readonly (readonly [name: string, bytes: number])[]>;
  close(): void;
}
