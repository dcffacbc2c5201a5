/** Applies the changes of a branch to a state that began with one of its snapshots. */
import type { Mutation } from '@htkv/state';
import { Slices } from '@htkv/store/internal';

import { backupFailure, isLoss, objectDamaged, objectMissing, shownTime } from '../base/failure.ts';
import { freeBuffer } from '../base/free-buffer.ts';
import type { Step } from '../bucket/catalog.ts';
import type { Bucket } from '../bucket/open-bucket.ts';
import { commitsOf } from '../format/commits.ts';
import { parseName, type State } from '../format/names.ts';
import { OBJECT_BYTES, piecesOf, type Piece } from '../format/piece.ts';
import { branchWith, type Stretch } from '../timelines/restore-path.ts';

/** About what is applied at a time, and what a record takes in the log beside its key and value. */
const BYTES_PER_STEP = 128 * 1024;
const RECORD_BYTES = 64;
const READS_AHEAD_MAX = 16;

/** The blocks of a piece of `object`. Throws `BACKUP_WRONG_KEY` and `BACKUP_DAMAGED`. */
export type Decode = (object: string, piece: Piece) => AsyncIterable<Uint8Array>;

/** Takes writes in their order. Their bytes are borrowed. */
export type Apply = (writes: readonly Mutation[]) => void;

export class Replay {
  /** The last state that is applied as a whole. */
  state: State;
  /** The time of the last commit that is applied, or of the snapshot. */
  time: number;
  /** The next state, if only some of the commits that lead to it are applied. */
  partial: State | undefined;
  /** The first time after `until` that the replay has met. */
  nextTime: number | undefined;
  readonly #bucket: Bucket;
  readonly #decode: Decode;
  readonly #signal: AbortSignal | undefined;
  readonly #slices = Slices.ofLongWork();
  #at = Infinity;
  #isDone = false;

  constructor(bucket: Bucket, decode: Decode, start: State, signal: AbortSignal | undefined) {
    this.#bucket = bucket;
    this.#decode = decode;
    this.state = start;
    this.time = start.time;
    this.#signal = signal;
  }

  /** Applies all commits before the first that is later than `until`. Rejects with `BACKUP_DAMAGED` and `BACKUP_OUT_OF_RANGE`. */
  async run(apply: Apply, { branch, end: tip, until }: Stretch): Promise<void> {
    [this.#at, this.#isDone] = [until, false];
    let lost: unknown;
    for (let { steps } = branch; ;) {
      try {
        const ahead = steps.filter(({ from, to }) => to.index > this.state.index && from.index < tip.index);
        await this.#follow(
          apply,
          ahead.filter(({ from }) => from.time <= this.#at),
          tip,
        );
        if (lost !== undefined && !this.#isDone && this.state.index < tip.index && this.state.time < this.#at)
          throw objectMissing(lost as string);
        return;
      } catch (error) {
        if (!isLoss(error)) throw error;
        if (error.details['object'] === lost) {
          // All before this time is applied, and so is a commit of this very millisecond.
          if (this.state.time >= this.#at) return;
          throw error;
        }
        lost = error.details['object'];
      }
      // The writer may have merged the object since the listing.
      const catalog = await this.#bucket.catalog();
      const branches = catalog.branches.filter(({ line }) => line === branch.line);
      const same = branches.length === 1 ? branches[0] : branchWith(catalog, branch.line, tip);
      steps = same?.steps ?? steps;
    }
  }

  async #follow(apply: Apply, steps: readonly Step[], tip: State): Promise<void> {
    for await (const [step, bytes] of this.#read(steps)) {
      for await (const piece of piecesOf(step.name, bytes)) {
        const span = parseName(piece.header.name);
        if (span !== undefined && span.to.index <= this.state.index) continue;
        if (span?.line !== step.line || span.from.id !== this.state.id) {
          throw step.from.index > this.state.index
            ? objectMissing(`${step.line}/${this.state.id}_*`)
            : mismatch(step);
        }
        await this.#apply(apply, step, piece, span.to);
        if (!this.#isDone) this.state = span.to;
        if (this.state.time > this.#at) this.nextTime = this.state.time;
        this.#isDone ||= this.state.index >= tip.index || this.state.time > this.#at;
        if (this.#isDone) return;
      }
      if (this.state.id !== step.to.id) throw mismatch(step);
    }
  }

  /** The objects of the steps in order; the next ones are read meanwhile. */
  async *#read(steps: readonly Step[]): AsyncGenerator<readonly [Step, Uint8Array], void, undefined> {
    const reads: Promise<Uint8Array>[] = [];
    let bytesAhead = 0;
    for (const [index, step] of steps.entries()) {
      if (step.kind === 'missing') throw objectMissing(step.name);
      if (step.kind === 'gap') {
        this.#refuseGap(step);
        return;
      }
      while (reads.length < READS_AHEAD_MAX && (reads.length < 2 || bytesAhead < OBJECT_BYTES)) {
        const next = steps[index + reads.length];
        if (next?.kind !== 'changes') break;
        const read = this.#bucket.read(next);
        // A failure counts only if the replay gets that far.
        read.catch(() => undefined);
        reads.push(read);
        bytesAhead += next.bytes;
      }
      bytesAhead -= step.bytes;
      yield [step, await reads.shift()!];
    }
  }

  #refuseGap({ from, to, name }: Step): void {
    if (this.#at === from.time && to.time > from.time) return;
    // The restore would have begun with the snapshot at the end of the gap, if that were whole.
    if (to.time <= this.#at)
      throw objectDamaged(name, 'the snapshot needed to restore this time cannot be read');
    const message = `the backup has a gap between ${shownTime(from.time)} and ${shownTime(to.time)}; choose one of these two times, or a time outside the gap`;
    throw backupFailure('BACKUP_OUT_OF_RANGE', message, { restorableAt: from.time });
  }

  async #apply(apply: Apply, step: Step, piece: Piece, to: State): Promise<void> {
    // Nothing of a piece is applied unless all of it can be read.
    const blocks: Uint8Array[] = [];
    for await (const block of this.#decode(step.name, piece)) blocks.push(block);
    let [writes, bytes]: [Mutation[], number] = [[], 0];
    for (const commit of commitsOf(blocks)) {
      this.#isDone = commit.time > this.#at;
      if (this.#isDone) {
        this.nextTime = commit.time;
        break;
      }
      this.partial = to;
      this.time = Math.max(this.time, commit.time);
      // Nothing reads the new store yet, so its batches need not be the commits, which may not fit its memory.
      for (const write of commit.writes) {
        writes.push(write);
        bytes += RECORD_BYTES + write.key.length + (write.type === 'set' ? write.value.length : 0);
        if (bytes < BYTES_PER_STEP) continue;
        apply(writes);
        [writes, bytes] = [[], 0];
        await this.#slices.afterStep();
        this.#signal?.throwIfAborted();
      }
    }
    apply(writes);
    if (!this.#isDone) this.partial = undefined;
    for (const block of blocks) freeBuffer(block);
    this.#signal?.throwIfAborted();
  }
}

function mismatch({ name }: Step): Error {
  return objectDamaged(name, 'it holds the wrong changes (its contents do not match its name)');
}
