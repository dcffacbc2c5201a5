/** Makes prefixed views of stores. A view of an engine also has its synchronous writes and its snapshots. */
import type { ApplyOutcome, Entry } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';

import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import { definedBounds, checkDefinedBounds, endsInWord } from '../input/likely-mistakes.ts';
import type { EntryInput } from '../input/many-input.ts';
import type { RangeOptions } from '../input/range.ts';
import type {
  BatchOptions,
  DeleteOptions,
  DurabilityOption,
  ExpiryOptions,
  PutOptions,
  ValueChange,
} from '../input/write-options.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { KvEngine } from '../store/kv-engine.ts';
import { checkStore, type KvStore, type SyncStore } from '../store/kv-store.ts';
import { KeyPrefix } from './key-prefix.ts';
import { PrefixedSnapshot } from './prefixed-snapshot.ts';
import { isPrefixedView, PrefixedStore } from './prefixed-store.ts';
import { PrefixedSyncStore } from './prefixed-sync-store.ts';

/**
 * Returns a view of the keys in `store` that start with `prefix`. The view is itself a store: it adds and
 * strips the prefix, and cannot access other keys. Views can be nested. A view of an engine also supports
 * synchronous methods and snapshots. A string `prefix` must not end in a letter or digit. O(1).
 */
export function prefixed(store: EngineView, prefix: BytesLike): EngineView;
export function prefixed(store: SyncStore, prefix: BytesLike): SyncStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore;
export function prefixed(store: KvStore, prefix: BytesLike): KvStore {
  checkStore(store);
  if (endsInWord(prefix))
    throw new ArgumentTypeError(
      "a string prefix must not end in a letter or digit, because a view of 'u1' would contain the keys of 'u10'; " +
        "end it with a separator, as in 'u1/', or pass a Uint8Array to reach existing data",
    );
  if (isPrefixedView(store)) return store.part(prefix);
  const keys = new KeyPrefix(prefix);
  if (!isSync(store)) return new PrefixedStore(store, keys);
  return isEngine(store) ? new PrefixedEngine(store, keys) : new PrefixedSyncStore(store, keys);
}

function isEngine(store: SyncStore): store is EngineView {
  return 'consumeFirstSync' in store && 'snapshot' in store;
}

function isSync(store: KvStore): store is KvStore & SyncStore {
  return store.supports.synchronous;
}

type SyncWrite =
  `${'put' | 'delete' | 'putMany' | 'submit' | 'submitBatch' | 'increment' | 'update' | 'consume' | 'clear'}Sync`;

type KeyEntry = [key: Uint8Array, entry: Entry];

/** An engine, or a prefixed view of one. */
export interface EngineView extends SyncStore, Pick<KvEngine, SyncWrite | 'snapshot'> {
  /** Deletes the first entry of a range and returns it, atomically; see `SingleNodeEngine.consumeFirst`. */
  consumeFirst(range?: RangeOptions, options?: DurabilityOption): Promise<KeyEntry | undefined>;
  consumeFirstSync(range?: RangeOptions, options?: DurabilityOption): KeyEntry | undefined;
}

export class PrefixedEngine extends PrefixedSyncStore implements EngineView {
  readonly #engine: EngineView;
  readonly #keys: KeyPrefix;

  constructor(engine: EngineView, keys: KeyPrefix) {
    super(engine, keys);
    this.#engine = engine;
    this.#keys = keys;
  }

  override part(prefix: BytesLike): EngineView {
    return new PrefixedEngine(this.#engine, this.#keys.with(prefix));
  }

  snapshot(): KvSnapshot {
    return new PrefixedSnapshot(this.#engine.snapshot(), this.#keys);
  }

  putSync(key: BytesLike, value: BytesLike, options?: PutOptions): ApplyOutcome {
    return this.#engine.putSync(this.#keys.add(key), value, options);
  }

  deleteSync(key: BytesLike, options?: DeleteOptions): ApplyOutcome {
    return this.#engine.deleteSync(this.#keys.add(key), options);
  }

  putManySync(entries: Iterable<EntryInput>, options?: ExpiryOptions): readonly ApplyOutcome[] {
    return this.#engine.putManySync(this.#keys.entries(entries), options);
  }

  submitSync(command: SingleInput, options?: DurabilityOption): ApplyOutcome;
  submitSync(command: BatchInput, options?: DurabilityOption): readonly ApplyOutcome[];
  submitSync(command: CommandInput, options?: DurabilityOption): ApplyOutcome | readonly ApplyOutcome[];
  submitSync(command: CommandInput, options?: DurabilityOption): ApplyOutcome | readonly ApplyOutcome[] {
    return this.#engine.submitSync(this.#keys.command(command), options);
  }

  submitBatchSync(commands: readonly SingleInput[], options?: BatchOptions): readonly ApplyOutcome[] {
    return this.#engine.submitBatchSync(this.#keys.commands(commands), options);
  }

  incrementSync(key: BytesLike, by?: number, options?: DurabilityOption): number {
    return this.#engine.incrementSync(this.#keys.add(key), by, options);
  }

  updateSync(key: BytesLike, change: ValueChange, options?: ExpiryOptions): Uint8Array {
    return this.#engine.updateSync(this.#keys.add(key), change, options);
  }

  consumeSync(key: BytesLike, options?: DurabilityOption): Entry | undefined {
    return this.#engine.consumeSync(this.#keys.add(key), options);
  }

  async consumeFirst(range?: RangeOptions, options?: DurabilityOption): Promise<KeyEntry | undefined> {
    return this.#stripped(await this.#engine.consumeFirst(this.#keys.range(range), options));
  }

  consumeFirstSync(range?: RangeOptions, options?: DurabilityOption): KeyEntry | undefined {
    return this.#stripped(this.#engine.consumeFirstSync(this.#keys.range(range), options));
  }

  clearSync(range?: RangeOptions, options?: DurabilityOption): number {
    checkDefinedBounds(range);
    return this.#engine.clearSync(definedBounds(this.#keys.range(range)), options);
  }

  #stripped(found: KeyEntry | undefined): KeyEntry | undefined {
    return found && [this.#keys.strip(found[0]), found[1]];
  }
}
