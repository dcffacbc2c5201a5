/** Collections and queues for the console to show. */
import { openQueue } from '@htkv/coordination';
import { until } from '@htkv/development/real-time';
import { collection } from '@htkv/documents';
import { StoredCollection } from '@htkv/documents/internal';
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

/** Leaves the index of {@link addDocuments} as a process does that is killed after `done` documents. */
export async function leaveUnfinished(
  store: KvStore,
  name: string,
  kind: 'build' | 'check',
  done: number,
): Promise<void> {
  const { prefix, catalogKey } = new StoredCollection(name);
  const index = {
    name: 'id',
    id: 1,
    unique: false,
    version: 0,
    isComplete: false,
    ...(kind === 'check' && { isRepair: true, replaces: 1 }),
  };
  const last = (await store.keys({ prefix, limit: done }).toArray()).at(-1)!;
  await store.putMany([
    [catalogKey, JSON.stringify({ lastId: 1, indexes: [index], obsolete: [] })],
    [new TextDecoder().decode(catalogKey).replace(/catalog$/, 'progress/1'), last.subarray(prefix.length)],
  ]);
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
