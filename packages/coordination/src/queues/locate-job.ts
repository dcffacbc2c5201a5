/** Finds a job by its id, in a transaction. It reads as little as possible there, so that other jobs cause no conflict. */
import type { KvStore, StoreTransaction } from '@htkv/store';
import { addLastStep, wholeOf } from '@htkv/store/internal';

import {
  AREAS,
  DATA,
  DEAD,
  idPrefix,
  jobAt,
  PENDING,
  prefixOf,
  RUNNING,
  STAMP_LENGTH,
  textOf,
  type JobState,
} from './job-key.ts';

/** An `orphan` has only its data: its other key was deleted by hand. */
export type JobPlace =
  | { readonly state: 'pending' | 'running'; readonly key: string; readonly job: JobState }
  | { readonly state: 'dead' | 'orphan' };

/** `store` and `transaction` have the keys of the queue, and the latter is a view of `whole`. */
export async function locateJob(
  store: KvStore,
  transaction: StoreTransaction,
  whole: object,
  id: string,
): Promise<JobPlace | undefined> {
  const [hasData, isDead] = await Promise.all(
    [DATA, DEAD].map(async (prefix) => transaction.has(prefix + id)),
  );
  if (isDead) return { state: 'dead' };
  if (!hasData) return undefined;
  const known = await transaction.entries({ prefix: idPrefix(id) }).toArray();
  const stamps = [...known.map(([key]) => textOf(key).slice(-STAMP_LENGTH)), id].filter(
    ({ length }) => length === STAMP_LENGTH,
  );
  const searches = [
    ...stamps.flatMap((stamp) => AREAS.map((area) => [transaction, prefixOf(area) + stamp] as const)),
    // A job that moves can evade the scans of the store, but not those of the transaction.
    ...[store, transaction].flatMap((reader) =>
      [RUNNING, PENDING].map((prefix) => [reader, prefix] as const),
    ),
  ];
  for (const [reader, prefix] of searches) {
    for await (const [bytes] of reader.entries({ prefix })) {
      const key = textOf(bytes);
      const job = jobAt(key);
      if (job?.id !== id) continue;
      if (reader === store && prefix === RUNNING) {
        // Each renewal of the lease changes the version, so the one that counts is read just before the commit.
        addLastStep(whole, async () => ({
          key: wholeOf(store).keys.add(key),
          version: await versionOf(store, key),
        }));
      } else if (reader === store && !(await transaction.has(key))) continue;
      return { state: prefix === RUNNING ? 'running' : 'pending', key, job };
    }
  }
  return { state: 'orphan' };
}

/** If the job is no longer running, any version makes the condition fail. */
async function versionOf(store: KvStore, key: string): Promise<number> {
  return (await store.getEntry(key))?.version ?? 1;
}
