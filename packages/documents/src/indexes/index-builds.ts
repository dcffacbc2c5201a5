/**
 * Builds indexes from the documents that are there. Every write has the catalog as a condition, so from its registration on an
 * index is kept by all writers, and the build only has to pass each key once.
 */
import { errorCode } from '@htkv/state';
import type { StoreTransaction } from '@htkv/store';
import { emitWarning, realTime } from '@htkv/store/internal';

import { catalogText } from './catalog.ts';
import { IndexGaps } from './gaps.ts';
import {
  deleteStaleEntries,
  inheritTerms,
  inspectDocuments,
  runStep,
  type RawIndexFault,
} from './inspection.ts';
import type { Index, IndexLayout } from './layout.ts';

/** Where a build is that has met a document which it cannot index. The stored progress stays before that document. */
interface FailedBuild {
  readonly id: number;
  readonly error: Error;
  readonly after: Uint8Array | undefined;
  /** Those of the last step. */
  readonly faults: readonly RawIndexFault[];
}

/** A crash loses only the last steps, which are made again. */
const STEP = { durability: 'memory' } as const;

export class IndexBuilds {
  readonly #layout: IndexLayout;
  readonly #running = new Map<string, Promise<void>>();
  /** Ids of the indexes whose build has failed. */
  readonly #reported = new Set<number>();

  constructor(layout: IndexLayout) {
    this.#layout = layout;
  }

  /** Resolves when an index is complete. After a failure, the next call continues the build. */
  complete(name: string): Promise<void> {
    const running = this.#running.get(name) ?? this.#build(name).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  /**
   * Resolves when the build has ended. A failure is a process warning: the program needs the store to correct the document. If
   * no document is the reason, it resolves with the error.
   */
  async attempt(index: Index): Promise<Error | undefined> {
    if (!this.isDue(index)) return undefined;
    try {
      await this.complete(index.name);
      return undefined;
    } catch (error) {
      // The caller that dropped the index or closed the store needs no warning.
      const code = errorCode(error) ?? '';
      if (code === 'DOCUMENTS_INDEX_UNKNOWN') return undefined;
      if (!this.#reported.has(index.id) && !code.endsWith('_CLOSED'))
        warn(`queries of the index ${JSON.stringify(index.name)} fail until ready() succeeds`, error);
      this.#reported.add(index.id);
      return this.#layout.gaps.has(index.id) ? undefined : (error as Error);
    }
  }

  /** Whether it is incomplete, and this program has found no document that stops its build. */
  isDue({ id, isComplete }: Index): boolean {
    return !isComplete && !this.#layout.gaps.has(id) && this.#layout.root.supports.writes;
  }

  async #build(name: string): Promise<void> {
    const { isStrict, latest, gaps } = this.#layout;
    const index = latest.indexes.find((each) => each.name === name);
    // Entries of lost documents would be counted.
    if (isStrict && index?.isRepair === true && this.isDue(index))
      await deleteStaleEntries(this.#layout, name);
    const found = new IndexGaps();
    let hasInherited = false;
    for (let failure: FailedBuild | undefined; ;) {
      const earlier = failure;
      const mayComplete = hasInherited;
      const state = await runStep(
        this.#layout,
        (transaction) => this.#step(name, earlier, mayComplete, transaction),
        STEP,
      );
      if (state === 'scanned') {
        await inheritTerms(this.#layout, name);
        hasInherited = true;
        continue;
      }
      if (state === 'complete') {
        if (index !== undefined) gaps.delete(index.id);
        return;
      }
      if (state !== undefined) {
        if (gaps.has(state.id)) throw state.error;
        for (const { key, error, entryKey } of state.faults)
          if (error !== undefined) found.add(key!, entryKey);
        // The first build of a unique index continues to the end, so that it protects the terms of all documents.
        if (state.after === undefined) {
          gaps.set(state.id, found);
          throw state.error;
        }
      }
      failure = state;
      // A store that responds at once would keep the event loop from running.
      await realTime.nextTurn();
    }
  }

  /** Indexes the next documents. `scanned`: there are no more, but the index has yet to inherit terms. */
  async #step(
    name: string,
    earlier: FailedBuild | undefined,
    hasInherited: boolean,
    transaction: StoreTransaction,
  ): Promise<FailedBuild | 'scanned' | 'complete' | undefined> {
    const layout = this.#layout;
    const known = layout.read(await transaction.get(layout.catalogKey));
    const index = layout.index(known, name);
    if (index.isComplete) return 'complete';
    const { id } = index;
    const failure = earlier?.id === id ? earlier : undefined;
    const progressKey = layout.progressKey(id);
    const after = failure?.after ?? (await transaction.get(progressKey));
    const { last, faults } = await inspectDocuments(layout, transaction, index, after, 'build');
    const error = failure?.error ?? faults.find((fault) => fault.error !== undefined)?.error;
    if (error !== undefined) return { id, error, after: index.unique ? last : undefined, faults };
    if (last !== undefined) {
      transaction.put(progressKey, last);
      return undefined;
    }
    if (index.replaces !== undefined && !hasInherited) return 'scanned';
    const indexes = known.catalog.indexes.map((each) =>
      each.id === id ? { ...each, isComplete: true, isRepair: undefined, replaces: undefined } : each,
    );
    transaction.put(layout.catalogKey, catalogText({ ...known.catalog, indexes }));
    transaction.delete(progressKey);
    return 'complete';
  }
}

export function warn(consequence: string, cause: unknown): undefined {
  const reason = cause instanceof Error ? cause.message : String(cause);
  emitWarning(errorCode(cause), `${consequence}: ${reason}`);
}
