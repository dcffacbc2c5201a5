/** Fills a device by an import, and empties it again by deletions. */
import { jitter, until } from '@htkv/development/real-time';
import { errorCode, SingleNodeEngine, type StoreConfig } from '@htkv/engine';

export interface Emptying {
  readonly entries: number;
  /** Deletions that were taken before writes were taken again. */
  readonly deleted: number;
  /** Codes of what was refused meanwhile. */
  readonly refused: readonly (string | undefined)[];
  /** Entries that are there after the store was closed and opened, and how many there should be. */
  readonly found: number;
  readonly expected: number;
}

/** Deleting so much has to be enough. */
const DELETED_SHARE_MAX = 0.45;

/**
 * Puts with many in flight until there is no space, deletes `batch` entries at a time until writes are taken,
 * closes and opens.
 */
export async function fillAndEmpty(
  dataDir: string,
  valueBytes: number,
  batch: number,
  config: StoreConfig = {},
): Promise<Emptying> {
  const engine = await SingleNodeEngine.open({ ...config, dataDir });
  const value = new Uint8Array(valueBytes).fill(7);
  const keys: string[] = [];
  for (let isFull = false; !isFull;) {
    const some = Array.from({ length: 100 }, (_, index) => `key ${keys.length + index}`);
    const answers = await Promise.all(some.map((key) => engine.put(key, value).catch(errorCode)));
    isFull = answers.some((answer) => answer !== 'applied');
    keys.push(...some);
  }
  const order = keys.filter((key) => engine.has(key));
  const refused: (string | undefined)[] = [];
  let deleted = 0;
  while (engine.stats().readOnlyReason !== undefined && deleted < DELETED_SHARE_MAX * order.length) {
    const some = order.slice(deleted, deleted + batch);
    const answer = await engine.submitBatch(some.map((key) => ({ type: 'delete', key }))).catch(errorCode);
    if (!Array.isArray(answer)) refused.push(String(answer));
    deleted += some.length;
    // Yields to the event loop, as a service does.
    if (deleted % 1000 < batch) await jitter(1);
  }
  // How many deletes pass before the background has freed their space depends on the machine's load.
  await until(() => engine.stats().readOnlyReason === undefined);
  const put = await engine.put('new', 'value').catch(errorCode);
  if (put !== 'applied') refused.push(String(put));
  await engine.close();
  const again = await SingleNodeEngine.open({ ...config, dataDir });
  const found = again.size;
  await again.close();
  return { entries: order.length, deleted, refused, found, expected: order.length - deleted + 1 };
}
