/**
 * Refuses what must not reach the log. An entry that an engine cannot apply would stop every node, at every start, so all
 * limits are checked here, and are the same on every node.
 */
import { FOLLOWER_ONLY } from '@htkv/engine/internal';
import { encodeCommand, startsWith, type BatchCommand } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError, systemPrefix } from '@htkv/state/internal';

import { clusterFailure } from '../base/failure.ts';
import { MESSAGE_BYTES_MAX } from '../log/log.ts';
import { CLUSTER } from './system-records.ts';

/**
 * The maximum size of an encoded commit. It leaves space for the header of the entry, and for the longest
 * request id.
 */
export const COMMIT_BYTES_MAX: number = MESSAGE_BYTES_MAX - 2_048;
/** The highest version that a caller may choose, so that the cluster's counter cannot run out. */
export const VERSION_MAX: number = 2 ** 52;

const COMMANDS_MAX = 100_000;
const REQUEST_ID_LENGTH_MAX = 255;
const RESERVED = [systemPrefix(CLUSTER), systemPrefix(FOLLOWER_ONLY.system)];

/** The bytes of a caller's batch. Throws a `TypeError`, a `RangeError` or `CLUSTER_COMMIT_TOO_LARGE`. */
export function encodeCommit(batch: BatchCommand, allowsMoves = false): Uint8Array {
  const { commands, conditions = [], ranges = [] } = batch;
  const count = commands.length + conditions.length + ranges.length;
  if (count > COMMANDS_MAX) throw tooLarge(`${COMMANDS_MAX} commands and conditions`, count);
  let payloadBytes = 0;
  for (const command of commands) {
    if ((command.version ?? 0) > VERSION_MAX) {
      throw new ArgumentRangeError(`version must be at most 2^52 in a cluster, received ${command.version}`);
    }
    if (command.system === true && RESERVED.some((prefix) => startsWith(command.key, prefix))) {
      throw new ArgumentRangeError(
        `the system keys of ${CLUSTER} and ${FOLLOWER_ONLY.system} are reserved; use another name`,
      );
    }
    if (command.type === 'delete') continue;
    if (command.move !== undefined && !allowsMoves)
      throw new ArgumentTypeError('the move option of a set command is not supported in a cluster');
    payloadBytes += command.value.length;
  }
  // Checked before encoding too, which would allocate all of it.
  if (payloadBytes > COMMIT_BYTES_MAX) throw tooLarge(`${COMMIT_BYTES_MAX} bytes`, payloadBytes);
  const bytes = encodeCommand(batch);
  if (bytes.length > COMMIT_BYTES_MAX) throw tooLarge(`${COMMIT_BYTES_MAX} bytes`, bytes.length);
  return bytes;
}

/** Throws a `TypeError` or `RangeError` for an invalid request id. */
export function checkRequestId(requestId: unknown): asserts requestId is string {
  if (typeof requestId !== 'string' || !requestId.isWellFormed()) {
    throw new ArgumentTypeError('requestId must be a well-formed string');
  }
  if (requestId.length > 0 && requestId.length <= REQUEST_ID_LENGTH_MAX) return;
  throw new ArgumentRangeError(
    `requestId must have 1 to ${REQUEST_ID_LENGTH_MAX} characters, received ${requestId.length}`,
  );
}

function tooLarge(limit: string, found: number): Error {
  return clusterFailure(
    'CLUSTER_COMMIT_TOO_LARGE',
    `the limit is ${limit}, received ${found}; split it into smaller commits`,
  );
}
