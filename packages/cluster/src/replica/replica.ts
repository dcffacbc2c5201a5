/**
 * An engine that applies the log. All that it writes follows from the records alone, so versions, timestamps and the engine's
 * sequences are the same on every node: a sequence is a position of the cluster.
 */
import { crc32 } from 'node:zlib';

import {
  FOLLOWER_ONLY,
  SingleNodeEngine,
  type Commit,
  type Environment,
  type StoreConfig,
  type SyncStore,
} from '@htkv/engine';
import { assert, decodeCommand, type BatchCommand, type Move } from '@htkv/state';

import { clusterFailure } from '../base/failure.ts';
import { decodeEntry, type LogEntry } from '../log/entry.ts';
import type { LogRecord } from '../log/log.ts';
import { RecentChains } from './recent-chains.ts';
import { CLUSTER, decodeRecord, MARK, resultKey, setRecord, writerKey, type Mark } from './system-records.ts';

export interface AppliedEntry {
  readonly entry: LogEntry;
  /**
   * The results of the entry's commits; undefined if the entry is a duplicate, or a later one of its node
   * came first.
   */
  readonly commits: readonly Commit<number>[] | undefined;
}

export interface ValueMove {
  readonly key: Uint8Array;
  readonly version: number;
  /** The value itself for `inside`, its stub for `outside`. */
  readonly value: Uint8Array;
}

/** How long a deletion or an expired entry is remembered. */
export const GRACE_MS = 300_000;

/** These engine options decide outcomes, so they are part of the log's format. */
const FIXED = { follower: true, tombstoneGraceBy: 'commands', tombstoneGraceMs: GRACE_MS } as const;
const RESULT_MS = 10 * 60_000;
/** A barrier writes nothing, except one in so many: otherwise a log of barriers could never be trimmed. */
const MARK_EVERY = 1_024;

export class Replica {
  readonly engine: SingleNodeEngine;
  readonly records: SyncStore;
  readonly chains: RecentChains = new RecentChains();
  /** The last record that was applied, and the log's time then. Barriers take both past the mark. */
  index = 0;
  time = 0;
  /** Called with each batch of an entry, after it is applied. */
  readonly onBatch: Set<(batch: BatchCommand) => void> = new Set();
  #mark: Mark | undefined;
  #markVersion: number | undefined;

  /** Throws what opening an engine throws. */
  constructor(config: StoreConfig, environment: Environment) {
    // The log has each entry on disk already, and a replica replays what it loses.
    const own = { ...FIXED, durability: 'memory', clock: () => this.time } as const;
    this.engine = SingleNodeEngine.openSync({ ...config, ...own }, environment);
    try {
      this.records = this.engine.system(CLUSTER);
      this.load();
    } catch (error) {
      this.engine.closeSync();
      throw error;
    }
  }

  /** False for an empty directory, and for a plain store. */
  get hasMark(): boolean {
    return this.#mark !== undefined;
  }

  get mark(): Mark {
    assert(this.#mark !== undefined, 'a replica has begun before it is used');
    return this.#mark;
  }

  /** The engine's figures as of the mark, which is the last write of an entry. */
  get markedPosition(): { readonly lastSequence: number; readonly latestVersion: number } {
    return { lastSequence: this.mark.position, latestVersion: this.#markVersion! };
  }

  /** Whether a full device has rolled writes back. `onWritesLost` reports that only later. */
  get isRolledBack(): boolean {
    return this.records.getEntry(MARK)?.version !== this.#markVersion;
  }

  /** Reads the mark again, after a snapshot was installed. */
  load(): void {
    const entry = this.records.getEntry(MARK);
    if (entry === undefined) return;
    this.#adopt(decodeRecord(entry.value) as Mark, entry.version);
  }

  /** Makes the store's contents the state of the log `id` at `index`. */
  async begin(id: string, index: number): Promise<void> {
    const { engine } = this;
    const snapshot = engine.snapshot();
    const time = snapshot.timestamp;
    snapshot[Symbol.dispose]();
    const mark: Mark = { id, index, time, position: engine.latestSequence() + 2, chain: 0 };
    const commands = [{ type: 'set', ...FOLLOWER_ONLY, value: '' } as const, setRecord(MARK, mark)];
    engine.applyCommitsSync([{ type: 'batch', commands }], { now: time });
    await engine.flush();
    this.load();
  }

  /** The result of the commit with this request id, for ten minutes. */
  resultOf(requestId: string): Commit<number> | undefined {
    const bytes = this.records.get(resultKey(requestId));
    if (bytes === undefined) return undefined;
    const commit = decodeRecord(bytes) as Commit<number>;
    return { ...commit, versions: commit.versions.map((version) => version ?? undefined) };
  }

  /** Applies the next record; undefined for a barrier. After an error the replica must not be used any more. */
  apply({ index, time, data }: LogRecord): AppliedEntry | undefined {
    assert(index === this.index + 1, 'records are applied in order');
    const entry = decodeEntry(data);
    this.time = Math.max(this.time, time);
    const commits = entry !== undefined && this.#isNew(entry) ? this.#write(index, entry) : undefined;
    if (commits === undefined && index % MARK_EVERY === 0) this.#write(index, undefined);
    this.index = index;
    return entry && { entry, commits };
  }

  /** Drops values, or stores fetched ones. That changes no version and no sequence, so it is not in the log. Skips keys that have changed. */
  async move(move: Move, values: readonly ValueMove[]): Promise<void> {
    const timestamp = this.time;
    await this.engine.applyEntry(
      values.map((each) => ({ type: 'set', ...each, move, ifVersion: each.version, timestamp })),
    );
  }

  #isNew({ node, epoch, serial }: LogEntry): boolean {
    const bytes = this.records.get(writerKey(node));
    if (bytes === undefined) return true;
    const [lastEpoch, lastSerial] = decodeRecord(bytes) as [number, number];
    return epoch > lastEpoch || (epoch === lastEpoch && serial > lastSerial);
  }

  #write(index: number, entry: (LogEntry & { checksum: number }) | undefined): Commit<number>[] {
    const { engine, time } = this;
    const before = this.mark;
    const submitted = entry?.commits ?? [];
    const known = submitted.map(({ requestId }) =>
      requestId === undefined ? undefined : this.resultOf(requestId),
    );
    const fresh = submitted.filter((_, at) => known[at] === undefined);
    const batches = fresh.map(({ batch }) => decodeCommand(batch) as BatchCommand);
    let mark = before;
    const commits = engine.applyCommitsSync(batches, {
      now: time,
      extraWrites: (results) => {
        // Nothing may be written after writes that were rolled back.
        if (this.isRolledBack) throw writesLost();
        const writes = fresh.flatMap(({ requestId }, at) =>
          requestId === undefined ? [] : setRecord(resultKey(requestId), results[at], time + RESULT_MS),
        );
        if (entry !== undefined) writes.push(setRecord(writerKey(entry.node), [entry.epoch, entry.serial]));
        const position = (results.at(-1)?.sequence ?? before.position) + writes.length + 1;
        const outcomes = results.map((result) => result.outcomes.join()).join();
        const chain = crc32(`${index} ${time} ${entry?.checksum ?? 0} ${position} ${outcomes}`, before.chain);
        mark = { id: before.id, index, time, position, chain };
        return [...writes, setRecord(MARK, mark)];
      },
    });
    if (engine.latestSequence() !== mark.position) throw writesLost();
    this.#adopt(mark, engine.latestVersion());
    for (const listener of this.onBatch) batches.forEach(listener);
    let next = 0;
    return known.map((result) => result ?? commits[next++]!);
  }

  #adopt(mark: Mark, version: number): void {
    this.#mark = mark;
    this.#markVersion = version;
    this.index = mark.index;
    this.time = mark.time;
    this.chains.add(mark.index, mark.chain);
  }
}

export function writesLost(): Error {
  return clusterFailure(
    'CLUSTER_DIVERGED',
    'its full device has lost writes; free space, and start it again',
  );
}
