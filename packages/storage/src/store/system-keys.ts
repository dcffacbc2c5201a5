/** The system keys of a store, read as `LogStore` reads user keys. */
import type { StoredEntry, StoredValueHead } from '../format/stored-record.ts';
import type { KeyRange } from '../index/ordered/key-tree/key-range.ts';
import type { CollectedEntries } from '../read/collected-entries.ts';
import type { EntryQuery } from '../read/entry-collector.ts';
import { ManyReader } from '../read/group-lookup.ts';
import { RecordView } from '../read/record-view.ts';
import type { OpenSnapshots, StoreSnapshot } from '../read/store-snapshot.ts';
import type { StoreSession } from '../threads/store-session.ts';
import type { SnapshotInstall } from '../write/snapshot-install.ts';
import type { StoreContext } from './store-context.ts';

/** The read interface shared by user keys and system keys. */
export interface KeyReads {
  readonly view: RecordView;
  readonly many: ManyReader;
  readonly install: SnapshotInstall;
  readonly hasEnded: boolean;
  noteTime(now: number): void;
  head(key: Uint8Array): StoredValueHead | undefined;
  read(key: Uint8Array): StoredEntry | undefined;
  snapshot(now: number): StoreSnapshot;
  liveKeys(now: number, system?: true): number;
  allKeys(system?: true): Uint8Array[];
  collectKeys(range: KeyRange, reverse: boolean, limit: number, since?: number): readonly Uint8Array[];
  collectEntries(range: KeyRange, reverse: boolean, limit: number, query: EntryQuery): CollectedEntries;
  advanceOrder(settles?: boolean): boolean;
}

export class SystemKeys implements KeyReads {
  readonly #store: KeyReads;
  readonly #session: StoreSession;
  readonly #snapshots: OpenSnapshots;
  readonly view: RecordView;
  readonly many: ManyReader;

  constructor(store: KeyReads, context: StoreContext, snapshots: OpenSnapshots) {
    this.#store = store;
    this.#session = context.session;
    this.#snapshots = snapshots;
    this.view = new RecordView(context, true);
    this.many = new ManyReader(context, this.view);
  }

  get hasEnded(): boolean {
    return this.#store.hasEnded;
  }

  get install(): SnapshotInstall {
    return this.#store.install;
  }

  noteTime(now: number): void {
    this.#store.noteTime(now);
  }

  head(key: Uint8Array): StoredValueHead | undefined {
    return this.view.head(key);
  }

  read(key: Uint8Array): StoredEntry | undefined {
    return this.view.entry(key);
  }

  snapshot(now: number): StoreSnapshot {
    return this.#session.run(() => this.#snapshots.take(now, this.view));
  }

  liveKeys(now: number): number {
    return this.#store.liveKeys(now, true);
  }

  allKeys(): Uint8Array[] {
    return this.#store.allKeys(true);
  }

  collectKeys(range: KeyRange, reverse: boolean, limit: number, since?: number): readonly Uint8Array[] {
    return this.#store.collectKeys({ ...range, system: true }, reverse, limit, since);
  }

  collectEntries(range: KeyRange, reverse: boolean, limit: number, query: EntryQuery): CollectedEntries {
    return this.#store.collectEntries({ ...range, system: true }, reverse, limit, query);
  }

  advanceOrder(): boolean {
    return this.#store.advanceOrder();
  }
}
