/**
 * Deletes a document whose index entries do not fit into one commit. The document goes first: queries and unique terms ignore the
 * entries of an absent document, whereas a document without its entries could be missed or duplicated.
 */
import { keyText } from '@htkv/state/internal';
import type { Commit, CommitOptions, SingleInput } from '@htkv/store';
import { BatchSplitter, emitWarning, reasonOf, run } from '@htkv/store/internal';

import { readPastDamage } from '../base/reads.ts';
import type { EntryChange } from '../catalog/entry-changes.ts';
import type { IndexLayout } from '../catalog/layout.ts';

const ENTRIES_AT_ONCE = 4_096;

/** Submits the commit that deletes the document. */
type Submit = (entries: readonly EntryChange[], isKept: (key: Uint8Array) => boolean) => Promise<Commit>;

/**
 * `submit` gets the changes that have to be atomic with the deletion, and tells by `isKept` which of its reads remain conditions.
 * The entries are removed only if that commit is applied.
 */
export async function deleteInSteps(
  layout: IndexLayout,
  entries: readonly EntryChange[],
  options: Pick<CommitOptions, 'durability'>,
  submit: Submit,
): Promise<Commit> {
  // A unique entry may be handed over to another document.
  const handed = new Set(entries.filter(({ type }) => type === 'set').map(({ key }) => keyText(key)));
  const later = entries.map(({ key }) => key).filter((key) => !handed.has(keyText(key)));
  const parts: SingleInput[][] = [];
  for (let start = 0; start < later.length; start += ENTRIES_AT_ONCE)
    parts.push(await deletesOf(layout, later.slice(start, start + ENTRIES_AT_ONCE)));
  const names = new Set(later.map((key) => keyText(key)));
  const isKept = (key: Uint8Array): boolean => !names.has(keyText(key));
  const commit = await submit(
    entries.filter(({ key }) => isKept(key)),
    isKept,
  );
  if (commit.applied) await removeEntries(layout, parts, options);
  return commit;
}

/** Each has the present version as its condition, so that it spares the entry of a document that is written after the deletion. */
async function deletesOf({ root }: IndexLayout, keys: readonly Uint8Array[]): Promise<SingleInput[]> {
  const stored = await readPastDamage(root, keys, () => ({ version: undefined }));
  return keys.flatMap((key, at) =>
    stored[at] === undefined ? [] : { type: 'delete', key, ifVersion: stored[at].version },
  );
}

/** Only warns of a failure, because the document has been deleted. */
async function removeEntries(
  { root }: IndexLayout,
  parts: readonly SingleInput[][],
  { durability }: Pick<CommitOptions, 'durability'>,
): Promise<void> {
  const splitter = new BatchSplitter();
  const commit = async (deletes: readonly SingleInput[]): Promise<Commit['outcomes']> =>
    (await root.commit(deletes, { durability, atomic: 'perItem' })).outcomes;
  try {
    for (const part of parts) await run(splitter.submit(part, commit));
  } catch (error) {
    emitWarning(
      'HTKV_STALE_ENTRIES',
      `a document was deleted, but some of its index entries remain (${reasonOf(error)}); call repair() to remove them`,
    );
  }
}
