/**
 * Tells an adapter's keys from those that the library maintains in the same store: collections, plain values, indexes, queues,
 * locks and users. An adapter can write any key and marks none, and those can be under any prefix. So they are recognised by their
 * form in `docs/internals/format.md`. Where an application could choose the same key, other stored data has to confirm it.
 */
import { encodings, type Awaitable, type KvStore } from '@htkv/store';
import {
  AUTH_KEY_RANGES,
  AUTH_KEYS,
  catchDamage,
  isPrefixedView,
  keyText,
  whenReady,
} from '@htkv/store/internal';

const STAMP = '[\\da-f]{32}';
/** Keys that only the library makes up. */
const GENERATED = new RegExp(
  [
    'collections/[^/]*/d#/',
    `queues/[^/]+/(?:(?:pending/[a-z]+/|running/|next/|due/|counts/-?)${STAMP}|ids/\\d+/.*/${STAMP}$)`,
    'locks/\\.waiting/\\d+:',
  ].join('|'),
  's',
);
const DOCUMENTS = /collections\/[^/]*\/d\//g;
const JOB = /^(.*?queues\/[^/]+\/)(?:data\/|dead\/|clock$)/s;
const COUNT = new RegExp(`/-?${STAMP}$`);
/** Captures the prefix of `indexed` documents without its last byte, the inserted byte, and that last byte. */
const INDEX = /^(.*?)([#$])(.)(?:catalog$|progress\/\d+$|\d+\/(?=.*\0))/s;
const CATALOG_VALUE = /^\{"lastId":\d+,"indexes":\[/;
const LOCK_VALUE = /^[\da-f-]{36}\n/;
const KEYV_VALUE = /^\{"(?:value|expires)":/;
/** Enough of a value for those patterns. */
const VALUE_START_BYTES = 64;

/** For one pass over a range. Keys are handled as strings with one character for each byte. */
export class OwnKeys {
  readonly #root: KvStore;
  /** The prefix of the adapter's view in `#root`. */
  readonly #prefix: string;
  /** The prefixes of the `indexed` documents that were found, and of their indexes. */
  readonly #indexed: string[] = [];
  /** The folder of the last queue that was confirmed. */
  #queue: string | undefined;

  constructor(store: KvStore) {
    const view = isPrefixedView(store) ? store.whole : undefined;
    this.#root = view?.store ?? store;
    this.#prefix = view === undefined ? '' : keyText(view.keys.bytes);
  }

  /** Returns no promise on a synchronous store. Documents of `indexed` are recognised once their indexes were passed. */
  has(storedKey: Uint8Array): Awaitable<boolean> {
    const key = this.#prefix + keyText(storedKey);
    if (GENERATED.test(key) || isDocument(key) || this.#indexed.some((prefix) => key.startsWith(prefix)))
      return false;
    const checks = [this.#isIndex, this.#isJob, this.#isLock, this.#isOfUsers];
    const isTaken = (): Awaitable<boolean> =>
      checks.reduce<Awaitable<boolean>>(
        (earlier, check) => whenReady(earlier, (isFound) => isFound || check(key)),
        false,
      );
    // A key whose evidence is unreadable stays.
    return whenReady(
      catchDamage(isTaken, () => true),
      (isFound) => !isFound,
    );
  }

  readonly #isIndex = (key: string): Awaitable<boolean> => {
    const [, start, mark, last] = INDEX.exec(key) ?? [];
    if (start === undefined) return false;
    const indexes = `${start}${mark}${last}`;
    return whenReady(this.#root.get(bytesOf(`${indexes}catalog`)), (value) => {
      if (value === undefined || !CATALOG_VALUE.test(startOf(value))) return false;
      this.#indexed.push(indexes, `${start}${last}`);
      return true;
    });
  };

  /** A queue has counts while it has jobs. The versions show that the key existed while there were none. */
  readonly #isJob = (key: string): Awaitable<boolean> => {
    const folder = JOB.exec(key)?.[1];
    if (folder === undefined) return false;
    if (folder === this.#queue) return true;
    const version = (): Awaitable<number | undefined> =>
      whenReady(this.#root.getEntry(bytesOf(key)), (entry) => entry?.version);
    return whenReady(version(), (before) =>
      whenReady(this.#firstKey(`${folder}counts/`), (count) => {
        if (!COUNT.test(count)) return whenReady(version(), (now) => now === undefined || now !== before);
        this.#queue = folder;
        return true;
      }),
    );
  };

  /** An HTTP client can take a lock with any value. A key that is gone may be a lock that is about to be taken again. */
  readonly #isLock = (key: string): Awaitable<boolean> =>
    key.includes('locks/') &&
    whenReady(this.#root.getEntry(bytesOf(key)), (entry) => {
      if (entry?.expiresAt === undefined) return entry === undefined;
      const value = startOf(entry.value);
      return LOCK_VALUE.test(value) || (key.startsWith('locks/') && !KEYV_VALUE.test(value));
    });

  readonly #isOfUsers = (key: string): Awaitable<boolean> => {
    const start = key.indexOf(AUTH_KEYS.prefix);
    const rest = start < 0 ? '' : key.slice(start);
    if (!AUTH_KEY_RANGES.some(({ gte, lt }) => rest >= gte && rest < lt)) return false;
    return whenReady(this.#firstKey(key.slice(0, start) + AUTH_KEYS.users), (user) => user !== '');
  };

  /** Empty if there is none. */
  #firstKey(prefix: string): Awaitable<string> {
    const keys = this.#root.keys({ prefix: bytesOf(prefix), limit: 1 });
    return whenReady(keys.toArray(), ([first]) => (first === undefined ? '' : keyText(first)));
  }
}

/** The key of a document is a tuple, which a string of an application practically never is. */
function isDocument(key: string): boolean {
  if (!key.includes('collections/')) return false;
  return [...key.matchAll(DOCUMENTS)].some(({ index, 0: folder }) => {
    try {
      return encodings.tuple.decode(bytesOf(key.slice(index + folder.length))).length > 0;
    } catch {
      return false;
    }
  });
}

function startOf(value: Uint8Array): string {
  return keyText(value.subarray(0, VALUE_START_BYTES));
}

function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}
