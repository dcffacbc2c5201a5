/**
 * Keeps a loop over a query from meeting its own writes. Writers tell the open loops of this thread where a document was before its
 * first change, so a loop needs memory only for the documents that are written while it runs.
 */
import { keyText } from '@htkv/state';
import { identityOf } from '@htkv/store/internal';

import type { IndexLayout } from './layout.ts';

/** The keys that a document had in an index, or without a name in the collection itself. */
type KeysIn = (index: string | undefined) => readonly Uint8Array[];

export interface LoopSource {
  readonly layout: IndexLayout;
  /** The store, or a transaction, which sees only its own writes. */
  readonly reader: object;
  readonly index: string | undefined;
  /** Whether a document is returned for each of its entries. */
  readonly repeats: boolean;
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
  readonly #remove: () => void;

  static areAnyOver({ indexPrefix }: IndexLayout): boolean {
    return loops.size > 0 && loops.has(keyText(indexPrefix));
  }

  /** Call it before the write resolves; for an index, before the commit. It does no harm if the commit then fails. */
  static noteWrite(layout: IndexLayout, writer: object, key: Uint8Array, keysIn: KeysIn): void {
    for (const reference of loops.get(keyText(layout.indexPrefix)) ?? []) {
      const loop = reference.deref();
      if (loop === undefined || loop.#written.has(keyText(key))) continue;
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
    this.#source = source;
    this.#remove = register(keyText(source.layout.indexPrefix), new WeakRef(this));
    abandoned.register(this, this.#remove, this);
  }

  /** Whether the loop may return this document, which then counts as returned. */
  take(key: Uint8Array, entryKey: Uint8Array): boolean {
    if (this.#written.size === 0) return true;
    const name = keyText(key);
    const remaining = this.#written.get(name);
    if (remaining === undefined) return !this.#written.has(name);
    if (this.#source.repeats) return remaining.has(keyText(entryKey));
    this.#written.set(name, undefined);
    return true;
  }

  close(): void {
    abandoned.unregister(this);
    this.#remove();
  }
}

function register(prefix: string, reference: WeakRef<OpenLoop>): () => void {
  const all = loops.get(prefix) ?? new Set();
  loops.set(prefix, all.add(reference));
  return () => {
    if (all.delete(reference) && all.size === 0) loops.delete(prefix);
  };
}
