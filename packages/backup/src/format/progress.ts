/** What a store records about its backup: the `note` of its shipping record. */

export interface ShippingProgress {
  readonly family: string;
  readonly line?: string | undefined;
  /** The inode of the directory that writes the timeline. */
  readonly directory?: string | undefined;
  /** The id of the last state that is known to be in the bucket. */
  readonly state?: string | undefined;
  /** The state after it, whose upload may have begun. */
  readonly pending?:
    | { readonly state: string; readonly sequence: number; readonly isSnapshot: boolean }
    | undefined;
  /** The tip at the last upkeep, and when that was. */
  readonly mark?: { readonly index: number; readonly time: number } | undefined;
  readonly retention?: Retention | undefined;
  /** Until the timeline has a state: where the store comes from, and the names of the links to upload first. */
  readonly parent?: Parent | undefined;
  readonly links?: readonly string[] | undefined;
  /** Where the store left timelines that its location lacked afterwards, oldest first. It may return to their locations. */
  readonly departures?: readonly Parent[] | undefined;
  /** The store's highest version, if no upload is pending and all values are local. A backup file may then equal `state`. */
  readonly settledVersion?: number | undefined;
  /** For a restored replica: the time of its mark. Leaving the cluster writes this note with the time of the mark by then. */
  readonly markedAt?: number | undefined;
  /** If the backup is encrypted, the id of its location, or an empty string. */
  readonly encryptedAt?: string | undefined;
}

export interface Parent {
  readonly line: string;
  readonly state: string;
  /** If the restore was given a time or a timeline: the tips that it listed. Only commits up to these are given up. */
  readonly listed?: readonly { readonly line: string; readonly state: string }[] | undefined;
  /** A restore from a file gives up all that is listed when the store begins to ship. */
  readonly isFromFile?: boolean | undefined;
  /** A later state that the store also contains, and whose upload may still arrive. */
  readonly pending?: string | undefined;
  /** At `sequence`, the store equalled `state` without the commits after the time `until`. */
  readonly base?: { readonly sequence: number; readonly until: number | undefined } | undefined;
}

/** What a store records for the next one that starts from its files. */
export interface Retention {
  /** The boot of the machine, and the device; undefined if they are not known. */
  readonly mount: string | undefined;
  readonly keepMs: number;
  /** What earlier stores may still need: until when, by their `keepMs`. */
  readonly inherited: readonly { readonly keepMs: number; readonly until: number }[];
}
