/**
 * The slices of a read that the program awaits. A pause lets other code write, so a caller that must commit what it has read can run
 * without any. Its reads are recognised by their asynchronous context, whatever layers they pass.
 */
import { AsyncScope } from './async-scope.ts';
import { ITEMS_PER_CHECK, Slices } from './slices.ts';
import { sharedSymbol } from './version.ts';

/** A handle may read the store of another bundle, so all bundles of a version share this. */
interface Reads {
  readonly unpaused: AsyncScope<object>;
  pauses: number;
  resumes: number;
}

const READS: unique symbol = sharedSymbol('reads') as never;

const reads: Reads = ((globalThis as { [READS]?: Reads })[READS] ??= {
  unpaused: new AsyncScope(),
  pauses: 0,
  resumes: 0,
});

/** Not for work that waits for other code between its steps: without a pause, that code would never run. */
export class ReadSlices extends Slices {
  override get isOver(): boolean {
    return super.isOver && !(reads.unpaused.isInUse && reads.unpaused.enclosing().length > 0);
  }

  override pause(): Promise<void> {
    reads.pauses += 1;
    const pause = super.pause();
    void pause.then(() => (reads.resumes += 1));
    return pause;
  }
}

/** How often the reads of this thread have paused. */
export function readPauses(): number {
  return reads.pauses;
}

export function isReadPaused(): boolean {
  return reads.resumes < reads.pauses;
}

/** The reads that `task` starts do not pause until it has settled. Other reads, and background work, still do. */
export async function withoutPauses<Result>(task: () => Promise<Result>): Promise<Result> {
  try {
    return await reads.unpaused.enter(task, task);
  } finally {
    reads.unpaused.leave(task);
  }
}

/** Calls `visit` with each item. No promise if the first slice suffices. */
export function visitInSlices<Item>(
  items: readonly Item[],
  visit: (item: Item) => void,
): Promise<void> | undefined {
  let slices: Slices | undefined;
  const visitFrom = (start: number): Promise<void> | undefined => {
    for (let at = start; at < items.length; at += 1) {
      if (at % ITEMS_PER_CHECK === 0 && at > start && (slices ??= new ReadSlices()).isOver)
        return slices.pause().then(() => visitFrom(at));
      visit(items[at]!);
    }
    return undefined;
  };
  return visitFrom(0);
}
