/**
 * Checks the indexes that a new version of a collection has kept, while they are in use. It adds the entries that the migrated
 * documents lack, and then deletes those that match no document. Writers add only right entries, so each key is passed once.
 */
import { CodedError, errorCode, joinBytes, keyText } from '@htkv/state';
import type { StoreTransaction } from '@htkv/store';
import { Slices } from '@htkv/store/internal';

import { catalogText, withComplete } from './catalog.ts';
import { ConfirmedEntries } from './confirmed-entries.ts';
import { STEP, warn, type IndexBuilds } from './index-builds.ts';
import { AMONG_ENTRIES } from './index-tasks.ts';
import { inspectDocuments, inspectEntries, runStep, type RawIndexFault } from './inspection.ts';
import type { Index, IndexLayout } from './layout.ts';

interface CheckStep {
  readonly faults: readonly RawIndexFault[];
  /** Undefined after the last step. */
  readonly position: Uint8Array | undefined;
  /** Set from a document on that cannot be read. The stored progress stays before it, and the check continues in this process only. */
  readonly error: Error | undefined;
}

/** Each check warns of so many documents. */
const WARNINGS_MAX = 10;

export class IndexChecks {
  readonly #layout: IndexLayout;
  readonly #builds: IndexBuilds;
  readonly #running = new Map<string, Promise<void>>();
  /** The indexes whose check has begun without a caller. */
  readonly #started = new Set<string>();

  constructor(layout: IndexLayout, builds: IndexBuilds) {
    this.#layout = layout;
    this.#builds = builds;
  }

  /** Starts the check if one is due. A failure is a process warning. */
  start({ name, isKept }: Index): void {
    if (isKept !== true || this.#started.has(name)) return;
    this.#started.add(name);
    this.complete(name).catch((error: unknown) => {
      if (errorCode(error)?.endsWith('_CLOSED') !== true)
        warn(`the unchanged index ${JSON.stringify(name)} is not checked until ready() succeeds`, error);
    });
  }

  /** Resolves when no check of the index is due, in the catalog that was read last. After a failure, the next call continues it. */
  complete(name: string): Promise<void> {
    const { latest, root } = this.#layout;
    let running = this.#running.get(name);
    if (running !== undefined) return running;
    const index = latest.indexes.find((each) => each.name === name);
    if (index?.isKept !== true || !root.supports.writes) return Promise.resolve();
    running = this.#check(index).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  async #check(index: Index): Promise<void> {
    const layout = this.#layout;
    const slices = Slices.ofLongWork();
    const confirmed = new ConfirmedEntries();
    const reported = new Set<string>();
    let step: CheckStep | undefined;
    do {
      await slices.afterStep();
      const failed = step?.error === undefined ? undefined : step;
      step = await runStep(layout, (transaction) => this.#step(index, failed, confirmed, transaction), STEP);
      for (const { key, error } of step?.faults ?? []) {
        if (key === undefined || error !== undefined || reported.size === WARNINGS_MAX) continue;
        if (!reported.has(keyText(key))) this.#warnOfChange(index, key);
        reported.add(keyText(key));
      }
    } while (step?.position !== undefined);
    // This finds the duplicates that have been skipped, also by another process.
    if (layout.latest.indexes.some(({ id }) => id === index.id)) await this.#builds.retrySkipped(index);
    if (step?.error !== undefined) throw step.error;
  }

  /** Undefined if the index has been checked, dropped or replaced elsewhere, or has to be built after all. */
  async #step(
    { id }: Index,
    failed: CheckStep | undefined,
    confirmed: ConfirmedEntries,
    transaction: StoreTransaction,
  ): Promise<CheckStep | undefined> {
    const layout = this.#layout;
    const { catalog, indexes } = layout.read(await transaction.get(layout.catalogKey));
    const index = indexes.find((each) => each.id === id);
    if (index?.isKept !== true) return undefined;
    const progressKey = layout.progressKey(id);
    const after = failed?.position ?? (await transaction.get(progressKey));
    let position: Uint8Array | undefined;
    let faults: readonly RawIndexFault[];
    if (after?.[0] === AMONG_ENTRIES) {
      const entryKey = joinBytes(index.prefix, after.subarray(1));
      const step = await inspectEntries(layout, transaction, index, entryKey, 'check', confirmed);
      position = step.last && joinBytes(after.subarray(0, 1), step.last.subarray(index.prefix.length));
      faults = step.faults;
    } else {
      const step = await inspectDocuments(layout, transaction, index, after, 'check');
      position =
        step.last === undefined || step.last[0] === AMONG_ENTRIES ? Uint8Array.of(AMONG_ENTRIES) : step.last;
      faults = step.faults;
    }
    const error = failed?.error ?? faults.find((fault) => fault.error !== undefined)?.error;
    if (error === undefined && position !== undefined) transaction.put(progressKey, position);
    else if (error === undefined) {
      transaction.put(layout.catalogKey, catalogText(withComplete(catalog, id)));
      transaction.delete(progressKey);
    }
    return { faults, position, error };
  }

  #warnOfChange(index: Index, key: Uint8Array): void {
    const layout = this.#layout;
    const message =
      `the index ${JSON.stringify(index.name)} of ${layout.name} is listed in unchangedIndexes, but a document's terms ` +
      "have changed; its entries are corrected now, and keyOf(warning) returns the document's key";
    const warning = new CodedError('HTKV_INDEX_CHANGED', message);
    warning.name = 'Warning';
    process.emitWarning(layout.about(warning, index, key));
  }
}
