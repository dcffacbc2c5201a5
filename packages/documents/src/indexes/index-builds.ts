/**
 * Builds indexes from the documents that are there. Every write has the catalog as a condition, so from its registration on an
 * index is kept by all writers, and the build only has to pass each key once.
 */
import { setImmediate } from 'node:timers/promises';
import { errorCode } from '@htkv/state';
import type { StoreTransaction } from '@htkv/store';

import { catalogText } from './catalog.ts';
import { deleteStaleEntries, inspectDocuments, runStep } from './inspection.ts';
import type { Index, IndexLayout } from './layout.ts';

/** Where a build is that has met a document which it cannot index. The stored progress stays before that document. */
interface FailedBuild {
  readonly id: number;
  readonly error: Error;
  readonly after: Uint8Array | undefined;
}

/** A crash loses only the last steps, which are made again. */
const STEP = { durability: 'memory' } as const;

export class IndexBuilds {
  readonly #layout: IndexLayout;
  readonly #running = new Map<string, Promise<void>>();
  /** Ids of the indexes whose build has failed, which was reported. */
  readonly #failed = new Set<number>();

  constructor(layout: IndexLayout) {
    this.#layout = layout;
  }

  /** Resolves when an index is complete. After a failure, the next call continues the build. */
  complete(name: string): Promise<void> {
    const running = this.#running.get(name) ?? this.#build(name).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  /** Resolves when the build has ended. A failure is a process warning: the program needs the store to correct the document. */
  async attempt(index: Index): Promise<void> {
    if (!this.isDue(index)) return;
    try {
      await this.complete(index.name);
    } catch (error) {
      if (this.#failed.has(index.id)) return;
      this.#failed.add(index.id);
      // Whoever has closed the store or dropped the index knows.
      if (/_CLOSED$|^DOCUMENTS_INDEX_UNKNOWN$/.test(errorCode(error) ?? '')) return;
      const risk = index.unique ? ', and it may let duplicates in,' : '';
      warn(`queries of the index ${JSON.stringify(index.name)} fail${risk} until ready() succeeds`, error);
    }
  }

  /** Whether it is incomplete, and no attempt of this program has failed. */
  isDue({ id, isComplete }: Index): boolean {
    return !isComplete && !this.#failed.has(id) && this.#layout.root.supports.writes;
  }

  async #build(name: string): Promise<void> {
    const { isStrict, latest } = this.#layout;
    const index = latest.indexes.find((each) => each.name === name);
    // Entries of lost documents would be counted.
    if (isStrict && index?.isRepair === true && this.isDue(index))
      await deleteStaleEntries(this.#layout, name);
    for (let failure: FailedBuild | undefined; ;) {
      const earlier = failure;
      const state = await runStep(
        this.#layout,
        (transaction) => this.#step(name, earlier, transaction),
        STEP,
      );
      if (state === 'complete') return;
      // The first build of a unique index continues to the end, so that it protects the terms of all other documents.
      if (state !== undefined && (state.after === undefined || this.#failed.has(state.id))) throw state.error;
      failure = state;
      // A store that responds at once would keep the event loop from running.
      await setImmediate();
    }
  }

  /** Indexes the next documents. */
  async #step(
    name: string,
    earlier: FailedBuild | undefined,
    transaction: StoreTransaction,
  ): Promise<FailedBuild | 'complete' | undefined> {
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
    if (error !== undefined) return { id, error, after: index.unique ? last : undefined };
    if (last !== undefined) {
      transaction.put(progressKey, last);
      return undefined;
    }
    const indexes = known.catalog.indexes.map((each) =>
      each.id === id ? { ...each, isComplete: true, isRepair: undefined } : each,
    );
    transaction.put(layout.catalogKey, catalogText({ ...known.catalog, indexes }));
    transaction.delete(progressKey);
    return 'complete';
  }
}

export function warn(consequence: string, cause: unknown): undefined {
  const reason = cause instanceof Error ? cause.message : String(cause);
  process.emitWarning(`${consequence}: ${reason}`, { code: errorCode(cause) });
}
