/** Reads two stores side by side in key order, with a few pages of each in memory. */
import { Buffer } from 'node:buffer';

import type { Entry, KvStore } from '@htkv/engine';
import { clockOf, unheld } from '@htkv/store/internal';

import { spaceOf, travels, type StoredKey } from './key-spaces.ts';

/** A key with what each store has. */
export interface KeyPair extends StoredKey {
  readonly source: Entry | undefined;
  readonly target: Entry | undefined;
}

type Page = readonly (readonly [key: Uint8Array, entry: Entry])[];

const PAGE_ENTRIES = 1000;
const PAGE_BYTES = 1024 * 1024;
/** The clock of a database is known only roughly. */
const CLOCK_ERROR_MS = 1000;

/** The pairs of one space after the key `after`, in groups that are never empty. */
export async function* keyPairs(
  sourceStore: KvStore,
  targetStore: KvStore,
  isSystem: boolean,
  after: Uint8Array | undefined,
): AsyncGenerator<readonly KeyPair[], void, undefined> {
  const [source, target] = [new Side(sourceStore, isSystem, after), new Side(targetStore, isSystem, after)];
  try {
    for (;;) {
      await Promise.all([source.fill(), target.fill()]);
      if (source.hasEnded && target.hasEnded) return;
      const pairs: KeyPair[] = [];
      while (!source.isUsedUp && !target.isUsedUp) {
        const [left, right] = [source.next, target.next];
        const order = left === undefined ? 1 : right === undefined ? -1 : Buffer.compare(left[0], right[0]);
        const key = (order <= 0 ? left : right)![0];
        pairs.push({
          isSystem,
          key,
          source: order <= 0 ? source.take() : undefined,
          target: order >= 0 ? target.take() : undefined,
        });
      }
      yield pairs;
    }
  } finally {
    await Promise.all([source.close(), target.close()]);
  }
}

/** The entries of a space that travel, in pages that are never empty. */
export async function* pagesOf(
  store: KvStore,
  isSystem: boolean,
  after?: Uint8Array,
): AsyncGenerator<Page, void, undefined> {
  let [page, bytes]: [Page[number][], number] = [[], 0];
  const space = spaceOf(store, isSystem);
  for await (const item of unheld(space.fullEntries({ gt: after }))) {
    if (!travels({ isSystem, key: item[0] })) continue;
    bytes += item[0].length + item[1].value.length;
    if (page.push(item) < PAGE_ENTRIES && bytes < PAGE_BYTES) continue;
    yield page;
    [page, bytes] = [[], 0];
  }
  if (page.length > 0) yield page;
}

/** Whether both have the same entry. An entry that only one has counts as the same if it has expired by the clock of the other. */
export function isSame({ source, target }: KeyPair, sourceStore: KvStore, targetStore: KvStore): boolean {
  if (source === undefined) return target === undefined || isExpiredIn(sourceStore, target);
  if (target === undefined) return isExpiredIn(targetStore, source);
  return (
    source.version === target.version &&
    source.timestamp === target.timestamp &&
    source.expiresAt === target.expiresAt &&
    Buffer.compare(source.value, target.value) === 0
  );
}

function isExpiredIn(store: KvStore, { expiresAt }: Entry): boolean {
  return expiresAt !== undefined && expiresAt <= Math.max(clockOf(store)(), Date.now()) + CLOCK_ERROR_MS;
}

/** One store's entries. The next page is read while the current one is used. */
class Side {
  hasEnded = false;
  readonly #pages: AsyncGenerator<Page, void, undefined>;
  #coming: Promise<IteratorResult<Page, void>>;
  #page: Page = [];
  #index = 0;

  constructor(store: KvStore, isSystem: boolean, after: Uint8Array | undefined) {
    this.#pages = pagesOf(store, isSystem, after);
    this.#coming = this.#readAhead();
  }

  /** Whether the next entry is not known before {@link fill}. */
  get isUsedUp(): boolean {
    return !this.hasEnded && this.#index === this.#page.length;
  }

  get next(): Page[number] | undefined {
    return this.#page[this.#index];
  }

  take(): Entry {
    this.#index += 1;
    return this.#page[this.#index - 1]![1];
  }

  async fill(): Promise<void> {
    if (!this.isUsedUp) return;
    const result = await this.#coming;
    [this.#page, this.#index, this.hasEnded] = [result.value ?? [], 0, result.done === true];
    this.#coming = this.#readAhead();
  }

  async close(): Promise<void> {
    await this.#pages.return();
  }

  #readAhead(): Promise<IteratorResult<Page, void>> {
    const coming = this.#pages.next();
    // `fill` reports it.
    coming.catch(() => undefined);
    return coming;
  }
}
