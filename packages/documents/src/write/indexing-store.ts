/** The documents as a store of bytes, whose commits also write their index entries. */
import type { ApplyOutcome, SingleCommand } from '@htkv/state';
import { copyBytes } from '@htkv/state/internal';
import {
  BaseStore,
  type Awaitable,
  type BytesLike,
  type Commit,
  type CommitOptions,
  type DurabilityOption,
  type Entry,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
} from '@htkv/store';
import {
  backendOf,
  clearStore,
  commitCommand,
  finishBeforeClose,
  pooledCopy,
  sliceOf,
  Slices,
} from '@htkv/store/internal';

import type { IndexLayout } from '../catalog/layout.ts';
import { DocumentWrite, type DocumentWrites } from './document-writes.ts';

export class IndexingStore extends BaseStore {
  readonly #layout: IndexLayout;
  readonly #writes: DocumentWrites;

  constructor(layout: IndexLayout, writes: DocumentWrites) {
    super();
    this.#layout = layout;
    this.#writes = writes;
  }

  get supports(): StoreSupport {
    return this.#layout.view.supports;
  }

  getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#layout.view.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[key: Uint8Array, entry: Entry]> {
    return this.#layout.documents.fullEntries(range);
  }

  override keys(range?: RangeOptions): StoreRange<Uint8Array> {
    return this.#layout.documents.keys(range);
  }

  override versions(range?: RangeOptions): StoreRange<[key: Uint8Array, version: number]> {
    return this.#layout.documents.versions(range);
  }

  watch(): StoreWatch {
    return this.#layout.view.watch();
  }

  async close(): Promise<void> {}

  commit(given: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    return this.commitWrites(given, options, false);
  }

  /** For `isStep`, see {@link DocumentWrites.commit}. */
  protected commitWrites(
    given: readonly SingleInput[],
    options: CommitOptions,
    isStep: boolean,
  ): Promise<Commit> {
    const commit = async (): Promise<Commit> => {
      const own = commitCommand(given, options).commands.map(withOwnCopy);
      const writes = this.#layout.keys
        .commands(own)
        .map((command, at) => new DocumentWrite(own[at]!.key, command, command));
      const result = await this.#writes.commit(writes, options, isStep ? 'step' : undefined);
      return isStep ? result : sliceOf(result, 0, writes.length);
    };
    return finishBeforeClose(this.#layout.root, commit());
  }

  /** Only a request makes a larger commit worthwhile. */
  override clear(range?: RangeOptions, options: DurabilityOption = {}): Promise<number> {
    const { backend, hasCatalog } = this.#layout;
    const store = hasCatalog ? new ClearedStore(this.#layout, this.#writes) : this;
    return clearStore(store, range, options, backend, hasCatalog && backend.local() !== undefined);
  }

  protected override now(): number {
    return this.#writes.now();
  }
}

/** The documents for one `clear`. A batch of deletes takes several commits if its documents are too large to be read at once. */
class ClearedStore extends IndexingStore {
  readonly #root: IndexLayout['root'];
  /** The outcomes of the steps of an unfinished batch, which `clear` submits again after a refusal. */
  readonly #done = new Map<SingleInput['key'], ApplyOutcome>();

  constructor(layout: IndexLayout, writes: DocumentWrites) {
    super(layout, writes);
    this.#root = layout.root;
  }

  /** Only the `outcomes` of the result are those of all deletes. */
  override async commit(deletes: readonly SingleInput[], options: CommitOptions = {}): Promise<Commit> {
    const done = this.#done;
    const slices = new Slices();
    for (;;) {
      // The last is always submitted, so that there is a result.
      const left = deletes.filter(({ key }, at) => !done.has(key) || at === deletes.length - 1);
      const commit = await this.commitWrites(left, options, true);
      if (commit.outcomes.length === deletes.length && done.size === 0) return commit;
      for (const [at, outcome] of commit.outcomes.entries())
        if (!done.has(left[at]!.key)) done.set(left[at]!.key, outcome);
      if (commit.outcomes.length === left.length) {
        const outcomes = deletes.map(({ key }) => done.get(key)!);
        for (const { key } of deletes) done.delete(key);
        return { ...commit, outcomes };
      }
      await slices.afterStep();
      await backendOf(this.#root).local()?.waitForRoom();
    }
  }
}

/** A command is used again after the call has returned, if the commit has to be repeated. */
function withOwnCopy(command: SingleCommand): SingleCommand {
  const key = copyBytes(command.key);
  return command.type === 'set' ? { ...command, key, value: pooledCopy(command.value) } : { ...command, key };
}
