/** The system keys of an engine, as the namespaces over a tier see them. */
import type { Awaitable, BytesLike, Entry, KvStore } from '@htkv/engine';
import { keyBytes } from '@htkv/engine/store';

import { valueBytesOf } from '../format/pointer.ts';
import type { TierContext } from '../jobs/tier-context.ts';
import { holdersOf, type Holder } from '../local/holders.ts';
import { TieredView } from './tiered-view.ts';

/** An engine marks only reads of users' keys, so this view marks its own. */
export class NamespaceView extends TieredView {
  readonly #context: TierContext;
  readonly #holder: Holder;

  constructor(context: TierContext, systemKeys: KvStore) {
    super(context, systemKeys);
    this.#context = context;
    this.#holder = holdersOf(systemKeys).next().value!;
  }

  override get(key: BytesLike): Awaitable<Uint8Array | undefined> {
    return this.#marked(key, super.get(key));
  }

  override getEntry(key: BytesLike): Awaitable<Entry | undefined> {
    return this.#marked(key, super.getEntry(key));
  }

  override async getMany(keys: Iterable<BytesLike>): Promise<(Uint8Array | undefined)[]> {
    const all = [...keys];
    return (await super.getMany(all)).map((value, index) => this.#marked(all[index]!, value));
  }

  /** The version of a key and the length of its value, without a request or a mark. `@htkv/namespaces` looks for this method. */
  sizeOf(
    key: Uint8Array,
  ): { readonly version: number; readonly value: { readonly length: number } } | undefined {
    this.#context.requireOpen();
    const entry = this.#holder.space.getHeld(key);
    return entry?.outside === true
      ? { version: entry.version, value: { length: valueBytesOf(entry.value) } }
      : entry;
  }

  /** A promise is the read of an offloaded value, which is marked when it ends. */
  #marked<Result>(key: BytesLike, result: Result): Result {
    const { engine, space } = this.#holder;
    if (result !== undefined && !(result instanceof Promise))
      this.#context.reads.of(engine).mark(space, keyBytes(key));
    return result;
  }
}
