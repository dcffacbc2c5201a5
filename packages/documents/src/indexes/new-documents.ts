/**
 * Adds a document to a local store without reading its unique terms first: the commit requires them to be absent. It reports
 * no conflict and no invalid term. Such a write is left to the plan of `document-writes.ts`, which finds the reason.
 */
import { errorCode, type SingleCommand } from '@htkv/state';
import type { DurabilityOption } from '@htkv/store';
import { catchDamage, commitLocally, createCommand, plainSet, type LocalStore } from '@htkv/store/internal';

import type { EncodedDocument } from './encoded-document.ts';
import { entryKeyOf, type Index, type IndexLayout } from './layout.ts';
import { OpenLoop } from './open-loops.ts';
import type { IndexRegistry } from './registry.ts';

/** A refused commit costs much more than the reads, and is mostly followed by others. So many additions then read first. */
const UNTRIED_AFTER_REFUSAL = 256;

export class NewDocuments {
  readonly #registry: IndexRegistry;
  #untried = 0;

  constructor(registry: IndexRegistry) {
    this.#registry = registry;
  }

  /** Resolves with the document's id. Returns undefined if it has written nothing. It may throw. */
  add(
    local: LocalStore,
    document: EncodedDocument,
    expiresAt: number | undefined,
    durability: DurabilityOption['durability'],
  ): Promise<unknown> | undefined {
    const { layout } = this.#registry;
    if (this.#untried > 0) return void (this.#untried -= 1);
    if (OpenLoop.areAnyOver(layout)) return undefined;
    const key = layout.documentKey(document.key);
    // The functions of the indexes must not run for a key that is taken.
    if (
      catchDamage(
        () => local.has(key),
        () => true,
      ) !== false
    )
      return undefined;
    const basis = { stamp: local.stamp, reads: undefined };
    const catalog = local.steadyEntry(layout.catalogKey);
    const indexes = catalog === 'unknown' ? undefined : this.#registry.indexesIn(catalog);
    const commands = indexes && commandsOf(layout, indexes, key, document, expiresAt);
    try {
      const done = commands && commitLocally(layout.root, commands, durability, basis, document.id);
      if (done !== undefined) return done;
    } catch (error) {
      // A duplicate is reported as such even by a full store.
      const code = errorCode(error);
      if (code !== 'STORAGE_NO_SPACE' && code !== 'STORAGE_FULL') throw error;
    }
    this.#untried = UNTRIED_AFTER_REFUSAL;
    return undefined;
  }
}

/** Undefined if a term is invalid, or may be taken although it has no entry. Unique entries come last, as in a plan. */
function commandsOf(
  layout: IndexLayout,
  indexes: readonly Index[],
  documentKey: Uint8Array,
  encoded: EncodedDocument,
  expiresAt: number | undefined,
): SingleCommand[] | undefined {
  const { key, value, newCopy } = encoded;
  // The functions of the indexes may change the copy, so a later plan decodes the document.
  encoded.newCopy = undefined;
  const commands = [createCommand(documentKey, value, expiresAt)];
  if (indexes.length === 0) return commands;
  try {
    const unique: SingleCommand[] = [];
    const document = newCopy ?? layout.decodeShared(value, key);
    for (const index of indexes) {
      if (!index.isComplete) return undefined;
      for (const terms of index.partsOf(document)) {
        const entryKey = entryKeyOf(index, terms, key);
        layout.checkLength(index, entryKey, key);
        if (index.unique && layout.migratedDuplicates.duplicatesOf(entryKey).length > 0) return undefined;
        if (index.unique) unique.push(createCommand(entryKey, key, expiresAt));
        else commands.push(plainSet(entryKey, key, expiresAt));
      }
    }
    for (const command of unique) commands.push(command);
    return commands;
  } catch {
    return undefined;
  }
}
