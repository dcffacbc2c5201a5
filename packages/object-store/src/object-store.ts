/**
 * What a cold tier and a continuous backup need of an object store: whole objects are written once, parts of them are read, names are removed.
 *
 * Failures are errors with a code of `TIERING_*`; none of the calls takes longer than `signal` allows. An
 * implementation makes no requests but those of these calls.
 */
export interface ObjectStore {
  /** Says where the objects are, without a secret. A store refuses another location, unless its objects are there too. */
  readonly location?: string | undefined;
  /** Resolves when the object is durable. Rejects with `TIERING_PREFIX_TAKEN` if there is another of that name. */
  put(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void>;
  /**
   * A part of an object, owned by the caller; shorter if the object ends before. It may be a view of `into`,
   * the caller's buffer of `length` bytes. Once `onProgress` is called, with the bytes since the last call or
   * 0 at the start, the deadline only measures the time between two calls.
   */
  read(
    name: string,
    offset: number,
    length: number,
    signal: AbortSignal,
    into?: Uint8Array,
    onProgress?: (bytes: number) => void,
  ): Promise<Uint8Array>;
  /** Resolves also if there is no such object. */
  remove(name: string, signal: AbortSignal): Promise<void>;
  /** Writes an object, replacing any of that name, and resolves when it is durable. Only used for `owner`. */
  replace?(name: string, bytes: Uint8Array, signal: AbortSignal): Promise<void>;
  /** Names and lengths of the next objects after the name `after`, in order; none at the end. */
  list?(after: string, signal: AbortSignal): Promise<readonly (readonly [name: string, bytes: number])[]>;
  close(): void;
}
