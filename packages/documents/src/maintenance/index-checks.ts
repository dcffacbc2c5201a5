/**
 * Decides when an index is checked: if its function has a new source text, or if a new version of the collection has kept it. From
 * the first difference on, the first kind refuses queries, and the second is built again.
 */
import { errorCode } from '@htkv/state';
import { backOff, outsideCallbacks, realTime } from '@htkv/store/internal';

import type { Difference, Index, IndexLayout } from '../catalog/layout.ts';
import { standingOf } from '../catalog/sources.ts';
import { CheckPass } from './check-pass.ts';
import { evidenceOf } from './differences.ts';
import { warn } from './index-builds.ts';

const RETRY_MS = 250;
const RETRY_MS_MAX = 30_000;
/** While another source text keeps writing, a check rests for this multiple of its duration, and twice as long each time. */
const REST_FACTOR = 5;
const REST_MS_MIN = 1000;
const REST_MS_MAX = 86_400_000;

export class IndexChecks {
  readonly #layout: IndexLayout;
  readonly #rebuild: (kept: Index) => Promise<void>;
  readonly #running = new Map<string, Promise<void>>();
  /** The indexes whose check goes on without a caller. */
  readonly #watched = new Set<string>();
  /** By name: how many checks have passed, and when the next may begin by itself. */
  readonly #rests = new Map<string, { readonly passes: number; readonly until: number }>();
  /** The ids of the indexes that have passed, where nothing can be stored. */
  readonly #passed = new Set<number>();

  /** `rebuild` replaces an index, and starts the build. */
  constructor(layout: IndexLayout, rebuild: (kept: Index) => Promise<void>) {
    this.#layout = layout;
    this.#rebuild = rebuild;
  }

  /** From now on, a check begins whenever a catalog shows that one is due. */
  start(): void {
    const layout = this.#layout;
    layout.onChange = () => {
      for (const index of layout.latest.indexes)
        if (this.#isDue(index)) void outsideCallbacks(() => this.#watch(index.name));
    };
    layout.onChange();
  }

  /** Resolves when a check that is due, by the catalog that was read last, has passed. Rejects with `DOCUMENTS_INDEX_CHANGED`. */
  complete(name: string): Promise<void> {
    // A check that is running may report a document that has been repaired since.
    return this.#running.get(name)?.catch(() => this.#run(name)) ?? this.#run(name);
  }

  refuse(index: Index, difference: Difference): void {
    const layout = this.#layout;
    if (index.difference === undefined) warn('queries are refused', layout.changed(index, difference));
    layout.setDifference(index.id, difference);
  }

  #isDue(index: Index): boolean {
    if (!index.isComplete || index.source === undefined) return false;
    return index.difference !== undefined || (!this.#passed.has(index.id) && standingOf(index) !== 'passed');
  }

  #dueIndex(name: string): Index | undefined {
    return this.#layout.latest.indexes.find((each) => each.name === name && this.#isDue(each));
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

  /** No query waits for a check, so it tries again by itself, unless it has found a difference. Never rejects. */
  async #watch(name: string): Promise<void> {
    if (this.#watched.has(name)) return;
    this.#watched.add(name);
    for (let failures = 0, index; (index = this.#dueIndex(name)) !== undefined;) {
      try {
        const restMs = index.difference ? 0 : (this.#rests.get(name)?.until ?? 0) - realTime.now();
        await (restMs > 0 ? rest(restMs) : this.#run(name));
      } catch (error) {
        const code = errorCode(error) ?? '';
        if (code.endsWith('_CLOSED') || code === 'DOCUMENTS_INDEX_CHANGED') break;
        if (failures === 0) warn(`the check of the index ${JSON.stringify(name)} is not complete`, error);
        if (code.startsWith('DOCUMENTS_')) break;
        await rest(backOff(RETRY_MS, RETRY_MS_MAX, failures));
        failures += 1;
      }
    }
    this.#watched.delete(name);
  }

  async #check(index: Index): Promise<void> {
    const layout = this.#layout;
    const { id, name, difference: known } = index;
    // A write that has read the catalog may be the caller.
    await realTime.nextTurn();
    const [pass, beganAt] = [new CheckPass(layout, index), realTime.now()];
    const difference = known && (await evidenceOf(layout, known)) ? known : await pass.firstDifference();
    if (difference === undefined) {
      if (!pass.isStored) this.#passed.add(id);
      if (known !== undefined) layout.setDifference(id, undefined);
      const passes = (this.#rests.get(name)?.passes ?? 0) + 1;
      const restMs = Math.max(REST_MS_MIN, REST_FACTOR * (realTime.now() - beganAt)) * 2 ** (passes - 1);
      this.#rests.set(name, { passes, until: realTime.now() + Math.min(restMs, REST_MS_MAX) });
      return;
    }
    if (index.isKept && layout.root.supports.writes && (await this.#tryRebuild(index))) return;
    if (difference !== known) this.refuse(index, difference);
    throw layout.changed(index, difference);
  }

  /** False if the store refuses the change. */
  async #tryRebuild(index: Index): Promise<boolean> {
    try {
      await this.#rebuild(index);
      return true;
    } catch {
      return false;
    }
  }
}

/** It does not keep the process alive. */
function rest(delayMs: number): Promise<void> {
  return new Promise((resolve) => void realTime.whenever(delayMs, resolve));
}
