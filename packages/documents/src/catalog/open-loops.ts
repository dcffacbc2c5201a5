/**
 * Keeps a loop over a query consistent with time, and with the writes of its thread. Before each result, it checks what it has read
 * ahead against its `WriteLog`. Only the place that a document had before its first change cannot be found out afterwards, so
 * writers of indexed documents note that. A loop needs memory only for the documents that are written in its range while it runs.
 */
import { compareBytes, startsWith } from '@htkv/state';
import { keyText } from '@htkv/state/internal';
import { clockOf, identityOf, WriteLog, type CheckedRange } from '@htkv/store/internal';

import type { SeenKeys } from '../base/seen-keys.ts';
import type { IndexLayout } from './layout.ts';

/** The keys that a document had in an index, or without a name in the collection itself. */
type KeysIn = (index: string | undefined) => readonly Uint8Array[];

export interface LoopSource {
  readonly layout: IndexLayout;
  /** The store, or a transaction, which sees only its own writes. */
  readonly reader: object;
  readonly index: string | undefined;
  readonly reverse: boolean;
  /** The next read throws its reason. */
  readonly signal: AbortSignal | undefined;
  /** Whether a document is returned for each of its entries. */
  readonly repeats: boolean;
  /** The documents that the loop has returned, and skips at their other entries. */
  readonly returned?: Pick<SeenKeys, 'has'> | undefined;
  /** Which of a document's keys the loop has yet to return. */
  readonly remaining: (keys: readonly Uint8Array[]) => readonly Uint8Array[];
}

/** By the prefix of their documents. Weak, because an iterator may be abandoned. */
const loops = new Map<string, Map<WriteLog, WeakRef<OpenLoop>>>();
const abandoned = new FinalizationRegistry<() => void>((remove) => remove());

export class OpenLoop {
  readonly #source: LoopSource;
  /** The remaining keys of each written document; undefined if it has none. */
  readonly #written = new Map<string, Set<string> | undefined>();
  /** The documents that have changed since the last read began. */
  readonly #changed = new Set<string>();
  /** The nearest remaining key or index entry that was written since then. The read may lack it. */
  #nearest: Uint8Array | undefined;
  /** Set if any result of the last read may have changed. */
  #isUnknown = false;
  /** Until the caller gets a result of a read, writes are concurrent with its call. So every read makes progress. */
  #hasReturned = false;
  #readAt = 0;
  readonly #log: WriteLog;
  readonly #remove: () => void;
  /** The store's clock. */
  readonly now: () => number;

  static areAnyOver({ indexPrefix }: IndexLayout): boolean {
    return loops.size > 0 && loops.has(keyText(indexPrefix));
  }

  /**
   * Call it before the write resolves; for an index, before the commit. It does no harm if the commit then fails. `touched` has
   * the whole keys of the document and of its old and new entries. A loop that has none of them ahead need not remember it: a later
   * write that moves the document there finds that it had no remaining keys.
   */
  static noteWrite(
    layout: IndexLayout,
    writer: object,
    key: Uint8Array,
    keysIn: KeysIn,
    touched: readonly Uint8Array[],
  ): void {
    const names = touched.map((each) => keyText(each));
    const references = loops.get(keyText(layout.indexPrefix));
    for (const log of WriteLog.concernedWith(names)) {
      const loop = names.some((name) => log.isInRange(name)) ? references?.get(log)?.deref() : undefined;
      if (loop === undefined) continue;
      // The document may have been added by another route.
      loop.#catchUp();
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

  constructor(source: LoopSource) {
    const { layout, reader, index } = source;
    this.#source = source;
    this.now = clockOf(layout.root);
    this.#log = new WriteLog({
      reader,
      isTransaction: reader !== layout.root,
      prefix: layout.keys.bytes,
      valuesPrefix: index === undefined ? undefined : layout.indexPrefix,
    });
    this.#remove = register(keyText(layout.indexPrefix), new WeakRef(this), this.#log);
    abandoned.register(this, this.#remove, this);
  }

  /** Takes the whole keys or index entries that are still ahead. Returns whether a document may have changed since the last call. */
  beginRead(rest: CheckedRange['keys']): boolean {
    this.#catchUp();
    const hasChanges = this.#isUnknown || this.#changed.size > 0 || this.#log.hasLeftOut;
    this.#log.follow(rest);
    this.#changed.clear();
    this.#nearest = undefined;
    this.#isUnknown = false;
    this.#hasReturned = false;
    this.#readAt = this.now();
    return hasChanges;
  }

  /** Takes the documents of a read of an index. Until the next read, no others can become outdated. */
  endRead(keys: readonly Uint8Array[]): void {
    this.#log.hold(keys);
  }

  /** Whether the loop must read again instead of using this result of its last read. */
  isOutdated(key: Uint8Array, entryKey: Uint8Array, expiresAt: number | undefined): boolean {
    const hasChanged = this.hasChanged(key);
    if (!this.#hasReturned) return false;
    if (hasChanged || this.#isUnknown || this.#source.signal?.aborted === true) return true;
    // The store decides. If it has returned an entry after its time, its clock is behind.
    if (expiresAt !== undefined && expiresAt > this.#readAt && expiresAt <= this.now()) return true;
    return this.#nearest !== undefined && !this.#precedes(entryKey, this.#nearest);
  }

  /** Whether the last read may lack a result after its last one. */
  get mayLackResults(): boolean {
    this.#catchUp();
    return this.#hasReturned && (this.#nearest !== undefined || this.#isUnknown);
  }

  hasChanged(key: Uint8Array): boolean {
    this.#catchUp();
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

  #catchUp(): void {
    const changes = this.#log.take();
    if (changes === undefined) return;
    this.#isUnknown ||= changes.isIncomplete;
    for (const key of changes.added.values()) {
      const name = keyText(key.subarray(this.#source.layout.keys.bytes.length));
      if (!this.#written.has(name)) this.#written.set(name, undefined);
    }
    for (const { key, value } of changes.writes.values()) this.#noteChange(key, value);
  }

  #noteChange(key: Uint8Array, value: Uint8Array | undefined): void {
    const { layout, index, remaining, returned } = this.#source;
    const prefix = layout.keys.bytes;
    if (startsWith(key, prefix)) {
      const own = key.subarray(prefix.length);
      if (index === undefined && remaining([own]).length === 0) return;
      if (returned?.has(own) !== true) this.#changed.add(keyText(own));
      if (index === undefined && value !== undefined) this.#noteEntry(own, own);
    } else if (value !== undefined && remaining([key]).length > 0) {
      this.#noteEntry(value, key);
    }
  }

  #noteEntry(key: Uint8Array, entryKey: Uint8Array): void {
    if (!this.#admits(keyText(key), entryKey) || this.#source.returned?.has(key) === true) return;
    if (this.#nearest === undefined || this.#precedes(entryKey, this.#nearest)) this.#nearest = entryKey;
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

function register(prefix: string, reference: WeakRef<OpenLoop>, log: WriteLog): () => void {
  const all = loops.get(prefix) ?? new Map<WriteLog, WeakRef<OpenLoop>>();
  loops.set(prefix, all.set(log, reference));
  return () => {
    log.close();
    if (all.delete(log) && all.size === 0) loops.delete(prefix);
  };
}
