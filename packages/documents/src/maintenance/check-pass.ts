/** One pass of a check over the documents and then the entries of an index that is in use. Processes share their progress. */
import { compareBytes, errorCode } from '@htkv/state';
import { joinBytes } from '@htkv/state/internal';
import type { StoreTransaction } from '@htkv/store';
import { Slices } from '@htkv/store/internal';

import { ConfirmedEntries } from '../base/confirmed-entries.ts';
import { isMigrationFailure } from '../base/failed-migrations.ts';
import { catalogText, withComplete, type IndexCatalog } from '../catalog/catalog.ts';
import type { Difference, Index, IndexLayout } from '../catalog/layout.ts';
import { standingOf, withStanding } from '../catalog/sources.ts';
import { evidenceOf } from './differences.ts';
import { STEP } from './index-builds.ts';
import { AMONG_ENTRIES } from './index-tasks.ts';
import { inspectDocuments, inspectEntries, runStep, type RawIndexFault } from './inspection.ts';
import { StepReader } from './step-reads.ts';

type Position = Uint8Array | undefined;

interface CheckStep {
  readonly faults: readonly RawIndexFault[];
  /** Undefined after the last step. */
  readonly position: Position;
}

/** After these, the pass is tried again. After any other failure, the program may have no right to write, or the store no room. */
const OUTAGES = /_(?:CLOSED|UNREACHABLE|UNAVAILABLE|LOCKED|BUSY)$/;

export class CheckPass {
  /** False once the store has refused a write. */
  isStored: boolean;
  readonly #layout: IndexLayout;
  readonly #index: Index;
  readonly #progressKey: Uint8Array;
  readonly #reader: StepReader;
  readonly #confirmed = new ConfirmedEntries();
  #isOvertaken = false;

  constructor(layout: IndexLayout, index: Index) {
    this.isStored = layout.root.supports.writes;
    this.#layout = layout;
    this.#index = index;
    this.#progressKey = layout.progressKey(index.id, index.isKept ? undefined : index.source);
    this.#reader = new StepReader(layout);
  }

  /** Undefined also if the index was checked, dropped or replaced elsewhere. */
  async firstDifference(): Promise<Difference | undefined> {
    const layout = this.#layout;
    const { id, prefix } = this.#index;
    const slices = Slices.ofLongWork();
    let position = await this.#tryToStore((transaction) => this.#begin(transaction), undefined);
    do {
      await slices.afterStep();
      const after = position;
      const step = await runStep(layout, (transaction) => this.#step(after, transaction));
      if (step === undefined) return undefined;
      for (const { key, entryKey = prefix } of step.faults) {
        const suspect = key && { id, entryKey, key };
        if (suspect !== undefined && (await evidenceOf(layout, suspect))) return suspect;
      }
      position = await this.#tryToStore((transaction) => this.#save(step, transaction), step.position);
    } while (position !== undefined);
    layout.read(await layout.root.get(layout.catalogKey));
    return undefined;
  }

  async #tryToStore(
    write: (transaction: StoreTransaction) => Promise<Position>,
    otherwise: Position,
  ): Promise<Position> {
    try {
      return this.isStored ? await runStep(this.#layout, write, STEP) : otherwise;
    } catch (error) {
      if (OUTAGES.test(errorCode(error) ?? '')) throw error;
      this.isStored = false;
      return otherwise;
    }
  }

  /** The index as the transaction has it, unless it needs this pass no more. */
  async #read(transaction: StoreTransaction): Promise<{ catalog: IndexCatalog; index: Index | undefined }> {
    const { id, isKept } = this.#index;
    const { catalog, indexes } = this.#layout.read(await transaction.get(this.#layout.catalogKey));
    const index = indexes.find((each) => each.id === id && each.isComplete && each.isKept === isKept);
    return {
      catalog,
      index: index?.difference === undefined && index && standingOf(index) === 'passed' ? undefined : index,
    };
  }

  /** Returns where to begin. A stored position counts only if no other source text has written since. */
  async #begin(transaction: StoreTransaction): Promise<Position> {
    const { catalog, index } = await this.#read(transaction);
    if (index === undefined) return undefined;
    if (standingOf(index) === 'pending') return transaction.get(this.#progressKey);
    transaction.put(this.#layout.catalogKey, catalogText(withStanding(catalog, index, 'pending')));
    transaction.delete(this.#progressKey);
    return undefined;
  }

  async #step(after: Position, transaction: StoreTransaction): Promise<CheckStep | undefined> {
    const [layout, reader] = [this.#layout, this.#reader];
    const { index } = await this.#read(transaction);
    if (index === undefined) return undefined;
    if (after?.[0] !== AMONG_ENTRIES) {
      const { last, faults } = await inspectDocuments(layout, transaction, index, after, 'verify', reader);
      return {
        faults,
        position: last === undefined || last[0] === AMONG_ENTRIES ? Uint8Array.of(AMONG_ENTRIES) : last,
      };
    }
    const entryKey = joinBytes(index.prefix, after.subarray(1));
    const { last, faults } = await inspectEntries(
      layout,
      transaction,
      index,
      entryKey,
      'verify',
      reader,
      this.#confirmed,
    );
    return { faults, position: last && joinBytes(after.subarray(0, 1), last.subarray(index.prefix.length)) };
  }

  /** Returns where to continue, which is further on if another process is ahead. */
  async #save({ faults, position }: CheckStep, transaction: StoreTransaction): Promise<Position> {
    const layout = this.#layout;
    const [{ catalog, index }, stored] = await Promise.all([
      this.#read(transaction),
      transaction.get(this.#progressKey),
    ]);
    if (index === undefined) return position;
    // A corrected `migrate` may give such a document other terms than those that were kept.
    for (const { key, error } of index.isKept ? faults : [])
      if (isMigrationFailure(error?.cause))
        transaction.put(joinBytes(layout.skippedPrefix(index.id), key!), '');
    // After a write by another source text, the pass proves nothing for the next program, even if a later one has begun.
    this.#isOvertaken ||= standingOf(index) !== 'pending';
    if (position === undefined) {
      const checked = this.#isOvertaken ? catalog : withStanding(catalog, index, 'passed');
      if (index.isKept || !this.#isOvertaken)
        transaction.put(layout.catalogKey, catalogText(withComplete(checked, index.id)));
      if (index.isKept) transaction.delete(this.#progressKey);
      for await (const key of layout.root.keys({ prefix: layout.progressKey(index.id, '') }))
        transaction.delete(key);
    } else if (!this.#isOvertaken) {
      if (stored !== undefined && compareBytes(stored, position) > 0) return stored;
      transaction.put(this.#progressKey, position);
    }
    return position;
  }
}
