/** Checks a collection or queue that was imported without ordinals, so that only its own entries can show a gap. */
import { QueueBrowser, QUEUES } from '@htkv/coordination/internal';
import { markIndexes, StoredCollection } from '@htkv/documents/internal';
import { prefixed, type KvStore } from '@htkv/store';

/** False if its entries contradict each other. Only the application can find missing index entries, so it builds the indexes again. */
export async function settleImported(store: KvStore, folder: string): Promise<boolean> {
  if (folder.startsWith(QUEUES)) return QueueBrowser.inFolder(store, folder)?.isConsistent() ?? true;
  const isConsistent = await StoredCollection.inFolder(folder)?.isConsistent(store);
  await markIndexes(prefixed(store, folder), () => true);
  return isConsistent ?? true;
}
