/**
 * Checks the indexes that a new version of a collection has kept, while they are in use. It adds the entries that the migrated
 * documents lack, and then deletes those that match no document. Writers add only right entries, so each key is passed once.
 */
import { CodedError, errorCode } from '@htkv/state';
import { joinBytes, keyText } from '@htkv/state/internal';
import type { StoreTransaction } from '@htkv/store';
import { backOff, realTime, Slices, warnOnce } from '@htkv/store/internal';

import { ConfirmedEntries } from '../base/confirmed-entries.ts';
import { catalogText, withComplete } from '../catalog/catalog.ts';
import type { Index, IndexLayout } from '../catalog/layout.ts';
import { STEP, warn, type IndexBuilds } from './index-builds.ts';
import { AMONG_ENTRIES } from './index-tasks.ts';
import { inspectDocuments, inspectEntries, runStep, type RawIndexFault } from './inspection.ts';
import { StepReader } from './step-reads.ts';

interface CheckStep {
  readonly faults: readonly RawIndexFault[];
  /** Undefined after the last step. */
  readonly position: Uint8Array | undefined;
  /** Set from a document on that cannot be read. The stored progress stays before it, and the check continues in this process only. */
  readonly error: Error | undefined;
}

/** Each check warns of so many documents. */
const WARNINGS_MAX = 10;
const RETRY_MS = 250;
const RETRY_MS_MAX = 30_000;

export class IndexChecks {
  readonly #layout: IndexLayout;
  readonly #builds: IndexBuilds;
  readonly #running = new Map<string, Promise<void>>();
  /** The indexes whose check goes on without a caller. */
  readonly #watched = new Set<string>();

  /** A check begins whenever a catalog shows that one is due, because the process that has kept the index may be gone. */
  constructor(layout: IndexLayout, builds: IndexBuilds) {
    this.#layout = layout;
    this.#builds = builds;
    layout.onKept = (name) => void this.#watch(name);
  }

  /** Resolves when no check of the index is due, in the catalog that was read last. After a failure, the next call continues it. */
  async complete(name: string): Promise<void> {
    // A check that is running may report a document that has been repaired since.
    await this.#running.get(name)?.catch(() => undefined);
    const { latest, root, name: documents } = this.#layout;
    if (!root.supports.writes && latest.indexes.some((each) => each.name === name && each.isKept))
      warnOnce(
        'HTKV_INDEX_UNCHECKED',
        `the unchanged index ${JSON.stringify(name)} of ${documents} has not been checked yet, and may miss documents; ` +
          'call ready() in a program that can write',
      );
    return this.#run(name);
  }

  #run(name: string): Promise<void> {
    let running = this.#running.get(name);
    if (running !== undefined) return running;
    const index = this.#dueIndex(name);
    if (index === undefined) return Promise.resolve();
    running = this.#check(index).finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return running;
  }

  #dueIndex(name: string): Index | undefined {
    const { latest, root } = this.#layout;
    return latest.indexes.find((each) => each.name === name && each.isKept && root.supports.writes);
  }

  /** No query waits for a check, so it tries again by itself, unless a document is the reason. Never rejects. */
  async #watch(name: string): Promise<void> {
    if (this.#watched.has(name)) return;
    this.#watched.add(name);
    for (let failures = 0; this.#dueIndex(name) !== undefined;) {
      try {
        await this.#run(name);
      } catch (error) {
        const code = errorCode(error) ?? '';
        if (code.endsWith('_CLOSED')) break;
        if (failures === 0)
          warn(`the check of the unchanged index ${JSON.stringify(name)} is not complete`, error);
        if (code.startsWith('DOCUMENTS_')) break;
        const delayMs = backOff(RETRY_MS, RETRY_MS_MAX, failures);
        await new Promise<void>((resolve) => void realTime.whenever(delayMs, resolve));
        failures += 1;
      }
    }
    this.#watched.delete(name);
  }

  async #check(index: Index): Promise<void> {
    const layout = this.#layout;
    const slices = Slices.ofLongWork();
    const confirmed = new ConfirmedEntries();
    const reader = new StepReader(layout);
    const reported = new Set<string>();
    let step: CheckStep | undefined;
    do {
      await slices.afterStep();
      const failed = step?.error === undefined ? undefined : step;
      step = await runStep(
        layout,
        (transaction) => this.#step(index, failed, reader, confirmed, transaction),
        STEP,
      );
      for (const { key, error } of step?.faults ?? []) {
        if (key === undefined || error !== undefined || reported.size === WARNINGS_MAX) continue;
        if (!reported.has(keyText(key))) this.#warnOfChange(index, key);
        reported.add(keyText(key));
      }
    } while (step?.position !== undefined);
    // This finds the duplicates that have been skipped, also by another process.
    const { indexes } = layout.read(await layout.root.get(layout.catalogKey));
    if (indexes.some(({ id }) => id === index.id)) await this.#builds.retrySkipped(index);
    if (step?.error !== undefined) throw step.error;
  }

  /** Undefined if the index has been checked, dropped or replaced elsewhere, or has to be built after all. */
  async #step(
    { id }: Index,
    failed: CheckStep | undefined,
    reader: StepReader,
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
      const step = await inspectEntries(layout, transaction, index, entryKey, 'check', reader, confirmed);
      position = step.last && joinBytes(after.subarray(0, 1), step.last.subarray(index.prefix.length));
      faults = step.faults;
    } else {
      const step = await inspectDocuments(layout, transaction, index, after, 'check', reader);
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
    process.emitWarning(layout.withKey(Object.assign(warning, { index: index.name }), key));
  }
}
