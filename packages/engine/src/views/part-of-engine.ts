/** A prefixed view of an engine: it also has the engine's synchronous writes, and its snapshots. */
import type { ApplyOutcome, Entry } from '@htkv/state';

import type { ExpiryOptions, ValueChange } from '../input/atomic-options.ts';
import type { BatchInput, CommandInput, SingleInput } from '../input/command-input.ts';
import type { BytesLike } from '../input/key-bytes.ts';
import type { EntryInput } from '../input/many-input.ts';
import type { BatchOptions, DeleteOptions, DurabilityOption, PutOptions } from '../input/write-options.ts';
import type { RangeOptions } from '../range/range.ts';
import type { KvSnapshot } from '../read/kv-reader.ts';
import type { KeyPrefix } from '../store/key-prefix.ts';
import type { KvEngine } from '../store/kv-engine.ts';
import type { SyncStore } from '../store/sync-store.ts';
import { PartOfSyncStore } from './part-of-sync-store.ts';
import { PartSnapshot } from './part-snapshot.ts';

type SyncWrite =
  `${'put' | 'delete' | 'putMany' | 'submit' | 'submitBatch' | 'increment' | 'update' | 'consume' | 'clear'}Sync`;

type KeyEntry = [key: Uint8Array, entry: Entry];

/** An engine, or a prefixed view of one. */
export interface EngineView extends SyncStore, Pick<KvEngine, SyncWrite | 'snapshot'> {
  /** Deletes the first entry of a range and returns it, atomically; see `SingleNodeEngine.consumeFirst`. */
  consumeFirst(range?: RangeOptions, options?: DurabilityOption): Promise<KeyEntry | undefined>;
  consumeFirstSync(range?: RangeOptions, options?: DurabilityOption): KeyEntry | undefined;
}

export class PartOfEngine extends PartOfSyncStore implements EngineView {
  readonly #engine: EngineView;
  readonly #keys: KeyPrefix;

  constructor(engine: EngineView, keys: KeyPrefix) {
    super(engine, keys);
    this.#engine = engine;
    this.#keys = keys;
  }

  override part(prefix: BytesLike): EngineView {
    return new PartOfEngine(this.#engine, this.#keys.with(prefix));
  }

  snapshot(): KvSnapshot {
    return new PartSnapshot(this.#engine.snapshot(), this.#keys);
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
    return this.#engine.clearSync(this.#keys.range(range), options);
  }

  #stripped(found: KeyEntry | undefined): KeyEntry | undefined {
    return found && [this.#keys.strip(found[0]), found[1]];
  }
}
