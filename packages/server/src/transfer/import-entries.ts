/**
 * Puts entries in batches, each of which is on disk before the next one begins: what is imported is always the beginning of what
 * was sent.
 */
import type { TransferEntry } from '@htkv/client/internal';
import { CodedError } from '@htkv/engine';

import type { KeyCommand, UserData } from '../data/user-data.ts';

const BATCH_ENTRIES = 4096;
const BATCH_BYTES = 1024 * 1024;

/** Returns the number of entries. An error says how many are on disk. */
export async function importEntries(
  data: UserData,
  entries: AsyncIterable<readonly TransferEntry[]>,
  keepsVersions: boolean,
): Promise<number> {
  let batch: KeyCommand[] = [];
  let bytes = 0;
  let imported = 0;
  const commit = async (): Promise<void> => {
    if (batch.length > 0) await data.commit(batch);
    imported += batch.length;
    batch = [];
    bytes = 0;
  };
  try {
    for await (const some of entries) {
      for (const { key, value, expiresAt, version, timestamp, isLeftOut } of some) {
        if (isLeftOut === true) continue;
        batch.push({ type: 'set', key, value, expiresAt, ...(keepsVersions ? { version, timestamp } : {}) });
        bytes += key.length + value.length;
        if (batch.length === BATCH_ENTRIES || bytes >= BATCH_BYTES) await commit();
      }
    }
    await commit();
    return imported;
  } catch (error) {
    if (error instanceof CodedError) error.message += `; ${imported} entries are imported`;
    throw error;
  }
}
