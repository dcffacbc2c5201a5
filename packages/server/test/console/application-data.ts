/** Collections and queues for the console to show. */
import { openQueue } from '@htkv/coordination';
import { until } from '@htkv/development/real-time';
import { collection } from '@htkv/documents';
import type { KvStore } from '@htkv/engine';

interface Numbered {
  readonly id: number;
}

/** Adds documents with the keys 0, 1 and so on, and an index. */
export async function addDocuments(
  store: KvStore,
  name: string,
  length: number,
  more: object = {},
): Promise<void> {
  const key = ({ id }: Numbered): number => id;
  const documents = await collection(store, name, { key, indexes: { id: key } });
  await documents.putMany(Array.from({ length }, (_, id) => ({ id, ...more })));
  await documents.ready();
}

/** The id of each job is also its data and its error message. */
export async function addDeadJobs(store: KvStore, name: string, ids: readonly string[]): Promise<void> {
  const queue = openQueue<string>(store, name, { attempts: 1 });
  await Promise.all(ids.map((id) => queue.add(id, { id })));
  const worker = queue.work((id) => Promise.reject(new Error(id)), {
    concurrency: 50,
    onError: () => undefined,
  });
  await until(async () => (await queue.counts()).dead === ids.length);
  await worker.close();
}
