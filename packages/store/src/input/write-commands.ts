/**
 * Makes checked commands from the arguments of the writing calls. Their bytes are borrowed until they are
 * applied.
 */
import type { BatchCommand, SingleCommand } from '@htkv/state';

import type { Clocked } from '../base/clock.ts';
import { pooledText } from './byte-pool.ts';
import { encodeInput, type SingleInput } from './command-input.ts';
import { checkMilliseconds } from './likely-mistakes.ts';
import { allSetCommands, type EntryInput } from './many-input.ts';
import { plainSet } from './plain-set.ts';
import {
  checkBatchOptions,
  checkDeleteOptions,
  checkPutOptions,
  expiryAfter,
  expiryOf,
  NO_OPTIONS,
  type BatchOptions,
  type DeleteOptions,
  type ExpiryOptions,
  type PutOptions,
} from './write-options.ts';

/** Key and value are checked already. A `ttl` counts from the clock's time now. Throws a `TypeError` or `RangeError`. */
export function setCommand(
  clock: Clocked,
  key: Uint8Array,
  value: Uint8Array,
  options: PutOptions,
): SingleCommand {
  // V8 reads a property quickly from at most four shapes. The commands of other layers have those of this file.
  if (options === NO_OPTIONS) return plainSet(key, value, undefined);
  checkPutOptions(options);
  checkMilliseconds(options.expiresAt, clock);
  const { ifVersion, ifAbsent, ifPresent, ttl } = options;
  const expiresAt = ttl === undefined ? options.expiresAt : expiryAfter(clock.now(), ttl);
  return { type: 'set', key, value, ifVersion, ifAbsent, ifPresent, expiresAt };
}

/** A `set` of a key that must be absent. Nothing is checked. */
export function createCommand(key: Uint8Array, value: Uint8Array, expiresAt?: number): SingleCommand {
  return { type: 'set', key, value, ifVersion: undefined, ifAbsent: true, ifPresent: undefined, expiresAt };
}

/** The command of a `delete`. Throws a `TypeError` or `RangeError`. */
export function deleteCommand(key: Uint8Array, options: DeleteOptions): SingleCommand {
  if (options === NO_OPTIONS) return { type: 'delete', key };
  checkDeleteOptions(options);
  const { ifVersion, ifPresent } = options;
  return { type: 'delete', key, ifVersion, ifPresent };
}

/** The command of a `submitBatch`. Throws a `TypeError` or `RangeError`. */
export function batchCommand(commands: readonly SingleInput[], options: BatchOptions): BatchCommand {
  checkBatchOptions(options);
  const { atomic } = options;
  return encodeInput({ type: 'batch', commands, atomic }, pooledText) as BatchCommand;
}

/** The batch that puts these entries. Throws a `TypeError` or `RangeError`. */
export function putBatch(
  entries: Iterable<EntryInput>,
  options: ExpiryOptions,
  clock: Clocked,
): BatchCommand {
  const expiresAt = options === NO_OPTIONS ? undefined : expiryOf(options, () => clock.now());
  return { type: 'batch', commands: allSetCommands(entries, expiresAt, () => clock.now()) };
}
