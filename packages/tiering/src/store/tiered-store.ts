/** A store whose values move to an object store when they were not used for a while: puts the parts of a tier together. */
import { isDeepStrictEqual } from 'node:util';
import {
  CodedError,
  errorCode,
  type BackupOptions,
  type BackupReport,
  type Entry,
  type KvStore,
  type PortableSnapshot,
  type SkipDamagedOption,
} from '@htkv/engine';
import { checkKnownOptions } from '@htkv/store';
import { runBackup, tierPortOf, type TierPort } from '@htkv/engine/internal';
import { openS3, Requests, tierClosed } from '@htkv/object-store/internal';
import { ArgumentTypeError, isExpired } from '@htkv/state/internal';
import { emitWarning, NAMESPACE_KEYS, PrefixedStore, type OffloadingStore } from '@htkv/store/internal';

import { useBundledS3 } from '../base/bundled-s3.ts';
import { isLostValue, withKeys } from '../base/lost-keys.ts';
import { SpareMemory } from '../base/spare-memory.ts';
import { decodePlace } from '../format/pointer.ts';
import { TierJobs } from '../jobs/tier-jobs.ts';
import { EngineBackend } from '../local/backend.ts';
import { ClusterBackend } from '../local/cluster-backend.ts';
import { enginesOf, holdersOf, namespaceKeysOf, type LocatedEntry } from '../local/holders.ts';
import { ReadAges } from '../local/read-ages.ts';
import { NO_FIGURES, Records, type Figures } from '../local/records.ts';
import { ColdValues } from '../read/cold-values.ts';
import { checkOptionNames, checkSettings, withGiven, type TieringOptions } from '../settings/options.ts';
import { NamespaceView } from './namespace-view.ts';
import { TieredView, type TieredViewContext } from './tiered-view.ts';

export class TieredStore extends TieredView {
  readonly #context: TieredViewContext;
  readonly #store: KvStore;
  readonly #port: TierPort | undefined;
  /** The jobs of the tier, which run every `intervalMs` and on request. */
  readonly tier: TierJobs;
  #namespaces: KvStore | undefined;
  #isClosed = false;
  #closing: Promise<void> | undefined;

  private constructor(
    store: KvStore,
    figures: Figures,
    made: Omit<TieredViewContext, 'requireOpen' | 'onColdRead' | 'onReadFailure'>,
  ) {
    const context: TieredViewContext = {
      ...made,
      requireOpen: () => this.#requireOpen(),
      onReadFailure: (error) => this.tier.recordLoss(error),
      onColdRead: (located, value) => this.#onColdRead(located, value),
    };
    super(context, store, made.backend.local);
    this.#context = context;
    this.#store = store;
    this.#port = tierPortOf(store);
    if (this.#port !== undefined) this.#attachTo(this.#port);
    for (const engine of enginesOf(made.backend.local)) made.reads.of(engine);
    this.tier = new TierJobs(context, figures);
  }

  /**
   * Opens a tier over an engine, a prefixed view of one, shards of these, or a cluster node; the caller still
   * closes that store. Makes no request, so it succeeds while the bucket is unreachable. Rejects with a
   * `TypeError`, a `RangeError` or `TIERING_CLIENT_MISSING`.
   */
  static async open(store: KvStore, options: TieringOptions): Promise<TieredStore> {
    const port = tierPortOf(store);
    const backend = port === undefined ? new EngineBackend(store) : new ClusterBackend(store, port);
    const given = checkSettings(options);
    checkOptionNames(options);
    const records = new Records(store, backend);
    // Reads depend on no stored setting.
    const before = await records
      .settings()
      .catch((error: Error) => (isLostValue(error) && !store.supports.writes ? {} : Promise.reject(error)));
    const stored = withGiven(before, options);
    const settings = { ...given, ...stored };
    const onFailure = options.onFailure ?? warn;
    // A store that takes no writes now can still be read.
    if (store.supports.writes && !isDeepStrictEqual(stored, before))
      await records.setSettings(stored).catch(onFailure);
    useBundledS3();
    const objects = new Requests(
      'objects' in options ? options.objects : await openS3(options, settings),
      settings,
    );
    const spare = new SpareMemory();
    const now = options.now ?? ((): number => Date.now());
    // A job meets the same failure, and reports it.
    const figures = await records.figures().catch(() => NO_FIGURES);
    return new TieredStore(store, figures, {
      backend,
      reads: new ReadAges(settings, now),
      objects,
      records,
      values: new ColdValues(objects, settings.cacheBytes, spare),
      spare,
      settings,
      now,
      onStep: options.onStep ?? ((): void => undefined),
      onFailure,
      hasOwnClock: options.now !== undefined,
    }) satisfies OffloadingStore;
  }

  /** @internal The store below the tier, whose damage a server reports. */
  get below(): KvStore {
    return this.#store;
  }

  /**
   * Returns a system key space. Namespace keys are read through the tier, so their values can be offloaded
   * too.
   */
  override system(name: string): KvStore {
    const keys = super.system(name);
    if (name !== NAMESPACE_KEYS.system || this.#port !== undefined) return keys;
    this.#namespaces ??= this.#openNamespaces() ?? keys;
    return this.#namespaces;
  }

  /**
   * Takes a portable snapshot that includes offloaded values, so it can be restored without the bucket.
   * Dispose of it after reading. Rejects with a `TypeError` unless the tier wraps a whole engine or a
   * cluster.
   *
   * Reading rejects with a `TIERING_*` code if a value cannot be fetched. With an engine, the error's `keys`
   * property identifies the lost value, and `skipDamaged` skips it.
   */
  async takeFullSnapshot(options: SkipDamagedOption = {}): Promise<PortableSnapshot> {
    this.#requireOpen();
    checkKnownOptions(options, ['skipDamaged'], 'options');
    const { skipDamaged } = options;
    if (this.#port !== undefined && skipDamaged === true)
      throw new ArgumentTypeError('skipDamaged is not supported on a cluster');
    if (this.#port !== undefined) return this.#port.takeFullSnapshot();
    const [engine] = enginesOf(this.#store);
    if (engine !== this.#store)
      throw new ArgumentTypeError(
        'takeFullSnapshot is not supported on a tier over a prefixed view or a sharded store; copy its entries with entries() instead',
      );
    const snapshot: PortableSnapshot = await engine.takeSnapshot({
      skipDamaged,
      valueOf: async (key, entry) => {
        if (entry.outside !== true) return entry;
        // Only the version of an expired entry still counts, and its object may be gone.
        if (isExpired(entry, snapshot.position.takenAt)) return { value: new Uint8Array() };
        try {
          return { value: await this.#read(entry) };
        } catch (error) {
          if (!isLostValue(error)) throw error;
          const code = skipDamaged === true ? 'STORAGE_CORRUPT' : errorCode(error)!;
          // A new error, since reads of other keys in that object may share this one.
          throw withKeys(new CodedError(code, (error as Error).message, { cause: error }), [key]);
        }
      },
    });
    return snapshot;
  }

  /** As the `backup` of an engine, with the offloaded values. Also rejects as {@link takeFullSnapshot} does. */
  async backup(path: string, options: Omit<BackupOptions, 'pointers'> = {}): Promise<BackupReport> {
    if ((options as BackupOptions | null)?.pointers === true)
      throw new ArgumentTypeError('the option pointers requires the backup() of the engine below the tier');
    return runBackup(path, options, (taken) => this.takeFullSnapshot(taken));
  }

  /** Closes the tier once the running job has finished its current step. The underlying store stays open. */
  override close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const { backend, objects, reads } = this.#context;
    this.#isClosed = true;
    backend.close();
    objects.abort();
    reads.close();
    await this.tier.close();
    objects.close();
  }

  #openNamespaces(): KvStore | undefined {
    const { records, onFailure } = this.#context;
    const { store: systemKeys, keys } = namespaceKeysOf(this.#store)?.whole ?? {};
    if (systemKeys === undefined || keys === undefined) return undefined;
    // A program that opens its namespaces over the engine itself could not read offloaded values.
    if (this.supports.writes) records.enableNamespaces().catch(onFailure);
    return new PrefixedStore(new NamespaceView(this.#context, systemKeys), keys);
  }

  #attachTo(port: TierPort): void {
    const holder = holdersOf(port.replica).next().value!;
    const mark = (key: Uint8Array): void => this.#context.reads.of(holder.engine).mark(holder.space, key);
    port.attach({
      read: (entry) => this.#read(entry),
      onRead: (key, entry, value) =>
        value === undefined ? mark(key) : this.#onColdRead({ holder, key, entry }, value),
      onFailure: (error) => this.tier.recordLoss(error),
      onReturn: (key) => {
        mark(key);
        this.#context.reads.of(holder.engine).countReturn();
      },
    });
  }

  async #read({ value }: Entry): Promise<Uint8Array> {
    return (await this.#context.values.readAll([decodePlace(value)]))[0]!;
  }

  #onColdRead({ holder, key, entry }: LocatedEntry, value: Uint8Array): void {
    if (this.#isClosed) return;
    const { backend, reads, settings } = this.#context;
    const ofEngine = reads.of(holder.engine);
    if (!ofEngine.isNthRead(holder.space, key, settings.returnAtRead) || !this.supports.writes) return;
    ofEngine.countReturn();
    // The caller owns `value`, and the move copies it before it returns its promise.
    backend.move(holder, [{ type: 'set', key, value, ifVersion: entry.version, move: 'inside' }]).then(
      ([outcome]) => (this.tier.returned += Number(outcome === 'applied')),
      // The store takes no writes now; the value stays offloaded.
      () => undefined,
    );
  }

  #requireOpen(): void {
    if (this.#isClosed) throw tierClosed();
  }
}

function warn(error: Error): void {
  emitWarning(errorCode(error), `the cold tier has failed: ${error.message}`);
}
