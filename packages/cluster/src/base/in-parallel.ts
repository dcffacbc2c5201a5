/** Works through a list with a limited number of calls under way. */

/** After a failure it begins no more calls, and rejects once those under way have ended. */
export async function inParallel<Item>(
  items: Iterable<Item>,
  callsAtOnce: number,
  work: (item: Item) => Promise<void>,
): Promise<void> {
  // A loop that throws closes a generator, and so ends the other loops.
  const queue = (function* () {
    yield* items;
  })();
  const loop = async (): Promise<void> => {
    for (const item of queue) await work(item);
  };
  for (const result of await Promise.allSettled(Array.from({ length: callsAtOnce }, loop)))
    if (result.status === 'rejected') throw result.reason;
}
