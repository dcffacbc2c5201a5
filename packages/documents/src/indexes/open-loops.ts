/**
 * Keeps a loop over a query consistent with the writes of its thread. Writers tell the open loops where a document was before its
 * first change, so that it is returned at most once, and which keys they have changed, so that results that were read ahead are read
 * again. A loop needs memory only for the documents that are written while it runs.
 */
import { compareBytes, keyText, startsWith } from '@htkv/state';
import { identityOf, transactionListeners, type WrittenKey } from '@htkv/store/internal';

import type { IndexLayout } from './layout.ts';

/** The keys that a document had in an index, or without a name in the collection itself. */
type KeysIn = (index: string | undefined) => readonly Uint8Array[];

export interface LoopSource {
  readonly layout: IndexLayout;
  /** The store, or a transaction, which sees only its own writes. */
  readonly reader: object;
  readonly index: string | undefined;
  readonly reverse: boolean;
  /** Whether a document is returned for each of its entries. */
  readonly repeats: boolean;
  /** The documents that the loop has returned, and skips at their other entries. */
  readonly returned?: ReadonlySet<string> | undefined;
  /** Which of a document's keys the loop has yet to return. */
  readonly remaining: (keys: readonly Uint8Array[]) => readonly Uint8Array[];
}

/** By the prefix of their documents. Weak, because an iterator may be abandoned. */
const loops = new Map<string, Set<WeakRef<OpenLoop>>>();
const abandoned = new FinalizationRegistry<() => void>((remove) => remove());

export class OpenLoop {
  readonly #source: LoopSource;
  /** The remaining keys of each written document; undefined if it has none. */
  readonly #written = new Map<string, Set<string> | undefined>();
  /** The documents that have changed since the last read began. */
  readonly #changed = new Set<string>();
  /** The nearest remaining key or index entry that was written since then. The read may lack it. */
  #nearest: Uint8Array | undefined;
  /** Until the caller gets a result of a read, writes are concurrent with its call. So every read makes progress. */
  #hasReturned = false;
  readonly #remove: () => void;

  static areAnyOver({ indexPrefix }: IndexLayout): boolean {
    return loops.size > 0 && loops.has(keyText(indexPrefix));
  }

  /** Call it before the write resolves; for an index, before the commit. It does no harm if the commit then fails. */
  static noteWrite(layout: IndexLayout, writer: object, key: Uint8Array, keysIn: KeysIn): void {
    for (const loop of loopsOver(layout)) {
      if (loop.#written.has(keyText(key))) continue;
      const { reader, index, remaining } = loop.#source;
      if (reader !== writer && identityOf(reader) !== identityOf(layout.root)) continue;
      const keys = remaining(keysIn(index));
      loop.#written.set(
        keyText(key),
        keys.length === 0 ? undefined : new Set(keys.map((each) => keyText(each))),
      );
    }
  }

  /** {@link noteWrite} for a plain value that did not exist. */
  static noteNewKey(layout: IndexLayout, key: Uint8Array): void {
    OpenLoop.noteWrite(layout, layout.root, key, () => []);
  }

  /**
   * Call it when `writes`, with the keys of the store below the view, have become visible, and before they resolve. Without
   * `layout` they may be of any documents. A needless call, as for another store, costs a loop at most one read.
   */
  static noteChanges(writes: readonly WrittenKey[], layout?: IndexLayout, transaction?: object): void {
    if (loops.size === 0) return;
    for (const loop of loopsOver(layout))
      if (loop.#isOverStore || loop.#source.reader === transaction)
        for (const write of writes) loop.#noteChange(write);
  }

  constructor(source: LoopSource) {
    this.#source = source;
    this.#remove = register(keyText(source.layout.indexPrefix), new WeakRef(this));
    abandoned.register(this, this.#remove, this);
  }

  beginRead(): void {
    this.#changed.clear();
    this.#nearest = undefined;
    this.#hasReturned = false;
  }

  /** Whether the loop must read again instead of using this result of its last read. */
  isOutdated(key: Uint8Array, entryKey: Uint8Array): boolean {
    if (!this.#hasReturned) return false;
    if (this.hasChanged(key)) return true;
    return this.#nearest !== undefined && !this.#precedes(entryKey, this.#nearest);
  }

  /** Whether the last read may lack a result after its last one. */
  get mayLackResults(): boolean {
    return this.#hasReturned && this.#nearest !== undefined;
  }

  hasChanged(key: Uint8Array): boolean {
    return this.#changed.size > 0 && this.#changed.has(keyText(key));
  }

  /** Whether the loop may return this document, which then counts as returned. */
  take(key: Uint8Array, entryKey: Uint8Array): boolean {
    if (this.#written.size === 0) return true;
    const name = keyText(key);
    if (!this.#admits(name, entryKey)) return false;
    if (!this.#source.repeats && this.#written.has(name)) this.#written.set(name, undefined);
    return true;
  }

  /** Call it before the caller gets a result. */
  noteResult(): void {
    this.#hasReturned = true;
  }

  close(): void {
    abandoned.unregister(this);
    this.#remove();
  }

  get #isOverStore(): boolean {
    return this.#source.reader === this.#source.layout.root;
  }

  #noteChange({ key, value }: WrittenKey): void {
    const { layout, index, remaining, returned } = this.#source;
    const prefix = layout.keys.bytes;
    if (startsWith(key, prefix)) {
      const own = key.subarray(prefix.length);
      if (index === undefined && remaining([own]).length === 0) return;
      if (returned?.has(keyText(own)) !== true) this.#changed.add(keyText(own));
      if (index === undefined && value !== undefined) this.#noteEntry(own, own);
    } else if (index !== undefined && value instanceof Uint8Array && remaining([key]).length > 0) {
      this.#noteEntry(value, key);
    }
  }

  #noteEntry(key: Uint8Array, entryKey: Uint8Array): void {
    const name = keyText(key);
    if (!this.#admits(name, entryKey) || this.#source.returned?.has(name) === true) return;
    if (this.#nearest === undefined || this.#precedes(entryKey, this.#nearest))
      this.#nearest = entryKey.slice();
  }

  #admits(name: string, entryKey: Uint8Array): boolean {
    const remaining = this.#written.get(name);
    if (remaining === undefined) return !this.#written.has(name);
    return !this.#source.repeats || remaining.has(keyText(entryKey));
  }

  #precedes(one: Uint8Array, other: Uint8Array): boolean {
    return compareBytes(one, other) * (this.#source.reverse ? -1 : 1) < 0;
  }
}

function loopsOver(layout: IndexLayout | undefined): OpenLoop[] {
  const groups = layout === undefined ? [...loops.values()] : [loops.get(keyText(layout.indexPrefix)) ?? []];
  return groups.flatMap((group) => [...group].flatMap((reference) => reference.deref() ?? []));
}

function onTransaction(writes: readonly WrittenKey[]): void {
  OpenLoop.noteChanges(writes);
}

function register(prefix: string, reference: WeakRef<OpenLoop>): () => void {
  const all = loops.get(prefix) ?? new Set();
  loops.set(prefix, all.add(reference));
  transactionListeners.add(onTransaction);
  return () => {
    if (all.delete(reference) && all.size === 0) loops.delete(prefix);
  };
}
