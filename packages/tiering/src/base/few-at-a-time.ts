/** Runs a step for each item, a few at a time. */

/** Enough to hide the latency of a bucket, and few enough that other callers have their turn. */
const STEPS_AT_ONCE = 8;

/** Begins no more steps after one has failed, and rejects with its error. */
export async function fewAtATime<Item>(
  items: readonly Item[],
  step: (item: Item) => Promise<void>,
): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    try {
      while (next < items.length) await step(items[(next += 1) - 1]!);
    } catch (error) {
      next = items.length;
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(STEPS_AT_ONCE, items.length) }, work));
}
