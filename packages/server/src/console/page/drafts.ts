/** Edits that are not saved. They are kept in memory only, since values may be secret; the browser warns before they are lost. */
import type { Format } from './bytes.ts';
import type { StoredEntry } from './key-space.ts';

/** What the fields of an editor hold. */
export interface Draft {
  /** The entry that was edited, whose version is the condition for saving. Undefined for a new key. */
  readonly entry: StoredEntry | undefined;
  /** The name of a new key. */
  readonly name: string;
  readonly text: string;
  readonly format: Format;
  /** The bytes that `text` was made from, whose layout saving keeps. */
  readonly source: Uint8Array<ArrayBuffer>;
  readonly expiry: string;
}

/** Stands for the key of a new entry; it is not hexadecimal. */
export const NEW_KEY = 'new';

const byNamespace = new Map<string | undefined, Map<string, Draft>>();

/** The drafts of a namespace, by key. */
export function draftsOf(namespace: string | undefined): Map<string, Draft> {
  if (!byNamespace.has(namespace)) byNamespace.set(namespace, new Map());
  return byNamespace.get(namespace)!;
}

export function hasDrafts(): boolean {
  return [...byNamespace.values()].some((drafts) => drafts.size > 0);
}

export function discardDrafts(): void {
  byNamespace.clear();
}
