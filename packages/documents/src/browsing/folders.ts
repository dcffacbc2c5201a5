/** The folders below a prefix, such as `collections/users/` below `collections/`. */
import { Buffer } from 'node:buffer';

import type { KvStore } from '@htkv/store';
import { collectInSlices } from '@htkv/store/internal';

const SLASH = 0x2f;

/** Seeks past each folder, so the number of keys in it does not matter. */
export async function* foldersBelow(store: KvStore, prefix: string): AsyncGenerator<string, void, undefined> {
  for (let gte: Buffer = Buffer.from(prefix); ;) {
    const [key] = await collectInSlices(store.keys({ prefix, gte, limit: 1 }));
    if (key === undefined) return;
    const end = key.indexOf(SLASH, Buffer.byteLength(prefix));
    gte = Buffer.concat(end === -1 ? [key, Buffer.of(0)] : [key.subarray(0, end), Buffer.of(SLASH + 1)]);
    if (end !== -1) yield Buffer.from(key.subarray(0, end + 1)).toString();
  }
}
