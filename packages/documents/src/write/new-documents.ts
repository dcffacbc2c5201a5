/**
 * Adds documents to a local store without reading their unique terms first: the commit requires them to be absent. It reports
 * no conflict and no invalid term. Such a write is left to the plan of `document-writes.ts`, which finds the reason.
 */
import type { SingleCommand } from '@htkv/state';
import type { DurabilityOption } from '@htkv/store';
import {
  catchDamage,
  commitLocally,
  createCommand,
  isUnreadableKey,
  plainSet,
  type LocalStore,
} from '@htkv/store/internal';

import type { EncodedDocument } from '../base/encoded-document.ts';
import { isRefusedForSize } from '../base/refusals.ts';
import { entryKeyOf, type Index, type IndexLayout } from '../catalog/layout.ts';
import { recycle } from '../encodings/usual-cbor-writer.ts';
import type { IndexRegistry } from '../maintenance/registry.ts';

/** A refused commit costs much more than the reads, and is mostly followed by others. So many additions then read first. */
const UNTRIED_AFTER_REFUSAL = 256;

export class NewDocuments {
  readonly #registry: IndexRegistry;
  #untried = 0;

  constructor(registry: IndexRegistry) {
    this.#registry = registry;
  }

  /**
   * Resolves with `result`. Returns undefined if it has written nothing. It may throw. Only the first key and the last are looked up
   * beforehand; the commit requires all to be absent.
   */
  add<Result>(
    local: LocalStore,
    documents: readonly EncodedDocument[],
    expiresAt: number | undefined,
    durability: DurabilityOption['durability'],
    result: Result,
  ): Promise<Result> | undefined {
    const { layout } = this.#registry;
    if (this.#untried > 0) return void (this.#untried -= 1);
    // An entry that has expired would not refuse its duplicate in the same commit.
    if (expiresAt !== undefined && documents.length > 1) return undefined;
    const first = layout.documentKey(documents[0]!.key);
    const last = documents[documents.length - 1]!;
    // In `add`, the functions of the indexes must not run for a key that is taken.
    if (isTaken(local, first) || (documents.length > 1 && isTaken(local, layout.documentKey(last.key))))
      return undefined;
    const basis = { stamp: local.stamp, reads: undefined };
    const catalog = local.steadyEntry(layout.catalogKey);
    const indexes = catalog === 'unknown' ? undefined : this.#registry.indexesIn(catalog);
    const commands = indexes && commandsOf(layout, indexes, first, documents, expiresAt);
    try {
      const done = commands && commitLocally(layout.root, commands, durability, basis, result);
      if (done !== undefined) {
        layout.order.noteApplied();
        recycle(last.value);
        return done;
      }
    } catch (error) {
      // A duplicate is reported as such even by a full store.
      if (!isRefusedForSize(error) && !isUnreadableKey(error)) throw error;
    }
    this.#untried = UNTRIED_AFTER_REFUSAL;
    return undefined;
  }
}

function isTaken(local: LocalStore, key: Uint8Array): boolean {
  return (
    catchDamage(
      () => local.has(key),
      () => true,
    ) !== false
  );
}

/** Undefined if a term is invalid, or may be taken although it has no entry. The order is that of a plan: documents, entries, unique entries. */
function commandsOf(
  layout: IndexLayout,
  indexes: readonly Index[],
  firstKey: Uint8Array,
  documents: readonly EncodedDocument[],
  expiresAt: number | undefined,
): SingleCommand[] | undefined {
  const commands = [createCommand(firstKey, documents[0]!.value, expiresAt)];
  for (let at = 1; at < documents.length; at += 1)
    commands.push(createCommand(layout.documentKey(documents[at]!.key), documents[at]!.value, expiresAt));
  if (indexes.length === 0) return commands;
  try {
    const unique: SingleCommand[] = [];
    for (const encoded of documents) {
      const { key, value, newCopy } = encoded;
      // The functions of the indexes may change the copy, so a later plan decodes the document.
      encoded.newCopy = undefined;
      const document = newCopy ?? layout.decodeShared(value, key);
      for (const index of indexes) {
        if (!index.isUsable) return undefined;
        for (const terms of index.partsOf(document)) {
          const entryKey = entryKeyOf(index, terms, key);
          layout.checkLength(index, entryKey, key);
          if (index.unique && layout.migratedDuplicates.duplicatesOf(entryKey).length > 0) return undefined;
          if (index.unique) unique.push(createCommand(entryKey, key, expiresAt));
          else commands.push(plainSet(entryKey, key, expiresAt));
        }
      }
    }
    for (const command of unique) commands.push(command);
    return commands;
  } catch {
    return undefined;
  }
}
