/**
 * The commands that change a state, as plain data.
 *
 * Commands can be kept in a log, sent over a network and applied again elsewhere with the same result, because they
 * contain everything that decides their outcome. A version or timestamp that the caller leaves out is filled in once,
 * before the command enters a log (see `stamp.ts`); the state machine takes the stamped forms.
 *
 * An optional property that is present with the value `undefined`, and a condition that is `false`, mean the same as
 * one that is left out. Byte arrays inside a command are borrowed and must not change while the command is in use.
 */

/** Maximum length of a key in bytes, so that it fits 16 bits. The empty key is valid. */
export const KEY_BYTES_MAX = 65_535;

/** Maximum length of a value in bytes, 256 MiB: far below the limits of a single buffer and a single write. */
export const VALUE_BYTES_MAX = 268_435_456;

/** Sets `key` to `value` if the command's version is newer than any that the key has had. */
export interface SetCommand {
  readonly type: 'set';
  /** 0 to {@link KEY_BYTES_MAX} bytes. */
  readonly key: Uint8Array;
  /** 0 to {@link VALUE_BYTES_MAX} bytes. */
  readonly value: Uint8Array;
  /** A positive safe integer. The write with the highest version wins. */
  readonly version?: number | undefined;
  /** Milliseconds since the epoch; the command's "now". */
  readonly timestamp?: number | undefined;
  /** The key is one of the system keys (`systemKey`), which users never see. */
  readonly system?: true | undefined;
  /** When the entry expires, in milliseconds since the epoch. */
  readonly expiresAt?: number | undefined;
  /** The key must be present with exactly this version. */
  readonly ifVersion?: number | undefined;
  /** The key must be absent. Contradicts the other two conditions. */
  readonly ifAbsent?: boolean | undefined;
  /** The key must be present. */
  readonly ifPresent?: boolean | undefined;
  /**
   * Moves the value of the entry that has version `ifVersion`; its version, timestamp and expiry time stay.
   * `outside`: the value is now offloaded, and `value` is its tier pointer. `inside`: the value is local
   * again, and `value` is the value itself.
   */
  readonly move?: Move | undefined;
}

/** The direction of a move: `outside` offloads a value, `inside` makes it local again. */
export type Move = 'outside' | 'inside';

/** Deletes `key` if the command's version is newer than any that the key has had. */
export interface DeleteCommand {
  readonly type: 'delete';
  /** 0 to {@link KEY_BYTES_MAX} bytes. */
  readonly key: Uint8Array;
  /** A positive safe integer. The write with the highest version wins. */
  readonly version?: number | undefined;
  /** Milliseconds since the epoch; the command's "now". */
  readonly timestamp?: number | undefined;
  /** The key is one of the system keys (`systemKey`), which users never see. */
  readonly system?: true | undefined;
  /** The key must be present with exactly this version. */
  readonly ifVersion?: number | undefined;
  /** The key must be present. */
  readonly ifPresent?: boolean | undefined;
}

/** A command on one key; an item of a batch. */
export type SingleCommand = SetCommand | DeleteCommand;

/**
 * How a batch treats items that are stale or in conflict: `perItem` skips them and applies the rest, `allOrNothing`
 * applies nothing. By default, a conflict applies nothing, and a stale item is skipped. What a batch applies is always one atomic unit.
 */
export type Atomicity = 'perItem' | 'allOrNothing';

/** Requires that a key is present with exactly this version, or absent if no version is given. */
export interface KeyCondition {
  readonly key: Uint8Array;
  /** A positive safe integer. */
  readonly version?: number | undefined;
  readonly system?: true | undefined;
}

/** The keys between two bounds; a side without a bound is open. At most one bound per side. */
export interface KeyBounds {
  readonly gt?: Uint8Array | undefined;
  readonly gte?: Uint8Array | undefined;
  readonly lt?: Uint8Array | undefined;
  readonly lte?: Uint8Array | undefined;
  /** Selects system keys instead of user keys. */
  readonly system?: true | undefined;
}

/** Requires that the present keys of a range and their versions have this digest. */
export interface RangeCondition extends KeyBounds {
  /** The result of `digestVersions`. */
  readonly digest: string;
}

/** Several commands as one atomic unit, in order; a later item sees the effects of the earlier ones. */
export interface BatchCommand {
  readonly type: 'batch';
  /** May be empty, and may name a key more than once. */
  readonly commands: readonly SingleCommand[];
  /** Default: a failed condition cancels the batch, and a command with an outdated `version` is skipped. */
  readonly atomic?: Atomicity | undefined;
  /** If one of these or of `ranges` does not hold, every item is a `conflict` and nothing is applied. */
  readonly conditions?: readonly KeyCondition[] | undefined;
  readonly ranges?: readonly RangeCondition[] | undefined;
  /**
   * The time at which `conditions` and `ranges` are evaluated, in milliseconds since the epoch. Requires one
   * of them.
   */
  readonly timestamp?: number | undefined;
}

export type Command = SetCommand | DeleteCommand | BatchCommand;

/** A set with the version and timestamp that logs and the state machine require. */
export interface StampedSet extends SetCommand {
  readonly version: number;
  readonly timestamp: number;
}

/** A delete with the version and timestamp that logs and the state machine require. */
export interface StampedDelete extends DeleteCommand {
  readonly version: number;
  readonly timestamp: number;
}

export type StampedSingle = StampedSet | StampedDelete;

/** A batch whose items all have version and timestamp. */
export interface StampedBatch extends BatchCommand {
  readonly commands: readonly StampedSingle[];
}

export type StampedCommand = StampedSet | StampedDelete | StampedBatch;

/** Maximum length in bytes of a tier pointer, which locates an offloaded value. */
export const PLACE_BYTES_MAX = 1024;

/** Whether a batch has conditions of its own, and therefore a timestamp. */
export function isConditional(batch: BatchCommand): boolean {
  return (batch.conditions?.length ?? 0) + (batch.ranges?.length ?? 0) > 0;
}

/** Whether every part of `command` carries its version and timestamp. O(items). */
export function isStamped(command: Command): command is StampedCommand {
  if (command.type === 'batch') {
    return (command.timestamp !== undefined || !isConditional(command)) && command.commands.every(isStamped);
  }
  return command.version !== undefined && command.timestamp !== undefined;
}
