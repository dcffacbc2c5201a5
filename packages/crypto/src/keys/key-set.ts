/** The keys that a caller passes for one purpose. */

/** A set of 32-byte keys. To rotate, set the new key as `writing` and move the previous one to `reading`. */
export interface KeySet {
  /** The key for new data. */
  readonly writing: Uint8Array;
  /** Keys that existing data may still need. Default: none. */
  readonly reading?: readonly Uint8Array[];
}

/** The keys that wrap data keys. */
export type MasterKeys = KeySet;

/** The peppers that are mixed into passwords before they are hashed. */
export type Peppers = KeySet;
