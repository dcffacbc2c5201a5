/** Reads the entries of many keys, and stops as soon as they are too long for one response. */
import { Buffer } from 'node:buffer';

import type { Entry, KvStore, RangeOptions } from '@htkv/engine';
import { collectInSlices, readInOneState } from '@htkv/store/internal';

import { HttpFailure } from '../base/http-failure.ts';
import type { ServedStore } from '../base/served-store.ts';

/** The limit on all values together. It does not apply to a single key. */
const VALUES_BYTES_MAX = 64 * 1024 * 1024;
/** The number of concurrent asynchronous reads, such as those from a bucket. */
const READS_AT_ONCE = 16;

export interface FoundLinks {
  readonly links: readonly {
    readonly key: Uint8Array;
    readonly entry: Entry;
    readonly target: Entry | undefined;
  }[];
  /** That of the additional key. */
  readonly entry: Entry | undefined;
}

/** The entries of one state. `hold` counts the bytes that were read, and may throw. Throws `SERVER_BODY_TOO_LARGE`. */
export async function readKeys(
  store: ServedStore,
  keys: readonly Uint8Array[],
  hold: (bytes: number) => void,
): Promise<(Entry | undefined)[]> {
  const onBytes = withinLimit(hold, keys.length === 1);
  // A node of a cluster has to fetch some values, and sees to it that all are of one moment.
  if (store.getEntries !== undefined) return store.getEntries(keys, { onBytes });
  const read = (state: KvStore): Promise<(Entry | undefined)[]> => readEach(state, keys, onBytes);
  return keys.length > 1 ? readInOneState(store, read) : read(store);
}

/** The same for the links of a range, their targets, and `key`. A single link may be of any size. */
export async function readLinkedKeys(
  store: ServedStore,
  range: RangeOptions,
  prefix: Uint8Array,
  key: Uint8Array | undefined,
  hold: (bytes: number) => void,
): Promise<FoundLinks> {
  const onBytes = withinLimit(hold, range.limit === 1);
  return readInOneState(store, async (state) => {
    if (state === store) throw linksRefused();
    const listed = await collectInSlices(state.fullEntries(range));
    const linkBytes = listed.reduce((sum, [, { value }]) => sum + value.length, 0);
    onBytes(linkBytes);
    const keys: Uint8Array[] = listed.map(([, { value }]) => Buffer.concat([prefix, value]));
    if (key !== undefined) keys.push(key);
    const found = await readEach(state, keys, (bytes) => onBytes(linkBytes + bytes));
    const links = listed.map(([own, entry], at) => ({ key: own, entry, target: found[at] }));
    return { links, entry: found[listed.length] };
  });
}

/** `onBytes` gets the length of the values so far, and ends the read by throwing. */
async function readEach(
  state: KvStore,
  keys: readonly Uint8Array[],
  onBytes: (bytes: number) => void,
): Promise<(Entry | undefined)[]> {
  const entries: (Entry | undefined)[] = keys.map(() => undefined);
  const unread = keys.entries();
  let bytes = 0;
  let hasFailed = false;
  const readOn = async (): Promise<void> => {
    try {
      for (const [index, key] of unread) {
        if (hasFailed) return;
        const read = state.getEntry(key);
        const entry = read instanceof Promise ? await read : read;
        if (hasFailed) return;
        entries[index] = entry;
        onBytes((bytes += entry?.value.length ?? 0));
      }
    } catch (error) {
      hasFailed = true;
      throw error;
    }
  };
  await Promise.all(Array.from({ length: Math.min(READS_AT_ONCE, keys.length) }, readOn));
  return entries;
}

function withinLimit(hold: (bytes: number) => void, isSingle: boolean): (bytes: number) => void {
  return (bytes) => {
    if (bytes > VALUES_BYTES_MAX && !isSingle) throw tooLarge();
    hold(bytes);
  };
}

/** Clients use the ordinary reads after a status below 500. */
function linksRefused(): HttpFailure {
  return new HttpFailure(
    400,
    'SERVER_NOT_SUPPORTED',
    'the store behind this server cannot read links in one state; use /entries and /read',
  );
}

function tooLarge(): HttpFailure {
  return new HttpFailure(
    413,
    'SERVER_BODY_TOO_LARGE',
    'the requested values exceed 64 MiB in total; request fewer keys',
  );
}
