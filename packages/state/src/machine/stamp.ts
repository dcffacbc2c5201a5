/**
 * Completes a command before it enters a log: fills in the version and timestamp that the caller left out. From then
 * on the outcome depends only on the command and the state.
 *
 * Commands are stamped one after the other, in the order in which they are applied.
 */

import { assert } from '@htkv/base';

import { keyText } from '../bytes/key-text.ts';
import type {
  BatchCommand,
  Command,
  DeleteCommand,
  SetCommand,
  SingleCommand,
  StampedBatch,
  StampedCommand,
  StampedDelete,
  StampedSet,
  StampedSingle,
} from '../command/command.ts';
import { isConditional } from '../command/command.ts';
import type { EntryHead } from '../command/entry.ts';
import type { HeadReader } from '../command/state-port.ts';
import type { VersionCounter } from './version-counter.ts';

/** The sources of versions and timestamps. */
export interface StampSource {
  /** Assigns versions, and observes those that callers chose. */
  readonly counter: VersionCounter;
  /** The records to which the command will be applied. */
  readonly heads: HeadReader;
  /** Milliseconds since the epoch, for commands without a timestamp. Preferably from a clock that never goes back. */
  readonly timestamp: number;
}

/**
 * The complete form of a checked `command`: given fields are kept, missing ones are filled in. A version that is
 * filled in wins over the key's record and, inside a batch, over earlier items for the same key. Bytes are shared
 * with `command`; a complete command is returned as it is.
 *
 * @throws CodedError `STATE_VERSION_EXHAUSTED` if a key already has the highest possible version
 */
export function stampCommand(command: SetCommand, source: StampSource): StampedSet;
export function stampCommand(command: DeleteCommand, source: StampSource): StampedDelete;
export function stampCommand(command: SingleCommand, source: StampSource): StampedSingle;
export function stampCommand(command: BatchCommand, source: StampSource): StampedBatch;
export function stampCommand(command: Command, source: StampSource): StampedCommand;
export function stampCommand(command: Command, source: StampSource): StampedCommand {
  assert(Number.isSafeInteger(source.timestamp), 'a timestamp to stamp with is a safe integer');
  if (command.type !== 'batch') return stampSingle(command, source, source.heads);
  const commands: StampedSingle[] = [];
  let batchHeaders: BatchHeaders | undefined;
  for (const item of command.commands) {
    if (source.counter.exhausted) batchHeaders ??= new BatchHeaders(source.heads, commands);
    const stamped = stampSingle(item, source, batchHeaders ?? source.heads);
    batchHeaders?.record(stamped);
    commands.push(stamped);
  }
  if (!isConditional(command) || command.timestamp !== undefined) return { ...command, commands };
  return { ...command, commands, timestamp: source.timestamp };
}

function stampSingle(command: SingleCommand, source: StampSource, headers: HeadReader): StampedSingle {
  const { counter } = source;
  if (command.version !== undefined) counter.observe(command.version);
  if (command.version !== undefined && command.timestamp !== undefined) return command as StampedSingle;
  const version =
    command.version ?? versionOfMove(command) ?? counter.next(headers.head(command.key, command.system));
  const timestamp = command.timestamp ?? source.timestamp;
  // Properties are listed, because copying an object of unknown shape costs more than the rest of stamping a put.
  if (command.type === 'delete') {
    const { type, key, ifVersion, ifPresent, system } = command;
    return { type, key, version, timestamp, ifVersion, ifPresent, system };
  }
  const { type, key, value, expiresAt, ifVersion, ifAbsent, ifPresent, system, move } = command;
  return { type, key, value, version, timestamp, expiresAt, ifVersion, ifAbsent, ifPresent, system, move };
}

/** The version of a move, which is that of the entry; `undefined` for any other command. */
function versionOfMove(command: SingleCommand): number | undefined {
  return command.type === 'set' && command.move !== undefined ? command.ifVersion : undefined;
}

/**
 * Record headers as they will be once the items stamped so far have been applied. Needed only after the
 * version counter is exhausted: until then the counter alone makes later items of a batch newer than earlier
 * ones.
 */
class BatchHeaders implements HeadReader {
  readonly #stored: HeadReader;
  readonly #pending: Map<string, EntryHead> = new Map();

  constructor(stored: HeadReader, stamped: readonly StampedSingle[]) {
    this.#stored = stored;
    for (const item of stamped) this.record(item);
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    const pending = this.#pending.get(keyText(key, system));
    const known = this.#stored.head(key, system);
    if (pending === undefined) return known;
    return known !== undefined && known.version > pending.version ? known : pending;
  }

  record(item: StampedSingle): void {
    const text = keyText(item.key, item.system);
    const pending = this.#pending.get(text);
    if (pending !== undefined && pending.version >= item.version) return;
    const { version, timestamp } = item;
    this.#pending.set(text, { version, timestamp, deleted: item.type === 'delete' });
  }
}
