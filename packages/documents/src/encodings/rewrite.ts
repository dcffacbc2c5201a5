/** Rewrites all values of a store in batches, beside other writers. */
import { copyBytes, type ApplyOutcome, type SetCommand } from '@htkv/state';
import { valueBytes, type Awaitable, type BytesLike, type Entry, type KvStore } from '@htkv/store';
import { BatchSplitter, run } from '@htkv/store/internal';

/** The errors that concern one value only. Such a value stays as it is, and the others are rewritten. */
interface ValueFaults {
  readonly concerns: (error: unknown) => boolean;
  readonly report: (error: Error, key: Uint8Array) => void;
}

const ENTRIES_PER_COMMIT = 256;
const BYTES_PER_COMMIT = 2 ** 20;

/** Replaces each value by the result of `convert`, unless that is undefined. Resolves with the number of replaced values. */
export async function rewrite(
  store: KvStore,
  convert: (entry: Entry, key: Uint8Array) => Awaitable<BytesLike | undefined>,
  faults?: ValueFaults,
): Promise<number> {
  const splitter = new BatchSplitter();
  const commands: SetCommand[] = [];
  let [count, bytes] = [0, 0];
  const commit = async (part: readonly SetCommand[]): Promise<readonly ApplyOutcome[]> => {
    try {
      return (await store.commit(part)).outcomes;
    } catch (error) {
      if (faults?.concerns(error) !== true) throw error;
      const outcomes: ApplyOutcome[] = [];
      if (part.length === 1) faults.report(error as Error, part[0]!.key);
      else for (const command of part) outcomes.push(...(await commit([command])));
      return outcomes;
    }
  };
  const flush = async (): Promise<void> => {
    // A key that has changed meanwhile was written in the new form.
    for (const outcome of await run(splitter.submit(commands.splice(0), commit)))
      if (outcome === 'applied') count += 1;
    bytes = 0;
  };
  for await (const [key, entry] of store.fullEntries()) {
    try {
      const converted = await convert(entry, key);
      if (converted === undefined) continue;
      const value = copyBytes(valueBytes(converted));
      commands.push({ type: 'set', key, value, expiresAt: entry.expiresAt, ifVersion: entry.version });
      bytes += value.length;
    } catch (error) {
      if (faults?.concerns(error) !== true) throw error;
      faults.report(error as Error, key);
    }
    if (commands.length === ENTRIES_PER_COMMIT || bytes >= BYTES_PER_COMMIT) await flush();
  }
  await flush();
  return count;
}
