/** Packs the commits of the log into the blocks of one object, and gives each its time. */
import type { BorrowedWrite, WriteSink } from '@htkv/engine/internal';
import { startsWith, utf8 } from '@htkv/state';
import { equalBytes, systemKey } from '@htkv/state/internal';
import { BACKUP_KEYS, RECEIPT_KEYS } from '@htkv/store/internal';

import { backupFailure } from '../base/failure.ts';
import type { CommitWriter } from '../format/commits.ts';
import { BLOCK_BYTES, OBJECT_BYTES, type PieceWriter } from '../format/piece.ts';
import type { CommitTimes } from './commit-times.ts';

const OWN_KEY = systemKey(BACKUP_KEYS.system, utf8(BACKUP_KEYS.record));
const RECEIPTS = systemKey(RECEIPT_KEYS.system, new Uint8Array());
/** The index catalog that declaring a collection writes if it has no documents, or only new source texts; see `docs/internals/format.md`. */
const NEW_CATALOG =
  /^\{"lastId":\d+,"indexes":\[(?:\{[^{}]*"isComplete":true(?:,"sources":[^{}]*)?\},?)+\],"obsolete":\[\]\}$/;
/** An object is made in memory. A larger commit is covered by a snapshot instead. */
const COMMIT_BYTES_MAX = 2 ** 30;
/** A restore holds the changes of one object in memory. */
const CHANGE_BYTES_MAX = 40 * BLOCK_BYTES;

export interface PackerContext {
  readonly times: CommitTimes;
  readonly commits: CommitWriter;
  readonly pieces: PieceWriter;
  readonly onSystemWrite: (write: BorrowedWrite) => void;
}

/** Which commits to pack. */
export interface Extent {
  readonly upTo: number;
  /** No commit is earlier, or later. */
  readonly earliest: number;
  readonly latest: number;
  /** Whether all up to `upTo` go into this object, whatever its size. */
  readonly isWhole: boolean;
}

export class ChangePacker implements WriteSink {
  /** Whether it has stopped before `upTo`. */
  isFull = false;
  /** Whether it has a write that a restore must not lose. */
  hasData = false;
  readonly #context: PackerContext;
  readonly #extent: Extent;
  /** The time of the last commit whose timestamp counts, and the latest time of any commit in a finished block. */
  #known: number;
  #latest: number;
  /** The bounds of the current commit's time, and the latest timestamp of its writes within them; -1 for none. */
  #from = 0;
  #to = 0;
  #time = -1;
  /** Commits since then without such a timestamp. Each has its upper bound as its time, until a later commit tells a closer one. */
  #unknown: number[] = [];
  #unknownTo = 0;
  #isInCommit = false;

  constructor(context: PackerContext, extent: Extent) {
    this.#context = context;
    this.#extent = extent;
    this.#known = extent.earliest;
    this.#latest = extent.earliest;
    context.commits.length = 0;
    context.pieces.clear();
  }

  takes(sequence: number): boolean {
    const { times, commits, pieces } = this.#context;
    if (sequence > this.#extent.upTo) return false;
    if (commits.length >= BLOCK_BYTES && (this.#unknown.length === 0 || commits.length >= 2 * BLOCK_BYTES)) {
      this.endBlock();
      this.isFull =
        (pieces.storedBytes >= 2 * OBJECT_BYTES || pieces.bytes >= CHANGE_BYTES_MAX) && !this.#extent.isWhole;
    }
    if (this.isFull) return false;
    times.seek(sequence);
    this.#from = Math.max(times.earliest, this.#known);
    this.#to = Math.max(Math.min(times.latest, this.#extent.latest), this.#known);
    this.#time = -1;
    return true;
  }

  add(write: BorrowedWrite): void {
    const { commits } = this.#context;
    if (write.isSystem) {
      if (write.endsBatch && !this.#isInCommit && isOwnKey(write)) return;
      this.#context.onSystemWrite(write);
    }
    if (commits.length > COMMIT_BYTES_MAX)
      throw backupFailure(
        'BACKUP_GAP',
        'a commit is too large to back up (limit: 1 GiB); split large writes into smaller commits',
      );
    commits.add(write);
    this.hasData ||= !isBookkeeping(write);
    const { timestamp } = write;
    if (timestamp >= this.#from && timestamp <= this.#to && timestamp > this.#time) this.#time = timestamp;
    this.#isInCommit = !write.endsBatch;
    if (this.#isInCommit) return;
    if (this.#time < 0) {
      this.#unknown.push(commits.endCommit(this.#to));
      this.#unknownTo = this.#to;
      return;
    }
    commits.endCommit(this.#time);
    this.#known = this.#time;
    if (this.#unknown.length === 0) return;
    for (const offset of this.#unknown) commits.lowerTime(offset, this.#time);
    this.#unknown = [];
  }

  /** Hands the commits so far to the writer of pieces. Returns the latest time of any commit. */
  endBlock(): number {
    const { commits, pieces } = this.#context;
    if (commits.length > 0) pieces.add(commits.take());
    this.#latest = Math.max(this.#latest, this.#known, this.#unknown.length > 0 ? this.#unknownTo : 0);
    this.#unknown = [];
    return this.#latest;
  }
}

function isOwnKey({ page, keyStart, keyBytes }: BorrowedWrite): boolean {
  return keyBytes === OWN_KEY.length && equalBytes(page.subarray(keyStart, keyStart + keyBytes), OWN_KEY);
}

/** A receipt concerns only running processes, and the next program that declares the collection writes its catalog again. */
function isBookkeeping({
  page,
  keyStart,
  keyBytes,
  isSystem,
  values,
  valueStart,
  valueBytes,
}: BorrowedWrite): boolean {
  const [key, text] = [page.subarray(keyStart, keyStart + keyBytes), new TextDecoder()];
  if (isSystem) return startsWith(key, RECEIPTS);
  return (
    text.decode(key).endsWith('#/catalog') &&
    NEW_CATALOG.test(text.decode(values.subarray(valueStart, valueStart + valueBytes)))
  );
}
