/** Copies one range of a restored state into a store that is in use. */
import type { KvStore, SingleInput } from '@htkv/engine';
import { firstForm } from '@htkv/state/internal';
import { clockOf, MEDIA_TYPE_KEYS, unheld } from '@htkv/store/internal';

import { scopeOf } from './scope.ts';
import { isRecord, latin1Of, recordsOfViews } from './user-views.ts';
import { replacedFolders } from './whole-folders.ts';

export interface CopiedEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly expiresAt?: number | undefined;
  /** The media type that a server has stored with the value. */
  readonly contentType?: string | undefined;
}

export interface CopyOptions {
  readonly prefix: Uint8Array;
  readonly deleteOthers?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Stores entries durably, instead of a commit to the target. */
  readonly put?: ((entries: readonly CopiedEntry[]) => Promise<unknown>) | undefined;
}

const ENTRIES_PER_COMMIT = 500;
const BYTES_PER_COMMIT = 1024 * 1024;

/**
 * Writes the entries of a range of `source` that have not expired by the time of `target`. Records of users and API keys are
 * left alone: a revoked token would work again. A collection or queue is replaced as a whole.
 */
export async function copyRange(
  source: KvStore,
  target: KvStore,
  options: CopyOptions,
): Promise<{ readonly written: number; readonly deleted: number }> {
  const { prefix, deleteOthers = false, signal, put = (group) => putEntries(target, group) } = options;
  const now = clockOf(target);
  const isOfAuth = authKeysOf(source, target);
  const types = source.system(MEDIA_TYPE_KEYS.system);
  const isLive = (entry: { readonly expiresAt?: number | undefined } | undefined): boolean =>
    entry !== undefined && (entry.expiresAt ?? Infinity) > now();
  const isRestored = async (key: Uint8Array): Promise<boolean> => isLive(await source.getEntry(key));
  const isReplaced = await replacedFolders(source, target, { prefix, deleteOthers, isRestored });
  async function* entries(): AsyncGenerator<CopiedEntry> {
    for await (const [key, entry] of source.fullEntries({ prefix })) {
      if (!isLive(entry) || (await isOfAuth(key))) continue;
      const type = key.length > MEDIA_TYPE_KEYS.keyBytesMax ? undefined : await types.getEntry(key);
      const bytes =
        type?.version === entry.version + 1 ? firstForm(type.value, 'the media type of a value') : undefined;
      yield {
        key,
        value: entry.value,
        expiresAt: entry.expiresAt,
        contentType: bytes && new TextDecoder().decode(bytes),
      };
    }
  }
  async function* others(): AsyncGenerator<{ readonly type: 'delete'; readonly key: Uint8Array }> {
    if (!deleteOthers && isReplaced === undefined) return;
    for await (const key of unheld(target.keys({ prefix }))) {
      if (isReplaced?.(key) === false || (await isOfAuth(key))) continue;
      if (!(await isRestored(key))) yield { type: 'delete', key };
    }
  }
  const written = await inGroups(entries(), signal, put);
  const deleted = await inGroups(others(), signal, (deletes) =>
    target.commit(deletes, { durability: 'disk' }),
  );
  return { written, deleted };
}

/** Recognises the records of `target` and of each store of which it is a view, and those of views with users in either state. */
function authKeysOf(source: KvStore, target: KvStore): (key: Uint8Array) => Promise<boolean> {
  const prefixes = [''];
  for (const step of scopeOf(target).toReversed()) {
    if (step.kind === 'prefix') prefixes.push(latin1Of(step.bytes) + prefixes.at(-1)!);
    else if (step.kind !== 'tier') break;
  }
  const [wasRecord, isRecordNow] = [recordsOfViews(source), recordsOfViews(target)];
  return async (bytes) => {
    const key = latin1Of(bytes);
    return prefixes.some((prefix) => isRecord(prefix + key)) || (await wasRecord(key)) || isRecordNow(key);
  };
}

/** The record of a media type counts if it has the version after that of its value, so it follows that directly. */
function putEntries(target: KvStore, entries: readonly CopiedEntry[]): Promise<unknown> {
  const commands = entries.flatMap(({ key, value, expiresAt, contentType }): SingleInput[] => {
    const set = { type: 'set', key, value, expiresAt } as const;
    if (contentType === undefined || !target.supports.systemKeys) return [set];
    return [set, { ...set, value: contentType, system: MEDIA_TYPE_KEYS.system }];
  });
  return target.commit(commands, { durability: 'disk' });
}

/** Resolves with the number of items. */
async function inGroups<Item extends { readonly key: Uint8Array; readonly value?: Uint8Array }>(
  items: AsyncIterable<Item>,
  signal: AbortSignal | undefined,
  write: (group: readonly Item[]) => Promise<unknown>,
): Promise<number> {
  let [group, bytes, count]: [Item[], number, number] = [[], 0, 0];
  const flush = async (): Promise<void> => {
    signal?.throwIfAborted();
    if (group.length > 0) await write(group);
    [group, bytes, count] = [[], 0, count + group.length];
  };
  for await (const item of items) {
    const length = item.key.length + (item.value?.length ?? 0);
    if (group.length === ENTRIES_PER_COMMIT || bytes + length > BYTES_PER_COMMIT) await flush();
    group.push(item);
    bytes += length;
  }
  await flush();
  return count;
}
