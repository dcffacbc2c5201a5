/**
 * Builds indexes from the documents that are there. Every write has the catalog as a condition, so from its registration on an
 * index is kept by all writers, and the build only has to pass each key once. It pauses while the store has no room for keys.
 */
import { errorCode } from '@htkv/state';
import type { StoreTransaction } from '@htkv/store';
import { emitWarning, realTime, Slices, type LocalStore } from '@htkv/store/internal';

import { catalogText, withComplete } from '../catalog/catalog.ts';
import { IndexGaps } from '../catalog/gaps.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { withoutOtherSources } from '../catalog/sources.ts';
import {
  deleteStaleEntries,
  inheritTerms,
  inspectDocuments,
  retrySkipped,
  runStep,
  type RawIndexFault,
} from './inspection.ts';
import { omissionIn } from './omissions.ts';
import { RunningBuild } from './running-build.ts';
import { StepReader } from './step-reads.ts';

/** Where a build is that has met a document which it cannot index. The stored progress stays before that document. */
interface FailedBuild {
  readonly id: number;
  readonly error: Error;
  readonly after: Uint8Array | undefined;
  /** Those of the last step. */
  readonly faults: readonly RawIndexFault[];
}

/** `scanned`: there are no more documents, but the index has yet to inherit terms. `short`: memory is short, so nothing was written. */
type StepResult = FailedBuild | 'scanned' | 'complete' | 'short' | undefined;

/** A crash loses only the last steps, which are made again. */
export const STEP = { durability: 'memory' } as const;
/** A call that waits so long for a build causes a warning. */
const LONG_WAIT_MS = 2000;
const HELD_UP = {
  queries: 'query a new index only after ready() has resolved',
  writes: 'add a unique index at a quiet time',
};

export class IndexBuilds {
  readonly #layout: IndexLayout;
  readonly #clearObsolete: () => Promise<void>;
  #clearing: Promise<void> | undefined;
  /** The last one that was free. A busy store often has none. */
  #local: (LocalStore & { readonly isMemoryShort?: boolean }) | undefined;
  readonly #running = new Map<string, RunningBuild>();
  /** Ids of the indexes whose build has failed, or has skipped a document. */
  readonly #reported = new Set<number>();
  /** The indexes for which a long wait has been reported. */
  readonly #awaited = new Set<string>();

  /** `clearObsolete` deletes the entries that no index needs any more. */
  constructor(layout: IndexLayout, clearObsolete: () => Promise<void>) {
    this.#layout = layout;
    this.#clearObsolete = clearObsolete;
  }

  /**
   * Resolves when an index is complete. After a failure, the next call continues the build. Rejects with
   * `DOCUMENTS_BUILD_PAUSED` if the build pauses; it then continues by itself.
   */
  complete(name: string): Promise<void> {
    const running = this.#running.get(name);
    if (running !== undefined) return running.outcome();
    const build = new RunningBuild();
    const outcome = build.outcome();
    this.#running.set(name, build);
    void this.#run(name, build);
    return outcome;
  }

  /**
   * Resolves when the build has ended or paused. A failure is a process warning: the program needs the store to correct the document. If
   * no document is the reason, it resolves with the error.
   */
  async attempt(index: Index): Promise<Error | undefined> {
    if (!this.isDue(index)) return undefined;
    try {
      await this.complete(index.name);
      return undefined;
    } catch (error) {
      const code = errorCode(error);
      if (code === 'DOCUMENTS_INDEX_UNKNOWN' || code === 'DOCUMENTS_BUILD_PAUSED') return undefined;
      this.#report(index, error);
      return this.#layout.gaps.has(index.id) ? undefined : (error as Error);
    }
  }

  /** Waits for `build` on behalf of a call of the program. If that takes long, it warns once for each index. */
  async holdUp<Result>(calls: keyof typeof HELD_UP, name: string, build: Promise<Result>): Promise<Result> {
    const cancel = realTime.whenever(LONG_WAIT_MS, () => {
      if (this.#awaited.has(name)) return;
      this.#awaited.add(name);
      const { isStrict, name: documents } = this.#layout;
      const keeping = isStrict
        ? '. If a future version leaves its terms unchanged, list it in unchangedIndexes before you deploy that'
        : '';
      emitWarning(
        'HTKV_INDEX_WAIT',
        `${calls} are waiting for the build of the index ${JSON.stringify(name)} of ${documents}; ${HELD_UP[calls]}${keeping}`,
      );
    });
    return build.finally(cancel);
  }

  /** Whether it is incomplete, and this program has found no document that stops its build. */
  isDue({ id, isComplete }: Index): boolean {
    return !isComplete && !this.#layout.gaps.has(id) && this.#layout.root.supports.writes;
  }

  /** Warns if the index still omits a document. A failure is a process warning too. */
  async retrySkipped(index: Index): Promise<void> {
    try {
      await retrySkipped(this.#layout, index);
      const omission = index.isComplete ? await omissionIn(this.#layout, index) : undefined;
      if (omission === undefined || this.#reported.has(index.id)) return;
      this.#reported.add(index.id);
      emitWarning(errorCode(omission), omission.message);
    } catch (error) {
      if (!isEnded(error))
        warn(
          `the index ${JSON.stringify(index.name)} may still omit documents that failed to migrate`,
          error,
        );
    }
  }

  get #isMemoryShort(): boolean {
    this.#local = this.#layout.backend.local() ?? this.#local;
    return this.#local?.isMemoryShort === true;
  }

  #report({ id, name }: Index, error: unknown): void {
    if (!this.#reported.has(id) && !isEnded(error))
      warn(`queries of the index ${JSON.stringify(name)} fail until ready() succeeds`, error);
    this.#reported.add(id);
  }

  /** Never rejects. */
  async #run(name: string, build: RunningBuild): Promise<void> {
    const layout = this.#layout;
    const index = layout.latest.indexes.find((each) => each.name === name);
    try {
      await this.#build(name, build);
      // This also finds the duplicates that another process has skipped.
      if (layout.isStrict && index?.isComplete === false)
        await this.retrySkipped(layout.index(layout.read(await layout.root.get(layout.catalogKey)), name));
      build.resolve();
    } catch (error) {
      if (build.hasPaused && index !== undefined) this.#report(index, error);
      build.reject(error);
    }
    this.#running.delete(name);
    layout.pauses.delete(name);
    if (build.hasPaused) await this.#clearObsolete().catch(() => undefined);
  }

  async #build(name: string, build: RunningBuild): Promise<void> {
    const { isStrict, latest, gaps } = this.#layout;
    const index = latest.indexes.find((each) => each.name === name);
    // Entries of lost documents would be counted.
    if (isStrict && index?.isRepair === true && this.isDue(index))
      await deleteStaleEntries(this.#layout, name);
    const found = new IndexGaps();
    const slices = Slices.ofLongWork();
    const reader = new StepReader(this.#layout);
    let hasInherited = false;
    for (let failure: FailedBuild | undefined; ;) {
      const earlier = failure;
      const mayComplete = hasInherited;
      const state = await this.#withRoom(name, build, async (isShort) => {
        const result = await runStep(
          this.#layout,
          (transaction) => this.#step(name, earlier, mayComplete, isShort, reader, transaction),
          STEP,
        );
        if (result === 'scanned') await inheritTerms(this.#layout, name);
        return result;
      });
      if (state === 'scanned') {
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
      await slices.afterStep();
    }
  }

  /** Repeats `step` until it finds room for its keys. Only a local store tells beforehand that memory is short. */
  async #withRoom(
    name: string,
    build: RunningBuild,
    step: (isShort: boolean) => Promise<StepResult>,
  ): Promise<Exclude<StepResult, 'short'>> {
    const layout = this.#layout;
    for (let isFirst = true; ; isFirst = false) {
      let refusal: Error | undefined;
      try {
        const result = await step(this.#isMemoryShort);
        if (result !== 'short') {
          layout.pauses.delete(name);
          return result;
        }
      } catch (error) {
        if (errorCode(error) !== 'STORAGE_FULL') throw error;
        refusal = error as Error;
      }
      if (isFirst) {
        // The entries of previous versions, which otherwise stay until all builds have ended, may be all that is in the way.
        this.#clearing ??= this.#clearObsolete().finally(() => (this.#clearing = undefined));
        await this.#clearing.catch(() => undefined);
        continue;
      }
      layout.pauses.set(name, refusal);
      const error = layout.buildPaused(name);
      if (!build.hasPaused) emitWarning(error.code, error.message);
      await build.pause(error);
    }
  }

  /** Indexes the next documents. Even if memory is short, it finds out whether the index was completed or dropped elsewhere. */
  async #step(
    name: string,
    earlier: FailedBuild | undefined,
    hasInherited: boolean,
    isShort: boolean,
    reader: StepReader,
    transaction: StoreTransaction,
  ): Promise<StepResult> {
    const layout = this.#layout;
    const known = layout.read(await transaction.get(layout.catalogKey));
    const index = layout.index(known, name);
    if (index.isComplete) return 'complete';
    if (isShort) return 'short';
    const catalog = withoutOtherSources(known.catalog, [index]) ?? known.catalog;
    if (catalog !== known.catalog) transaction.put(layout.catalogKey, catalogText(catalog));
    const { id } = index;
    const failure = earlier?.id === id ? earlier : undefined;
    const progressKey = layout.progressKey(id);
    const after = failure?.after ?? (await transaction.get(progressKey));
    const { last, faults } = await inspectDocuments(layout, transaction, index, after, 'build', reader);
    const error = failure?.error ?? faults.find((fault) => fault.error !== undefined)?.error;
    if (error !== undefined) return { id, error, after: index.unique ? last : undefined, faults };
    if (last !== undefined) {
      transaction.put(progressKey, last);
      return undefined;
    }
    if (index.replaces !== undefined && !hasInherited) return 'scanned';
    transaction.put(layout.catalogKey, catalogText(withComplete(catalog, id)));
    transaction.delete(progressKey);
    return 'complete';
  }
}

/** The caller that has dropped the index or closed the store needs no warning. */
function isEnded(error: unknown): boolean {
  const code = errorCode(error) ?? '';
  return code === 'DOCUMENTS_INDEX_UNKNOWN' || code.endsWith('_CLOSED');
}

export function warn(consequence: string, cause: unknown): undefined {
  const reason = cause instanceof Error ? cause.message : String(cause);
  emitWarning(errorCode(cause), `${consequence}: ${reason}`);
}
