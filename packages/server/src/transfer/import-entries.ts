/**
 * Puts entries in batches, each of which is on disk before the next one begins: what is imported is always the beginning of what
 * was sent.
 */
import { counterIn, type ImportNotes, type TransferEntry } from '@htkv/transfer/internal';
import { errorCode } from '@htkv/engine';
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';

import { HttpFailure, invalidRequest } from '../base/http-failure.ts';
import { responseTo } from '../base/server-failure.ts';
import type { KeyCommand } from '../data/media-types.ts';
import type { UserData } from '../data/user-data.ts';
import type { WriteCondition } from '../wire/entity-tag.ts';

export interface ImportOptions {
  readonly keepsVersions: boolean;
  /** Also turns off the checks of collections and queues. */
  readonly allowsLoss: boolean;
  /** For entries without an expiry time of their own. */
  readonly expiresAt: number | undefined;
  /** Entries whose keys do not fulfil it are left out. */
  readonly condition: WriteCondition | undefined;
  readonly notes: ImportNotes;
  /** Called before each batch; rejects if the client may no longer write. */
  readonly recheck: () => Promise<void>;
}

const BATCH_ENTRIES = 4096;
const BATCH_BYTES = 1024 * 1024;

/** Returns the number of entries. An error says how many are on disk. */
export async function importEntries(
  data: UserData,
  entries: AsyncIterable<readonly TransferEntry[]>,
  options: ImportOptions,
): Promise<number> {
  const { keepsVersions, condition, notes } = options;
  let batch: KeyCommand[] = [];
  let types: (string | undefined)[] = [];
  let bytes = 0;
  let imported = 0;
  let counter = 0;
  const folders = new Set<string>();
  const commit = async (): Promise<void> => {
    if (batch.length === 0) return;
    await options.recheck();
    const { outcomes } = await data.commit(batch, { atomic: 'perItem' }, types);
    for (const outcome of outcomes) {
      if (outcome === 'conflict') notes.add('entries skipped because of If-Match or If-None-Match');
      else imported += 1;
    }
    [batch, types, bytes] = [[], [], 0];
  };
  try {
    for await (const some of entries) {
      for (const entry of some) counter = Math.max(counter, counterIn(entry));
      for (const {
        key,
        value,
        expiresAt = options.expiresAt,
        version,
        timestamp,
        contentType,
        isLeftOut,
      } of some) {
        if (isLeftOut === true) continue;
        const folder = managedFolderOf(key);
        if (
          !options.allowsLoss &&
          folder !== undefined &&
          folder !== PLAIN_VALUES_FOLDER &&
          !folders.has(folder)
        ) {
          folders.add(folder);
          await requireAbsent(data, folder);
        }
        // A long value gets a commit of its own: together with others it might be too large for a cluster's log.
        if (value.length >= BATCH_BYTES) await commit();
        batch.push({
          type: 'set',
          key,
          value,
          expiresAt,
          ...condition,
          ...(keepsVersions ? { version, timestamp } : {}),
        });
        types.push(contentType);
        bytes += key.length + value.length;
        if (batch.length === BATCH_ENTRIES || bytes >= BATCH_BYTES) await commit();
      }
    }
    await commit();
    if (keepsVersions && counter > 0) {
      await options.recheck();
      await data.raiseVersionCounter(counter);
    }
    for (const folder of folders) {
      if (notes.ordinals.isNumbered(folder) || (await data.settleImported(folder))) continue;
      throw invalidRequest(
        `the input has only a part of ${folder}; delete that prefix, and import all entries of its export`,
      );
    }
    return imported;
  } catch (error) {
    if (errorCode(error) === undefined) throw error;
    const { status, code, message, headers } = responseTo(error);
    const failure = new HttpFailure(
      status,
      code,
      `${message}; ${imported} ${imported === 1 ? 'entry was' : 'entries were'} imported`,
      headers,
    );
    throw Object.assign(failure, { cause: error });
  }
}

/** The entries of two states do not make one whose indexes and counts are right. */
async function requireAbsent(data: UserData, prefix: string): Promise<void> {
  if ((await data.count({ prefix, limit: 1 })) === 0) return;
  throw invalidRequest(
    `${prefix} holds a collection or queue, whose indexes or counts the import would break; delete that prefix first, or pass ?allowLoss=true`,
  );
}
