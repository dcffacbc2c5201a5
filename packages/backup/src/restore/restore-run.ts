/** One restore: the newest snapshot before the time, then the changes after it, in a new engine. */
import { setMaxListeners } from 'node:events';
import { nodeEnvironment, SingleNodeEngine, type Environment, type StoreConfig } from '@htkv/engine';
import { applyShipped } from '@htkv/engine/internal';
import { CodedError, errorCode, restoreSnapshot } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { shown, untilAborted } from '@htkv/store/internal';

import { checkBoolean, checkSignal } from '../base/check-options.ts';
import { backupFailure, isLoss, objectDamaged, objectMissing, shownTime } from '../base/failure.ts';
import { hasBackup, type Branch, type Catalog, type Snapshot, type StoredLink } from '../bucket/catalog.ts';
import { BUCKET_OPTION_NAMES, openBucket, type Bucket } from '../bucket/open-bucket.ts';
import { CLOCK_SKEW_MS_MAX, parseLine, type State } from '../format/names.ts';
import { blocksOf, piecesOf, requireKeys, type Piece } from '../format/piece.ts';
import { classify, type Timelines } from '../timelines/classify.ts';
import { givenUpBy } from '../timelines/conflicts.ts';
import { descendsFrom } from '../timelines/descent.ts';
import { baseOf, isComplete, pathTo, type RestorePath } from '../timelines/restore-path.ts';
import { missingStart, rangesOf } from '../timelines/time-ranges.ts';
import { AccessRecords } from './access-records.ts';
import { chooseBranch, startOf } from './choose-branch.ts';
import { Lease } from './lease.ts';
import type { BackupSource } from './list-backups.ts';
import { beginOwnHistory, readUsed, type Origin, type Used } from './own-history.ts';
import { Replay, type Apply } from './replay.ts';
import { withRetries } from './retries.ts';

export interface RestorePoint extends BackupSource {
  /**
   * The point in time to restore: a date, milliseconds since the epoch, or ISO 8601 with a time zone.
   * Default: the latest commit.
   */
  readonly at?: Date | number | string | undefined;
  /** The timeline to restore, from `listBackups`. Required if timelines conflict. */
  readonly line?: string | undefined;
  /**
   * With a `masterKey`, also accepts unencrypted objects, such as those that predate the key. Default: false.
   */
  readonly allowUnencrypted?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface RestoreReport {
  /** The time of the last restored commit, or of the snapshot if no commit follows it. */
  readonly at: Date;
  readonly line: string;
  /** The `size` of the store at that time. */
  readonly entries: number;
  /** Whether the store may have pointers to the objects of a cold tier. */
  readonly hasValuesOutside: boolean;
  /** Missing or damaged objects that the restore avoided by using an older snapshot. */
  readonly damaged: readonly string[];
  /** Warnings for the operator, as complete sentences. */
  readonly warnings: readonly string[];
}

/** Where a restore builds its store. */
export interface Site {
  /** Returns the configuration of a new, empty store, after removing that of an earlier attempt. */
  readonly fresh: () => StoreConfig;
  /** Equal for restores into the same directory. */
  readonly id?: string | undefined;
  readonly environment?: Environment | undefined;
}

export const POINT_OPTION_NAMES: readonly string[] = [
  'from',
  'at',
  'line',
  'allowUnencrypted',
  'signal',
  ...BUCKET_OPTION_NAMES,
];

const ISO_TIME = /^(\d{4}-\d\d-(\d\d))[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d)$/i;
/** How long a failed or aborted restore waits for the removal of its lease. */
const CLEANUP_MS = 1000;
const UNREADABLE = /^BACKUP_|^STATE_MALFORMED_SNAPSHOT$|^STORAGE_VALUE_OUTSIDE$|^TIERING_ARCHIVED$/;
const LATER_ACCESS =
  'Users or API keys changed after the restored time, and the later ones were restored. To get the earlier ones, restore with restoreUsers (--restore-users).';

/** Leaves a closed, verified store at `site`, or after a failure what the caller has to remove. */
export async function runRestore(
  point: RestorePoint & { readonly restoreUsers?: boolean | undefined },
  site: Site,
): Promise<RestoreReport> {
  const { line, allowUnencrypted = false, restoreUsers = false, signal } = point;
  const at = timeOf(point.at);
  if (line !== undefined && typeof line !== 'string')
    throw new ArgumentTypeError(`line must be a string, received ${shown(line)}`);
  checkBoolean('allowUnencrypted', allowUnencrypted);
  checkBoolean('restoreUsers', restoreUsers);
  checkSignal(signal);
  const bucket = await openBucket(point.from, point);
  const environment = site.environment ?? nodeEnvironment();
  const now = environment.systemTime();
  const ended = new AbortController();
  const stopped = AbortSignal.any([ended.signal, ...(signal === undefined ? [] : [signal])]);
  // Each object that is read ahead adds a listener.
  setMaxListeners(0, stopped);
  bucket.attempt = (request) => withRetries(request, stopped, environment);
  const lease = new Lease(bucket, environment, site.id);
  try {
    const catalog = await bucket.catalog();
    if (hasBackup(catalog)) await untilAborted(lease.acquire(catalog), signal);
    return await new Restore(bucket, site, { at, line, allowUnencrypted, restoreUsers, signal, now }).run();
  } catch (error) {
    ended.abort();
    throw error;
  } finally {
    const removal = lease.release();
    await untilAborted(removal, stopped).catch(() => {
      const timeIsUp = Promise.withResolvers<void>();
      return Promise.race([removal, timeIsUp.promise]).finally(
        environment.later(CLEANUP_MS, timeIsUp.resolve),
      );
    });
    ended.abort();
    bucket.close();
  }
}

interface Goal {
  readonly at: number;
  readonly line: string | undefined;
  readonly allowUnencrypted: boolean;
  readonly restoreUsers: boolean;
  readonly signal: AbortSignal | undefined;
  readonly now: number;
}

class Restore {
  readonly #bucket: Bucket;
  readonly #site: Site;
  readonly #goal: Goal;
  /** Why snapshots cannot be used, by their names. */
  readonly #unusable = new Map<string, CodedError>();

  constructor(bucket: Bucket, site: Site, goal: Goal) {
    this.#bucket = bucket;
    this.#site = site;
    this.#goal = goal;
  }

  async run(): Promise<RestoreReport> {
    const { at, line, now } = this.#goal;
    for (let skipsIdle = line === undefined; ;) {
      const listed = await this.#bucket.catalog();
      const catalog = classify(listed, { kept: [line], now: skipsIdle ? now : Infinity });
      try {
        const branch = chooseBranch(catalog, at, line, this.#bucket.location);
        const path = this.#choosePath(catalog, branch);
        const used = await readUsed(this.#bucket, catalog, branch);
        const report = await this.#attempt(catalog, branch, path, used);
        if (report !== undefined) return report;
      } catch (error) {
        // A skipped timeline may have the only readable copy, for example after a key rotation.
        const hasSkipped = catalog.branches.length < classify(listed, { kept: [line] }).branches.length;
        if (!hasSkipped || !/^BACKUP_|^TIERING_ARCHIVED$/.test(errorCode(error) ?? '')) throw error;
        skipsIdle = false;
      }
    }
  }

  #choosePath(catalog: Catalog, branch: Branch): RestorePath {
    const { at, now } = this.#goal;
    const { root, tip, snapshots } = branch;
    const isFuture = at !== Infinity && at > Math.max(now, tip.time);
    const path = pathTo(catalog, { branch, end: tip, until: at }, ({ name }) => !this.#unusable.has(name));
    const [loss] = this.#unusable.values();
    // Once a timeline has a snapshot, its parent may be deleted.
    const hasExpired =
      path === undefined &&
      loss === undefined &&
      snapshots.length > 0 &&
      baseOf(catalog, branch) !== undefined;
    if (isFuture || at < root.time || hasExpired) {
      const ranges = rangesOf(catalog, branch).map(({ from, to }) => `${from.toJSON()} to ${to.toJSON()}`);
      const message = `cannot restore ${shownTime(at)}, which is ${isFuture ? 'in the future' : 'too early'}: the timeline ${branch.id} covers ${ranges.join(', ') || 'no time'}`;
      throw backupFailure('BACKUP_OUT_OF_RANGE', message);
    }
    if (path === undefined)
      throw withRestorable(loss ?? objectMissing(missingStart(catalog, branch)), undefined);
    return path;
  }

  /** Undefined if the snapshot turns out to be unusable. */
  async #attempt(
    catalog: Timelines,
    branch: Branch,
    path: RestorePath,
    used: readonly Used[],
  ): Promise<RestoreReport | undefined> {
    const { at, signal, now } = this.#goal;
    const { snapshot } = path;
    let replay = this.#replayFrom(snapshot.state);
    const pieces = this.#piecesOf(snapshot);
    let engine: SingleNodeEngine | undefined;
    let isInstalled = false;
    try {
      const first = (await pieces.next()).value!;
      const { maxLogSize } = first.header;
      // The store's time is that of the state, so nothing expires early.
      const config = {
        ...(maxLogSize !== undefined && { maxLogSize }),
        follower: true,
        historyMs: 0,
        clock: () => replay.time,
      };
      engine = await SingleNodeEngine.open({ ...config, ...this.#site.fresh() }, this.#site.environment);
      await engine.installSnapshot(this.#chunksOf(first, pieces));
      isInstalled = true;
      const apply: Apply = applyShipped.bind(undefined, engine);
      await this.#follow(path, apply, replay, (next) => (replay = next));
      if (at === Infinity) await this.#catchUp(apply, branch, replay);
      else requireReliableTime(replay, catalog, branch, this.#goal);
      const access = await this.#laterAccess(engine, catalog, branch);
      await beginOwnHistory(engine, { ...this.#originOf(catalog, branch, replay), used, access }, now);
      await requireWhole(engine, signal);
      const report = this.#report(engine, catalog, branch, replay.time, access !== undefined);
      await engine.close();
      return report;
    } catch (error) {
      await engine?.close().catch(() => undefined);
      if (isInstalled && isLoss(error)) {
        const lostSnapshot = this.#unusable.get(error.details['object'] as string);
        throw withRestorable(lostSnapshot ?? error, replay.state.time);
      }
      if (isLoss(error)) this.#unusable.set(snapshot.name, error);
      else if (errorCode(error) !== 'STATE_MALFORMED_SNAPSHOT') throw error;
      else this.#unusable.set(snapshot.name, objectDamaged(snapshot.name, (error as Error).message));
      return undefined;
    }
  }

  #replayFrom(start: State): Replay {
    return new Replay(this.#bucket, this.#blocksOf.bind(this), start, this.#goal.signal);
  }

  /** Applies the changes of a path. `first` begins at its snapshot, and `onFork` gets the replay of each further timeline. */
  async #follow(
    { stretches, forks }: RestorePath,
    apply: Apply,
    first: Replay,
    onFork?: (replay: Replay) => void,
  ): Promise<void> {
    let replay = first;
    for (const [index, stretch] of stretches.entries()) {
      const fork = forks[index - 1];
      if (fork !== undefined) {
        await this.#requireFork(fork, replay);
        replay = this.#replayFrom(stretch.branch.root);
        onFork?.(replay);
      }
      await replay.run(apply, stretch);
    }
  }

  /**
   * The later users and API keys, if they differ from those of `engine`. They are those of the latest state if that continues the
   * restored timeline and no timeline was chosen. Otherwise the latest state may be a staging copy's, so they are those at the end
   * of the restored timeline. Rejects with `BACKUP_USERS_UNKNOWN`.
   */
  async #laterAccess(
    engine: SingleNodeEngine,
    catalog: Timelines,
    restored: Branch,
  ): Promise<AccessRecords | undefined> {
    const { at, line, restoreUsers, now } = this.#goal;
    const successor = successorOf(catalog, restored);
    const isAtEnd = at >= restored.tip.time;
    if (restoreUsers || (successor === restored && isAtEnd)) return undefined;
    const access = await AccessRecords.of(engine);
    const latest = successor ?? restored;
    try {
      if (latest === restored || (line === undefined && descendsFrom(catalog, latest, restored)))
        await this.#readAccess(access, catalog, latest);
      else {
        if (isAtEnd) access.seeRestored(engine);
        else await this.#readAccess(access, catalog, restored);
        if (!access.hasUsers) return undefined;
        const other = access.blank();
        await this.#readAccess(other, catalog, latest);
        if (await access.isEndedIn(other, now))
          throw usersUnknown(
            `the timeline ${latest.id} has removed or changed some of those of ${restored.id}, and may belong to another store`,
          );
      }
      if (successor === undefined && access.hasUsers)
        throw usersUnknown(`the timelines ${catalog.conflicts.join(', ')} conflict`);
      return access.hasChanged ? access : undefined;
    } catch (error) {
      const code = errorCode(error) ?? '';
      if (code === 'BACKUP_USERS_UNKNOWN' || !UNREADABLE.test(code)) throw error;
      // Even if none were seen: the unreadable part may have the first.
      throw usersUnknown((error as Error).message, error);
    }
  }

  /** Shows `access` the last state of a branch. */
  async #readAccess(access: AccessRecords, catalog: Catalog, branch: Branch): Promise<void> {
    const last = { branch, end: branch.tip, until: Infinity };
    const path = pathTo(catalog, last, (each) => isComplete(each) && !this.#unusable.has(each.name));
    if (path === undefined) throw objectMissing(missingStart(catalog, branch));
    const pieces = this.#piecesOf(path.snapshot);
    await restoreSnapshot(this.#chunksOf((await pieces.next()).value!, pieces), {
      put: (key, record) => access.see(key, record, false),
      putSystem: (key, record) => access.see(key, record, true),
    });
    const apply: Apply = (writes) => {
      for (const write of writes) access.see(write.key, write, write.system === true);
    };
    await this.#follow(path, apply, this.#replayFrom(path.snapshot.state));
  }

  /** One piece for each part; the next part is read meanwhile. */
  async *#piecesOf({ parts, missing, name }: Snapshot): AsyncGenerator<Piece, undefined, undefined> {
    if (missing !== undefined || parts.length === 0) throw objectMissing(missing ?? name);
    let reading = this.#bucket.read(parts[0]!);
    for (const [index, part] of parts.entries()) {
      const bytes = await reading;
      const next = parts[index + 1];
      if (next !== undefined) reading = this.#bucket.read(next);
      reading.catch(() => undefined);
      for await (const piece of piecesOf(part.name, bytes)) {
        if (piece.header.name !== part.name)
          throw objectDamaged(part.name, `it contains the data of another object, ${piece.header.name}`);
        yield piece;
      }
    }
  }

  async *#chunksOf(
    first: Piece,
    others: AsyncIterator<Piece, undefined>,
  ): AsyncGenerator<Uint8Array, void, undefined> {
    for (let piece: Piece | undefined = first; piece !== undefined; piece = (await others.next()).value) {
      for await (const block of this.#blocksOf(piece.header.name, piece)) {
        this.#goal.signal?.throwIfAborted();
        yield block;
      }
    }
  }

  /** Anyone who may write to the bucket can make an object without the key, and with it choose the store's data and users. */
  #blocksOf(object: string, piece: Piece): AsyncIterable<Uint8Array> {
    const { keys } = this.#bucket;
    if (!this.#goal.allowUnencrypted) requireKeys(piece, keys);
    return blocksOf(object, piece, keys);
  }

  /** The link must be authentic, and the replay of the parent must have ended exactly there. */
  async #requireFork(fork: StoredLink, { partial, state }: Replay): Promise<void> {
    if ((partial ?? state).id !== fork.state.id)
      throw objectMissing(`${fork.other}/*_${fork.state.id}.changes`);
    const piece = await this.#bucket.lastPiece(fork);
    const { done } = await this.#blocksOf(fork.name, piece)[Symbol.asyncIterator]().next();
    if (piece.header.name !== fork.name || done === true)
      throw objectDamaged(fork.name, 'its header does not match its name');
  }

  /** In a deployment, the previous store often ships its last writes while its successor is being restored. */
  async #catchUp(apply: Apply, { line, tip }: Branch, replay: Replay): Promise<void> {
    const [branch, other] = (await this.#bucket.catalog()).branches.filter((each) => each.line === line);
    if (branch === undefined || other !== undefined) return;
    if (branch.steps.every(({ kind, to }) => kind === 'changes' || to.index <= tip.index))
      await replay.run(apply, { branch, end: branch.tip, until: Infinity });
  }

  #originOf(
    { branches }: Catalog,
    { line }: Branch,
    { state, partial }: Replay,
  ): Omit<Origin, 'used' | 'access'> {
    const { at, line: given } = this.#goal;
    const { keys, id = '' } = this.#bucket;
    const isChosen = given !== undefined || at !== Infinity;
    const listed = isChosen ? branches.map((each) => ({ line: each.line, state: each.tip.id })) : undefined;
    return {
      parent: { line, state: (partial ?? state).id, listed },
      until: partial && at,
      encryptedAt: keys.length > 0 && !this.#goal.allowUnencrypted ? id : undefined,
    };
  }

  #report(
    engine: SingleNodeEngine,
    catalog: Catalog,
    branch: Branch,
    time: number,
    hasLaterAccess: boolean,
  ): RestoreReport {
    const losses = [...this.#unusable.values()];
    return {
      at: new Date(time),
      line: branch.id,
      entries: engine.size,
      hasValuesOutside: engine.stats().hasValuesOutside,
      damaged: losses.map(({ details }) => details['object'] as string),
      warnings: [
        ...(hasLaterAccess ? [LATER_ACCESS] : []),
        ...losses.map(({ message }) => `An older snapshot was used, since ${message}.`),
        ...givenUpBy(catalog, branch).map(
          ({ id, tip }) =>
            `Backing up the restored store to this location abandons the timeline ${id} (last change ${shownTime(tip.time)}). To only read the store, open it without a backup.`,
        ),
        ...clockWarnings(time, this.#goal.now),
      ],
    };
  }
}

/** The history that has continued or replaced `branch`; undefined if a conflict leaves that open. */
function successorOf({ branches, conflicts }: Timelines, branch: Branch): Branch | undefined {
  if (conflicts.length > 0) return conflicts.includes(branch.line) ? branch : undefined;
  return branches.findLast(({ line }) => parseLine(line).family === parseLine(branch.line).family);
}

function usersUnknown(reason: string, cause?: unknown): Error {
  const message =
    `cannot determine the latest users and API keys: ${reason}. To restore those of the chosen time, ` +
    'pass restoreUsers (--restore-users), and then repeat later revocations and password changes';
  return backupFailure('BACKUP_USERS_UNKNOWN', message, {}, cause);
}

/** A store's clock never goes back, so a restored store inherits a time in the future. */
export function clockWarnings(time: number, now: number): string[] {
  if (time <= now + CLOCK_SKEW_MS_MAX) return [];
  return [
    `The restored state is dated ${shownTime(time)}, in the future. New commits will get that date too, so point-in-time restores of them will be inaccurate. Check the system clock, and call resetClock() on the store.`,
  ];
}

/** The next commit, in this timeline or the following one, may really precede `at` if its date is or was in the future. */
function requireReliableTime(
  replay: Replay,
  { branches, misdated }: Catalog,
  branch: Branch,
  { at, line, now }: Goal,
): void {
  const { time } = replay;
  const successor = line === undefined ? branches[branches.indexOf(branch) + 1] : undefined;
  const next = replay.nextTime === undefined ? successor : branch;
  if (next === undefined || at <= time) return;
  const nextTime = replay.nextTime ?? startOf(next);
  const isFuture = at <= now && nextTime > now + CLOCK_SKEW_MS_MAX;
  const wasFuture = misdated.some(
    (dates) => dates.line === next.line && dates.from < nextTime && nextTime <= dates.to,
  );
  if (!isFuture && !wasFuture) return;
  const message = `the state at ${shownTime(at)} is unknown, because the store's clock jumped; the nearest commits are dated ${shownTime(time)} and ${shownTime(nextTime)}: restore one of these times`;
  throw backupFailure('BACKUP_OUT_OF_RANGE', message, { restorableAt: time });
}

/** Reads the new store back, in slices: a restore may run beside a store that serves. */
async function requireWhole(engine: SingleNodeEngine, signal: AbortSignal | undefined): Promise<void> {
  await engine.flush();
  const { findings } = await engine.verify({ signal });
  const path = findings[0]?.path;
  if (path === undefined) return;
  throw new CodedError('STORAGE_CORRUPT', `${path} failed verification after the restore; check the disk`, {
    details: { path },
  });
}

function withRestorable(loss: CodedError, time: number | undefined): CodedError {
  const rest =
    time === undefined
      ? 'no earlier time of this timeline can be restored'
      : `the latest restorable time before the damage is ${shownTime(time)}`;
  const details = { ...loss.details, ...(time !== undefined && { restorableAt: time }) };
  return backupFailure('BACKUP_DAMAGED', `${loss.message}; ${rest}`, details);
}

/** Infinite for the last commit. Throws a `TypeError` or `RangeError`. */
function timeOf(at: RestorePoint['at']): number {
  if (at === undefined) return Infinity;
  if (typeof at !== 'string' && typeof at !== 'number' && !(at instanceof Date))
    throw new ArgumentTypeError(`the option at must be a Date, number or string, received ${shown(at)}`);
  const time = new Date(at).getTime();
  const [, day, dayOfMonth] = typeof at === 'string' ? (ISO_TIME.exec(at) ?? []) : [];
  // `Date` takes the 30th of February for a day in March.
  const isSound = typeof at !== 'string' || new Date(day ?? '').getUTCDate() === Number(dayOfMonth);
  if (isSound && !Number.isNaN(time)) return time;
  throw new ArgumentRangeError(
    `the option at must be a valid time with a time zone, such as 2026-12-24T09:30:00Z, received ${shown(at)}`,
  );
}
