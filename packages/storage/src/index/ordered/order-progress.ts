/**
 * How far the ordered index has followed the log. The numbers belong together, so they are kept twice, and a
 * single store selects which copy is valid: a thread that dies leaves the progress before or after its step.
 *
 * ```
 * doubles 0     | 8     | word 32                                     | double 17            | 18
 *         copy  | copy  | the valid copy, or 0 for no ordered index   | id of its checkpoint | id of its spill file
 * ```
 */
import type { LogLocation } from '../walk/log-walk.ts';
import type { TreeNodes } from './key-tree/tree-nodes.ts';

export interface OrderProgress extends LogLocation {
  /**
   * Every write up to this sequence is applied, wherever compaction has copied it; 0 until the end of the log
   * was reached for the first time.
   */
  readonly sequence: number;
  /** The count of key changes before the position, all of which are applied; -1 if that is not known. */
  readonly changes: number;
  /** The count of removed segments at the time of `sequence`. */
  readonly segmentsRemoved: number;
  /** Keys that were deleted after this sequence are in a tree of their own. */
  readonly recentFrom: number;
  /** No key was deleted after this sequence. */
  readonly deletedAt: number;
  /** How often the index was built so far. */
  readonly builds: number;
}

/** Instead of a count of key changes or removed segments: there may be more to apply. */
export const UNKNOWN = -1;

const COPY_NUMBERS = 8;
const VALID = 4 * COPY_NUMBERS;
const SAVED_BESIDE = 2 * COPY_NUMBERS + 1;
const SPILLED_AS = SAVED_BESIDE + 1;

export class ProgressRecord {
  readonly #nodes: TreeNodes;

  /** The numbers are stored at the start of the nodes' memory. */
  constructor(nodes: TreeNodes) {
    this.#nodes = nodes;
  }

  get exists(): boolean {
    return this.#nodes.words[VALID] !== 0;
  }

  /** Whether it is known that nothing was written and no segment removed since. */
  isAt(sequence: number, changes: number, segmentsRemoved: number): boolean {
    const { words, state: numbers } = this.#nodes;
    const at = (words[VALID]! - 1) * COPY_NUMBERS;
    if (at < 0 || numbers[at + 2] !== sequence) return false;
    return numbers[at + 3] === changes && numbers[at + 4] === segmentsRemoved;
  }

  /** Only valid if it {@link exists}. */
  get sequence(): number {
    const { words, state: numbers } = this.#nodes;
    return numbers[(words[VALID]! - 1) * COPY_NUMBERS + 2]!;
  }

  /** The current progress; only valid if it {@link exists}. */
  read(): OrderProgress {
    const { words, state: numbers } = this.#nodes;
    const at = (words[VALID]! - 1) * COPY_NUMBERS;
    return {
      segmentId: numbers[at]!,
      offset: numbers[at + 1]!,
      sequence: numbers[at + 2]!,
      changes: numbers[at + 3]!,
      segmentsRemoved: numbers[at + 4]!,
      recentFrom: numbers[at + 5]!,
      deletedAt: numbers[at + 6]!,
      builds: numbers[at + 7]!,
    };
  }

  /** Writes the progress of new trees, which have no key that was deleted after sequence `deletedAt`. */
  begin(
    { segmentId, offset, sequence }: LogLocation & { readonly sequence: number },
    deletedAt: number,
  ): void {
    const { state: numbers } = this.#nodes;
    const before = Math.max(numbers[COPY_NUMBERS - 1]!, numbers[2 * COPY_NUMBERS - 1]!);
    this.write({
      segmentId,
      offset,
      sequence,
      changes: UNKNOWN,
      // Addresses of replaced records are not trusted: segments may have been removed since.
      segmentsRemoved: UNKNOWN,
      recentFrom: deletedAt,
      deletedAt,
      builds: before + 1,
    });
  }

  write(progress: OrderProgress): void {
    const { words, state: numbers } = this.#nodes;
    const copy = words[VALID] === 1 ? 2 : 1;
    const at = (copy - 1) * COPY_NUMBERS;
    numbers[at] = progress.segmentId;
    numbers[at + 1] = progress.offset;
    numbers[at + 2] = progress.sequence;
    numbers[at + 3] = progress.changes;
    numbers[at + 4] = progress.segmentsRemoved;
    numbers[at + 5] = progress.recentFrom;
    numbers[at + 6] = progress.deletedAt;
    numbers[at + 7] = progress.builds;
    words[VALID] = copy;
  }

  /** The checkpoint beside which blocks were saved that are not loaded yet. */
  get savedBeside(): number {
    return this.#nodes.state[SAVED_BESIDE]!;
  }

  set savedBeside(checkpointId: number) {
    this.#nodes.state[SAVED_BESIDE] = checkpointId;
  }

  /** The id of {@link savedBeside} if that file is a spill file, which no checkpoint owns; else 0. */
  get spilledAs(): number {
    return this.#nodes.state[SPILLED_AS]!;
  }

  set spilledAs(checkpointId: number) {
    this.#nodes.state[SPILLED_AS] = checkpointId;
  }

  /** Marks the ordered index as invalid: it is built again. */
  clear(): void {
    this.#nodes.words[VALID] = 0;
  }
}
