/** Adds the record of a receipt to the batch of its commit. */
import type { ApplyOutcome, SetCommand } from '@htkv/state';
import { ArgumentRangeError, joinBytes } from '@htkv/state/internal';
import type { LogStore } from '@htkv/storage/internal';
import type { Commit, Receipt } from '@htkv/store';
import {
  bucketOf,
  bucketWith,
  checkFunction,
  commandFrom,
  receiptIn,
  sliceOf,
  type BucketedReceipt,
  type CommitBatch,
} from '@htkv/store/internal';

const SPACE = 0x20;
const NO_VALUE = new Uint8Array();
const encoder = new TextEncoder();

/**
 * The record of a commit's receipt. It is the last command of the batch, so space for it is reserved with the others, and its value
 * is filled in once their outcomes are known.
 */
export class ReceiptRecord {
  readonly command: SetCommand;
  /** The caller's batch with the record, on the condition that the store does not have that receipt. */
  readonly batch: CommitBatch;
  readonly #describe: Receipt['describe'];

  /** Throws a `TypeError` or `RangeError`. */
  static of(batch: CommitBatch, receipt: Receipt): ReceiptRecord {
    const command = commandOf(receipt);
    return new ReceiptRecord(batch, command, receipt.describe, command.key);
  }

  /** The record goes into its bucket if `store` is short of keys. The caller holds the writer lock until it is written. */
  static orInBucket(
    batch: CommitBatch,
    receipt: BucketedReceipt,
    store: LogStore,
    now: number,
  ): ReceiptRecord {
    const { id, describe } = receipt;
    const own = commandOf(receipt);
    const key = joinBytes(own.key.subarray(0, -id.length), encoder.encode(bucketOf(id)));
    const bucket = store.system.read(key);
    const absent = receiptIn(bucket, id, now) === undefined ? own.key : key;
    if (!store.writing.keyRoom.isShort) return new ReceiptRecord(batch, own, describe, absent);
    const { start, expiresAt } = bucketWith(bucket, receipt, now);
    return new ReceiptRecord(batch, { ...own, key, expiresAt }, (commit) => start + describe(commit), absent);
  }

  private constructor(
    batch: CommitBatch,
    command: SetCommand,
    describe: Receipt['describe'],
    absent: Uint8Array,
  ) {
    const { commands, conditions = [] } = batch;
    this.command = { ...command, value: encoder.encode(describe(longestResult(commands.length))) };
    this.batch = {
      ...batch,
      commands: [...commands, this.command],
      conditions: [...conditions, { key: absent, system: true }],
    };
    this.#describe = describe;
  }

  /** Puts the result of the caller's commands into the value; false if they were not applied. */
  complete(commit: Commit): boolean {
    if (!commit.applied) return false;
    const { value } = this.command;
    const text = this.#describe(commit);
    const { read, written } = encoder.encodeInto(text, value);
    if (read < text.length)
      throw new ArgumentRangeError(
        'receipt.describe() returned a longer string for the actual commit result than for the ' +
          'worst-case result of its first call; return the longest string from the first call',
      );
    value.fill(SPACE, written);
    return true;
  }

  /** The result of the caller's commands, without that of the receipt. */
  without(commit: Commit<number>): Commit<number> {
    return sliceOf(commit, 0, this.batch.commands.length - 1);
  }
}

/** Without its value. */
function commandOf({ system, key, expiresAt, describe }: Receipt): SetCommand {
  checkFunction(describe, 'describe');
  return commandFrom({ type: 'set', system, key, value: NO_VALUE, expiresAt }) as SetCommand;
}

function longestResult(length: number): Commit {
  return {
    applied: true,
    outcomes: Array<ApplyOutcome>(length).fill('ignoredStale'),
    existed: Array<boolean>(length).fill(false),
    versions: Array<number>(length).fill(Number.MAX_SAFE_INTEGER),
    sequence: Number.MAX_SAFE_INTEGER,
  };
}
