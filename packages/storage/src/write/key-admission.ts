/**
 * Refuses new keys before their indexes make the process exceed its memory limit. The account is asked as the log and the
 * indexes grow, and for the next hash table shortly before it is due. See `docs/internals/memory.md`.
 */
import { CodedError } from '@htkv/base';

import { inMebibytes } from '../fs/memory/machine-memory.ts';
import type { MemoryAccount, MemoryTerms, MemoryUse } from '../fs/memory/memory-account.ts';
import type { IndexContext } from '../index/index-context.ts';
import { Field } from '../threads/store-fields.ts';

const STEP_BYTES = 1024 * 1024;
/** For each key, besides the two indexes: its expiry time, and its share of a checkpoint's buffers. */
const KEY_BYTES = 16;
/** The ordered index follows the log late, and takes so much before it asks. */
const ORDERED_KEY_BYTES = 32;
const ORDERED_BYTES_UNASKED = 10 * 1024 * 1024;
/** More keys than the fast path appends between two checks. */
const UNCHECKED_KEYS = 8192;
/** The last cells of a table are kept for writes that also change existing keys, such as an update that moves an index entry. */
const KEPT_CELLS_SHARE = 1 / 128;

export class KeyAdmission {
  readonly #context: IndexContext;
  readonly #account: MemoryAccount;
  readonly #use: MemoryUse;
  readonly #warn: MemoryTerms['warn'];
  /** The size up to which the indexes may grow without asking. */
  #grantedBytes: number;
  /** The end of the active segment when that was granted. */
  #grantedAtTail: number;
  #refusedKeys = 1;

  constructor(context: IndexContext) {
    const { account, warn } = context.memoryTerms;
    this.#context = context;
    this.#account = account;
    this.#use = context.memoryUse;
    this.#warn = warn;
    this.#grantedBytes = this.#noteBytes() + STEP_BYTES;
    this.#grantedAtTail = context.control.peek(Field.tail);
  }

  /** How far the log may grow before {@link admits} is called again. */
  get uncheckedBytes(): number {
    return this.#account.uncheckedBytes;
  }

  /** Whether writes that add `count` keys, and change no others, are accepted. Any thread may call it at any time. */
  admits(count: number): boolean {
    // Also without a limit, since the container may get one later.
    const bytes = this.#noteBytes();
    if (this.#account.limitBytes === Infinity) {
      this.#account.warnIfShort(this.#warn, 0);
      return true;
    }
    const tableBytes = this.#context.index.table.bytesDue(count + this.#keptCells);
    const tail = this.#context.control.peek(Field.tail);
    // Beside many stores, a small write of each may be too much.
    const isRecent =
      this.uncheckedBytes >= STEP_BYTES && Math.abs(tail - this.#grantedAtTail) < STEP_BYTES / 2;
    if (isRecent && bytes <= this.#grantedBytes && tableBytes === 0) return true;
    this.#account.warnIfShort(this.#warn, this.#use.nextTableBytes);
    if (!this.#account.hasRoomFor('keys', STEP_BYTES + tableBytes)) return false;
    this.#grantedBytes = bytes + STEP_BYTES;
    this.#grantedAtTail = tail;
    return true;
  }

  /** Throws `STORAGE_FULL` if even a write that changes keys could get the process killed: pages take memory at their first use. */
  requireForChanges(addsKeys: boolean): void {
    const { frames, pageBytes, pagesLoaded, touchedBytes } = this.#context.ring;
    const isRingResident = touchedBytes >= frames * pageBytes && pagesLoaded >>> 0 > frames;
    if ((isRingResident && !addsKeys) || this.#account.hasRoomFor('writes', 0)) return;
    const limit = this.#account.limitBytes;
    throw new CodedError(
      'STORAGE_FULL',
      `not committed: the process has used up its memory limit of ${inMebibytes(limit)}; raise the limit, or close other stores`,
      { details: { keys: this.#context.index.keys, limit } },
    );
  }

  /** Whether `count` keys fit the reserve for writes that also change existing ones. */
  hasKept(count: number): boolean {
    const isWithin = this.#noteBytes() <= this.#grantedBytes + STEP_BYTES;
    return isWithin && this.#context.index.table.bytesDue(count) === 0;
  }

  /** Whether work that can wait should add no keys, so that the program's own writes get what is left. */
  get isShort(): boolean {
    if (this.#account.limitBytes === Infinity) return false;
    const tableBytes = this.#context.index.table.bytesDue(2 * this.#keptCells);
    return this.#noteBytes() > STEP_BYTES && !this.#account.hasRoomFor('deferrable', tableBytes);
  }

  /** Whether the keys that were refused last, or else one key, would be refused now. */
  get isFull(): boolean {
    return !this.admits(this.#refusedKeys);
  }

  /** Records that `count` keys are refused, and returns the error. */
  refuse(count: number): CodedError {
    // A store that has room for so many is not full, even if it has refused more.
    this.#refusedKeys = Math.min(count, this.#keptCells);
    const { limitBytes } = this.#account;
    const { keys, table } = this.#context.index;
    const needed = inMebibytes(STEP_BYTES + table.bytesDue(count + this.#keptCells));
    return new CodedError(
      'STORAGE_FULL',
      `not committed: the indexes of more keys need another ${needed}, too much for the process's memory limit of ${inMebibytes(limitBytes)}; ` +
        'raise the limit, or delete keys',
      { details: { keys, limit: limitBytes } },
    );
  }

  get #keptCells(): number {
    return Math.max(UNCHECKED_KEYS, this.#context.index.table.cellCount * KEPT_CELLS_SHARE);
  }

  /** Updates the store's entry in the account. Returns the memory that grows with each key. */
  #noteBytes(): number {
    const { control, index } = this.#context;
    const keys = control.peek(Field.keys);
    const keyBytes = index.cold === undefined ? KEY_BYTES * keys : 0;
    this.#use.owedBytes = Math.max(
      0,
      Math.min(ORDERED_BYTES_UNASKED, ORDERED_KEY_BYTES * keys) - index.orderedBytes,
    );
    this.#use.indexBytes = index.table.bytes + index.orderedBytes;
    this.#use.nextTableBytes = index.table.bytesDue(index.table.cellCount / 2);
    return keyBytes + index.orderedBytes;
  }
}
