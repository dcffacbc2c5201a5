/** Writes once: the result is stored as a receipt, in the same atomic unit as the write, which is refused if the receipt is there. */
import type { Commit, CommitOptions, KvStore, SingleInput } from '@htkv/engine';
import type { BucketedReceipt } from '@htkv/store/internal';

import { inProgressElsewhere } from '../base/http-failure.ts';
import { addToCounter } from '../data/counter-write.ts';
import { RESPONSES } from '../data/system-keys.ts';
import { isFreeing, type CounterChange, type RangeDeletion, type RequestWriter } from '../data/writer.ts';
import type { KeptWrite, RequestMark } from './kept-write.ts';
import { deleteAllButLast, removedBy } from './range-deletion.ts';

/** The length that a range deletion's receipt is padded to. It does not grow with the commit. */
const RANGE_RECEIPT_CHARACTERS = 200;

export interface ReceiptTarget {
  readonly store: KvStore;
  readonly writer: RequestWriter;
  readonly hasReceipt: (key: string) => Promise<boolean>;
}

export class ReceiptWriter implements RequestWriter {
  readonly #target: ReceiptTarget;
  readonly #mark: RequestMark;

  constructor(target: ReceiptTarget, mark: RequestMark) {
    this.#target = target;
    this.#mark = mark;
  }

  commit(commands: readonly SingleInput[], options: CommitOptions, sum?: number): Promise<Commit> {
    // Conditions alone change nothing, and a caller who may only read must not take space.
    if (commands.length === 0) return this.#target.writer.commit(commands, options);
    return this.#commit(commands, options, (commit) => this.#textOf({ commit, sum }));
  }

  increment(change: CounterChange): Promise<number> {
    return addToCounter(
      this.#target.store,
      (commands, options, sum) => this.commit(commands, options, sum),
      change,
    );
  }

  /** The receipt is part of the last commit. After a crash before that, the same request deletes the rest. */
  async clear(deletion: RangeDeletion): Promise<number> {
    const { store, writer } = this.#target;
    const { removed, deletes } = await deleteAllButLast(store, writer, deletion);
    const sumAfter = (last: Commit): number => removed + removedBy(last);
    const describe = (last: Commit): string => {
      const commit = { ...last, outcomes: [], existed: [], versions: [] };
      return this.#textOf({ commit, sum: sumAfter(last) }).padEnd(RANGE_RECEIPT_CHARACTERS);
    };
    return sumAfter(await this.#commit(deletes, { durability: deletion.durability }, describe));
  }

  async #commit(
    commands: readonly SingleInput[],
    options: CommitOptions,
    describe: (commit: Commit) => string,
  ): Promise<Commit> {
    const { writer, hasReceipt } = this.#target;
    const { key, expiresAt } = this.#mark;
    const receipt: BucketedReceipt = { system: RESPONSES, key, id: key, expiresAt, describe };
    const commit = await writer.commit(commands, {
      ...options,
      freesRoom: isFreeing(commands, options),
      receipt,
    });
    if (!commit.applied && (await hasReceipt(key))) throw inProgressElsewhere();
    return commit;
  }

  #textOf(result: Partial<KeptWrite>): string {
    return JSON.stringify({ request: this.#mark.kept.request, ...result });
  }
}
