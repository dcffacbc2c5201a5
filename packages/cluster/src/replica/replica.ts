/**
 * An engine that applies the log. All that it writes follows from the records alone, so versions, timestamps and the engine's
 * sequences are the same on every node: a sequence is a position of the cluster.
 */
import { crc32 } from 'node:zlib';

import {
  applyWithLostKeys,
  FOLLOWER_ONLY,
  rewindTime,
  systemKeysOf,
  type ApplyCommitsOptions,
  type DamagedKey,
  type KeySpace,
} from '@htkv/engine/internal';
import {
  SingleNodeEngine,
  type Commit,
  type Environment,
  type StoreConfig,
  type SyncStore,
} from '@htkv/engine';
import { assert, decodeCommand, encodeCommand, type BatchCommand, type Move } from '@htkv/state';
import { equalBytes } from '@htkv/state/internal';

import { clusterFailure, LogWentBack } from '../base/failure.ts';
import { decodeEntry, isClockReset, type WriterEntry } from '../log/entry.ts';
import type { LogRecord } from '../log/log.ts';
import { RecentChains } from './recent-chains.ts';
import {
  CLUSTER,
  decodeMark,
  decodeRecord,
  MARK,
  resultKey,
  setMark,
  setRecord,
  writerKey,
  type Loss,
  type Mark,
} from './system-records.ts';

export interface AppliedRecord {
  readonly entry: WriterEntry;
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

/** The commit of each process's first entry. */
export const EMPTY_BATCH: Uint8Array = encodeCommand({ type: 'batch', commands: [] });

/** These engine options decide outcomes, so they are part of the log's format. */
const FIXED = { follower: true, tombstoneGraceBy: 'commands', tombstoneGraceMs: GRACE_MS } as const;
/** Each sync competes with those of a log server on the same disk, for which every write waits. */
const SYNC_INTERVAL_MS = 1_000;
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
  /** By how much {@link time} is ahead of the last record's own. It stands still for so long. */
  aheadMs = 0;
  /** Called when an entry or a barrier has moved the mark. */
  onMark: ((before: Mark, mark: Mark) => void) | undefined;
  /** Called when a reset of the clock has disposed all snapshots. */
  onRewind: (() => void) | undefined;
  /** Called with each batch of an entry, after it is applied. */
  readonly onBatch: Set<(batch: BatchCommand) => void> = new Set();
  /** Set once the nodes agree that these keys of the next record are lost. */
  agreedLoss: { readonly loss: Loss; readonly keys: readonly DamagedKey[] } | undefined;
  #mark: Mark | undefined;
  #markVersion: number | undefined;

  /** Throws what opening an engine throws. */
  constructor(config: StoreConfig, environment: Environment) {
    // The log has each entry on disk already, and a replica replays what it loses.
    const own = { ...FIXED, durability: 'memory', inlineSync: false, clock: () => this.time } as const;
    const fsyncIntervalMs = config.fsyncIntervalMs ?? SYNC_INTERVAL_MS;
    this.engine = SingleNodeEngine.openSync({ ...config, fsyncIntervalMs, ...own }, environment);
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

  keySpace(system: true | undefined): KeySpace {
    return system === true ? systemKeysOf(this.engine) : this.engine;
  }

  /** Whether the log has had an entry. */
  get hasEntries(): boolean {
    return this.records.count({ prefix: writerKey(''), limit: 1 }) > 0;
  }

  /** Whether a record that this replica has applied, or skipped by a snapshot, cannot have had this time. */
  isTooLate(index: number, time: number): boolean {
    return time > this.time && index >= (this.mark.resetIndex ?? 0);
  }

  /** Reads the mark again, after a snapshot was installed. */
  load(): void {
    const entry = this.records.getEntry(MARK);
    if (entry === undefined) return;
    this.#adopt(decodeMark(entry.value), entry.version);
  }

  /** Makes the store's contents the state of the log `id` at `index`. */
  async begin(id: string, index: number): Promise<void> {
    const { engine } = this;
    const snapshot = engine.snapshot();
    const time = snapshot.timestamp;
    snapshot[Symbol.dispose]();
    const mark: Mark = { id, index, time, position: engine.latestSequence() + 2, chain: 0 };
    const commands = [{ type: 'set', ...FOLLOWER_ONLY, value: '' } as const, setMark(mark)];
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
  apply({ index, time, data }: LogRecord): AppliedRecord | undefined {
    assert(index === this.index + 1, 'records are applied in order');
    const entry = decodeEntry(data);
    const isReset = isClockReset(data) && time < this.time;
    if (isReset) this.#rewind();
    this.time = isReset ? time : Math.max(this.time, time);
    this.aheadMs = this.time - time;
    const commits = entry !== undefined && this.#isNew(index, entry) ? this.#write(index, entry) : undefined;
    if (isReset || (commits === undefined && index % MARK_EVERY === 0))
      this.#write(index, undefined, isReset);
    this.agreedLoss = undefined;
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

  #rewind(): void {
    rewindTime(this.engine, this.time, GRACE_MS);
    this.onRewind?.();
  }

  #isNew(index: number, { node, epoch, serial, commits }: WriterEntry): boolean {
    const bytes = this.records.get(writerKey(node));
    // A node writes nothing before the log has its first entry, which is empty.
    if (bytes === undefined && commits.some(({ batch }) => !equalBytes(batch, EMPTY_BATCH)))
      throw new LogWentBack(
        `record ${index} is a write by ${node}, but that node's startup record is missing`,
      );
    if (bytes === undefined) return true;
    const [lastEpoch, lastSerial] = decodeRecord(bytes) as [number, number];
    return epoch > lastEpoch || (epoch === lastEpoch && serial > lastSerial);
  }

  #write(
    index: number,
    entry: (WriterEntry & { checksum: number }) | undefined,
    isReset = false,
  ): Commit<number>[] {
    const { engine, time } = this;
    const before = this.mark;
    const submitted = entry?.commits ?? [];
    const known = submitted.map(({ requestId }) =>
      requestId === undefined ? undefined : this.resultOf(requestId),
    );
    const fresh = submitted.filter((_, at) => known[at] === undefined);
    const batches = fresh.map(({ batch }) => decodeCommand(batch) as BatchCommand);
    let mark = before;
    const agreed = this.agreedLoss;
    const options: ApplyCommitsOptions = {
      now: time,
      // Deletes come with system keys, such as the mark, and have to work on a full device.
      freesRoom: !batches.some(setsUserKey),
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
        mark = {
          id: before.id,
          index,
          time,
          position,
          chain,
          resetIndex: isReset ? index : before.resetIndex,
          lastLoss: agreed?.loss ?? before.lastLoss,
        };
        return [...writes, setMark(mark)];
      },
    };
    const commits =
      agreed === undefined
        ? engine.applyCommitsSync(batches, options)
        : applyWithLostKeys(engine, batches, options, agreed.keys);
    if (engine.latestSequence() !== mark.position) throw writesLost();
    this.#adopt(mark, engine.latestVersion());
    this.onMark?.(before, mark);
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

function setsUserKey({ commands }: BatchCommand): boolean {
  return commands.some(({ type, system }) => type === 'set' && system !== true);
}

export function writesLost(): Error {
  return clusterFailure(
    'CLUSTER_DIVERGED',
    'writes were lost because the disk is full; free space and restart the node',
  );
}
