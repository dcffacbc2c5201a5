/** Keeps the trees of recently deleted keys small; `ordered-index.ts` says what they are for. */
import type { ControlBlock } from '../../threads/control-block.ts';
import { Field } from '../../threads/store-fields.ts';
import type { KeySpace } from './key-space.ts';
import type { ProgressRecord } from './order-progress.ts';

/** Keys that were deleted recently, before they join the other deleted keys. */
const RECENT_MAX = 256;

export class RecentDeletes {
  readonly #spaces: readonly KeySpace[];
  readonly #progress: ProgressRecord;
  readonly #control: ControlBlock;
  /** Keys that this thread has added since it last emptied the trees. */
  #count = 0;

  constructor(spaces: readonly KeySpace[], progress: ProgressRecord, control: ControlBlock) {
    this.#spaces = spaces;
    this.#progress = progress;
    this.#control = control;
  }

  /** Must be called when there is one more. */
  note(): void {
    this.#count += 1;
    if (this.#count >= RECENT_MAX) this.settle();
  }

  /** Moves them to the other deleted keys, where all snapshots until now look from then on. */
  settle(): void {
    const recentFrom = this.#control.get(Field.lastSequence);
    this.#progress.write({ ...this.#progress.read(), recentFrom });
    for (const space of this.#spaces) space.settleRecent();
    this.#count = 0;
  }
}
