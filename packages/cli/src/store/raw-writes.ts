/** Warns when `put`, `delete` or `import` changes keys that a collection or a queue maintains, or that `open` does not show. */
import { Buffer } from 'node:buffer';

import { errorCode, type KvStore, type RangeOptions } from '@htkv/engine';
import { managedFolderOf, PLAIN_VALUES_FOLDER } from '@htkv/store/internal';

import type { CommandContext } from '../context/command-context.ts';
import { say } from '../context/say.ts';

/** The collections and queues of which `range` has some keys but not all. Those can only be at its two ends. */
export async function foldersCutBy(store: KvStore, range: RangeOptions): Promise<string[]> {
  const ends = await endsOf(store, range);
  const isOutside = (key: Uint8Array): boolean =>
    Buffer.compare(key, ends[0]!) < 0 || Buffer.compare(key, ends.at(-1)!) > 0;
  const cut: string[] = [];
  for (const prefix of new Set(ends.flatMap((key) => managedFolderOf(key) ?? []))) {
    if ((await unlessForbidden(endsOf(store, { prefix })))?.some(isOutside) !== false) cut.push(prefix);
  }
  return cut;
}

/** A token may cover only a part of a folder. */
export function unlessForbidden<Result>(read: Result | Promise<Result>): Promise<Result | undefined> {
  return Promise.resolve(read).catch((error: unknown) => {
    if (errorCode(error) !== 'SERVER_FORBIDDEN') throw error;
    return undefined;
  });
}

export const RAW_KEYS_NOTE: string =
  'note: this command writes raw keys, which db.get() and collections do not see; ' +
  'read them with db.store, or load the data in your application (see docs/recipes/import.md)';

/**
 * Whether the store has values or collections, whose users may expect to find raw keys there. Only decides on a
 * hint, so a failure, such as that of a token with a narrow scope, must not replace the result.
 */
export async function hasDocuments(store: KvStore, prefix = 'collections/'): Promise<boolean> {
  try {
    return (await store.count({ prefix, limit: 1 })) > 0;
  } catch {
    return false;
  }
}

export async function warnOfRawWrites(
  context: CommandContext,
  folders: Iterable<string | undefined>,
): Promise<void> {
  for (const folder of folders)
    if (folder !== undefined) await say(context, `warning: ${warningFor(folder)}`);
}

function warningFor(folder: string): string {
  if (folder.startsWith('queues/')) {
    return (
      `${folder} holds a queue, and raw changes can leave its counts wrong and its jobs stuck. Use "htkvctl queue retry" or ` +
      '"htkvctl queue discard" instead. After a raw deletion, "htkvctl queue discard NAME ID" makes a job id reusable.'
    );
  }
  const unreadable = 'Delete any entry that "htkvctl collection export" reports as unreadable';
  if (folder === PLAIN_VALUES_FOLDER)
    return `${folder} holds the values written with db.put(), and a raw value can make reads fail. ${unreadable}.`;
  return (
    `${folder} holds a collection, and raw changes bypass its indexes, so queries can fail or be wrong. ` +
    `${unreadable}, then call repair() on the collection in your application.`
  );
}

async function endsOf(store: KvStore, range: RangeOptions): Promise<Uint8Array[]> {
  const first = await store.keys({ ...range, limit: 1 }).toArray();
  return [...first, ...(await store.keys({ ...range, limit: 1, reverse: true }).toArray())];
}
