/**
 * A store whose next write leaves a mark in the same commit, and is refused if the mark is there: so a request that is sent again
 * writes once. The result of the write then takes the place of the mark. An engine applies both at once, so
 * one sync makes them durable together, unless a segment ends between them. Other stores sync twice.
 */
import { Buffer } from 'node:buffer';

import type {
  BytesLike,
  DurabilityOption,
  Commit,
  CommitOptions,
  Entry,
  KvStore,
  RangeOptions,
  SingleInput,
  StoreRange,
  StoreSupport,
  StoreWatch,
} from '@htkv/engine';
import { BaseStore } from '@htkv/engine/store';

import type { LoneWrites } from '../data/lone-writes.ts';
import { ANSWERS } from '../data/own-records.ts';
import { answeredElsewhere } from '../http-failure.ts';
import type { ServedStore } from '../served-store.ts';
import type { KeptWrite } from './kept-write.ts';

export interface Mark {
  /** Among the answers that the server keeps. */
  readonly key: string;
  readonly kept: KeptWrite;
  /** In milliseconds since the epoch. */
  readonly expiresAt: number;
}

export class MarkedStore extends BaseStore {
  readonly #store: ServedStore;
  readonly #writes: LoneWrites;
  readonly #mark: Mark;
  #isCounter = false;

  constructor(store: ServedStore, writes: LoneWrites, mark: Mark) {
    super();
    this.#store = store;
    this.#writes = writes;
    this.#mark = mark;
  }

  get supports(): StoreSupport {
    return this.#store.supports;
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    return this.#store.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[Uint8Array, Entry]> {
    return this.#store.fullEntries(range);
  }

  override increment(key: BytesLike, by?: number, options?: DurabilityOption): Promise<number> {
    this.#isCounter = true;
    return super.increment(key, by, options);
  }

  async commit(commands: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const store = this.#store;
    const { key, kept } = this.#mark;
    const { durability } = options;
    const marked = [...commands, this.#record(kept)];
    const guarded: CommitOptions = {
      ...options,
      // A write that is refused leaves no mark.
      atomic: commands.length === 1 ? 'allOrNothing' : options.atomic,
      conditions: [...(options.conditions ?? []), { key, system: ANSWERS }],
    };
    const sum = this.#isCounter ? sumOf(commands) : undefined;
    let isRecorded = false;
    const recordOf = (whole: Commit): SingleInput[] => {
      isRecorded = true;
      return whole.applied ? [this.#record({ ...kept, commit: resultOf(whole, commands.length), sum })] : [];
    };
    const whole = await this.#writes.commit(marked, guarded, recordOf);
    if (!whole.applied && (await store.system(ANSWERS).has(key))) throw answeredElsewhere();
    if (whole.applied && !isRecorded) await store.commit(recordOf(whole), { durability });
    return resultOf(whole, commands.length);
  }

  override system(name: string): KvStore {
    return this.#store.system(name);
  }

  watch(): StoreWatch {
    return this.#store.watch();
  }

  /** The store stays open. */
  async close(): Promise<void> {}

  #record(kept: KeptWrite): SingleInput {
    const { key, expiresAt } = this.#mark;
    return { type: 'set', key, value: JSON.stringify(kept), expiresAt, system: ANSWERS };
  }
}

/** The result of the first `count` commands. */
function resultOf({ applied, outcomes, existed, versions, sequence }: Commit, count: number): Commit {
  const own = outcomes.slice(0, count);
  return {
    applied:
      applied && (count === 0 || own.some((outcome) => outcome === 'applied' || outcome === 'removed')),
    outcomes: own,
    existed: existed.slice(0, count),
    versions: versions.slice(0, count),
    sequence,
  };
}

/** The number that the commit of an increment sets. */
function sumOf([command]: readonly SingleInput[]): number | undefined {
  return command?.type === 'set' ? Number(Buffer.from(command.value).toString()) : undefined;
}
