/** The documents as a store of bytes, whose commits also write their index entries. */
import { copyBytes, type SingleCommand } from '@htkv/state';
import {
  BaseStore,
  commitCommand,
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
import { clearStore, finishBeforeClose, pooledCopy, sliceOf } from '@htkv/store/internal';

import { DocumentWrite, type DocumentWrites } from './document-writes.ts';
import type { IndexLayout } from './layout.ts';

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
    const commit = async (): Promise<Commit> => {
      const own = commitCommand(given, options).commands.map(withOwnCopy);
      const writes = this.#layout.keys
        .commands(own)
        .map((command, at) => new DocumentWrite(own[at]!.key, command, command));
      return sliceOf(await this.#writes.commit(writes, options), 0, writes.length);
    };
    return finishBeforeClose(this.#layout.root, commit());
  }

  /** Only a request makes a larger commit worthwhile. */
  override clear(range?: RangeOptions, options: DurabilityOption = {}): Promise<number> {
    const { root, hasCatalog } = this.#layout;
    return clearStore(this, range, options, root, hasCatalog && root.freeLocalStore !== undefined);
  }

  protected override now(): number {
    return this.#writes.now();
  }
}

/** A command is used again after the call has returned, if the commit has to be repeated. */
function withOwnCopy(command: SingleCommand): SingleCommand {
  const key = copyBytes(command.key);
  return command.type === 'set' ? { ...command, key, value: pooledCopy(command.value) } : { ...command, key };
}
