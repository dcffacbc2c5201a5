/** One restore: the newest snapshot before the time, then the changes after it, in a new engine. */
import { SingleNodeEngine, type Environment, type StoreConfig } from '@htkv/engine';
import { ShippingPort, skipAhead } from '@htkv/engine/internal';
import { ArgumentRangeError, ArgumentTypeError, CodedError, errorCode } from '@htkv/state';
import { REPLICA_KEYS, shown } from '@htkv/store/internal';

import { backupFailure, isLoss, objectDamaged, objectMissing, shownTime } from '../base/failure.ts';
import { checkSignal } from '../base/restore-target.ts';
import { missingSnapshot, type Branch, type Catalog, type Snapshot } from '../bucket/catalog.ts';
import { BUCKET_OPTION_NAMES, openBucket, type Bucket } from '../bucket/open-bucket.ts';
import { leaseName, parseLine } from '../format/names.ts';
import { blocksOf, piecesOf, requireKeys, type Piece } from '../format/piece.ts';
import { chooseBranch } from './choose-branch.ts';
import { rangesOf, type BackupSource } from './list-backups.ts';
import { Replay } from './replay.ts';

export interface RestorePoint extends BackupSource {
  /** A date, milliseconds since the epoch, or ISO 8601 with a zone. Unless given, the last commit that was shipped. */
  readonly at?: Date | number | string | undefined;
  /** The line of `listBackups` to follow. Needed only where several ran side by side. */
  readonly line?: string | undefined;
  /** With a `masterKey`, also accepts objects that are not encrypted, as those from before the store had a key. False unless given. */
  readonly allowUnencrypted?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface RestoreReport {
  /** The time of the last commit that the state has, or of the snapshot if none follows it. */
  readonly at: Date;
  readonly line: string;
  /** The `size` of the store at that time. */
  readonly entries: number;
  /** Whether the store may have pointers to the objects of a cold tier. */
  readonly hasValuesOutside: boolean;
  /** Missing or damaged objects that the restore has done without, by beginning with an older snapshot. */
  readonly damaged: readonly string[];
  /** What an operator has to know, in whole sentences. */
  readonly warnings: readonly string[];
}

/** Where a restore builds its store. */
export interface Site {
  /** Returns the configuration of a new, empty store, after removing that of an earlier attempt. */
  readonly fresh: () => StoreConfig;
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
/** After a restore, sequences and versions continue so far above the last ones, plus more than any store writes in the time since. */
const SKIP_MIN = 2 ** 32;
const SKIP_PER_MS = 2000;
const SKIP_SINCE = Date.UTC(2026, 0);

/** Leaves a closed, verified store at `site`, or after a failure what the caller has to remove. */
export async function runRestore(point: RestorePoint, site: Site): Promise<RestoreReport> {
  const { line, allowUnencrypted = false, signal } = point;
  const at = timeOf(point.at);
  if (line !== undefined && typeof line !== 'string')
    throw new ArgumentTypeError(`expected line to be a text, got ${shown(line)}`);
  if (typeof allowUnencrypted !== 'boolean')
    throw new ArgumentTypeError(`expected allowUnencrypted to be a boolean, got ${shown(allowUnencrypted)}`);
  checkSignal(signal);
  const bucket = await openBucket(point.from, point);
  const now = site.environment?.systemTime() ?? Date.now();
  const lease = leaseName(now);
  let hasLease = false;
  try {
    // Credentials that may only read get no lease. Such a restore fails if its time is pruned meanwhile.
    hasLease = (await bucket.catalog()).objects.length > 0;
    if (hasLease) await bucket.put(lease, Uint8Array.of(1)).catch(() => undefined);
    return await new Restore(bucket, site, { at, line, allowUnencrypted, signal, now }).run();
  } finally {
    if (hasLease) await bucket.remove(lease).catch(() => undefined);
    bucket.close();
  }
}

interface Goal {
  readonly at: number;
  readonly line: string | undefined;
  readonly allowUnencrypted: boolean;
  readonly signal: AbortSignal | undefined;
  readonly now: number;
}

/** The highest sequence and version that any store of a family has shipped, and the time of the last change. */
interface Used {
  readonly sequence: number;
  readonly version: number;
  readonly time: number;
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
    const { at, line } = this.#goal;
    for (;;) {
      const catalog = await this.#bucket.catalog();
      const branch = chooseBranch(catalog, at, line, this.#bucket.location);
      const snapshot = this.#chooseSnapshot(catalog, branch);
      const report = await this.#attempt(branch, snapshot, await this.#used(catalog, branch));
      if (report !== undefined) return report;
    }
  }

  #chooseSnapshot(catalog: Catalog, branch: Branch): Snapshot {
    const { at, now } = this.#goal;
    const { line, root, tip, snapshots } = branch;
    const isFuture = at !== Infinity && at > Math.max(now, tip.time);
    const found = snapshots.findLast(({ state, name }) => state.time <= at && !this.#unusable.has(name));
    if (found !== undefined && !isFuture) return found;
    if (isFuture || at < root.time) {
      const ranges = rangesOf(branch).map(({ from, to }) => `${from.toJSON()} to ${to.toJSON()}`);
      const message = `${shownTime(at)} is ${isFuture ? 'in the future' : 'too early'}: the line ${branch.id} has ${ranges.join(', ') || 'no time'}`;
      throw backupFailure('BACKUP_OUT_OF_RANGE', message);
    }
    const [first = objectMissing(missingSnapshot(catalog, line, root))] = this.#unusable.values();
    throw withRestorable(first, undefined);
  }

  /** Undefined if the snapshot turns out to be unusable. */
  async #attempt(branch: Branch, snapshot: Snapshot, used: Used): Promise<RestoreReport | undefined> {
    const { at, signal } = this.#goal;
    const replay = new Replay(this.#bucket, this.#blocksOf.bind(this), snapshot.state, at, signal);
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
      await replay.run(engine, branch);
      await this.#beginOwnHistory(engine, branch, used);
      await requireWhole(engine, signal);
      const report = this.#report(engine, branch, replay.time);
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
          throw objectDamaged(part.name, `it was written as ${piece.header.name}`);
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

  async #used({ objects, branches }: Catalog, branch: Branch): Promise<Used> {
    const { family } = parseLine(branch.line);
    const used = { sequence: 0, version: 0, time: 0 };
    for (const { tip, line } of branches.filter((each) => parseLine(each.line).family === family)) {
      const ends = objects.filter(
        (object) => object.line === line && object.to.index <= tip.index && object.kind !== 'part',
      );
      // If the last object is damaged, the one before it tells nearly as much.
      for (const object of ends.sort((one, other) => other.to.index - one.to.index)) {
        const piece = await this.#bucket.lastPiece(object).catch((error: unknown) => {
          if (!isLoss(error)) throw error;
        });
        if (piece === undefined) continue;
        used.sequence = Math.max(used.sequence, piece.header.sequence);
        used.version = Math.max(used.version, piece.header.version);
        used.time = Math.max(used.time, object.to.time);
        break;
      }
    }
    return used;
  }

  /** The original may have got further than it has shipped. Its fencing tokens and positions must not come to mean other writes. */
  async #beginOwnHistory(engine: SingleNodeEngine, { line }: Branch, used: Used): Promise<void> {
    // No write may follow the mark of a replica. It skips ahead when it leaves its cluster.
    if (engine.system(REPLICA_KEYS.system).has(REPLICA_KEYS.mark)) return;
    new ShippingPort(engine).save(0, { family: parseLine(line).family });
    const { now } = this.#goal;
    const skip = SKIP_MIN + SKIP_PER_MS * Math.max(0, now - Math.max(used.time, SKIP_SINCE));
    const past = (last: number): number =>
      Math.min(Number.MAX_SAFE_INTEGER, Math.max(last + skip, SKIP_PER_MS * (now - SKIP_SINCE)));
    const [sequence, version] = [engine.latestSequence(), engine.latestVersion()];
    await skipAhead(engine, past(Math.max(sequence, used.sequence)), past(Math.max(version, used.version)));
  }

  #report(engine: SingleNodeEngine, branch: Branch, time: number): RestoreReport {
    const losses = [...this.#unusable.values()];
    return {
      at: new Date(time),
      line: branch.id,
      entries: engine.size,
      hasValuesOutside: engine.stats().hasValuesOutside,
      damaged: losses.map(({ details }) => details['object'] as string),
      warnings: [
        `API keys and tokens that were revoked after ${shownTime(time)} work again, as do the passwords of that time.`,
        ...losses.map(({ message }) => `An older snapshot was used, since ${message}.`),
      ],
    };
  }
}

/** Reads the new store back, in slices: a restore may run beside a store that serves. */
async function requireWhole(engine: SingleNodeEngine, signal: AbortSignal | undefined): Promise<void> {
  await engine.flush();
  const { findings } = await engine.verify({ signal });
  const path = findings[0]?.path;
  if (path === undefined) return;
  throw new CodedError('STORAGE_CORRUPT', `${path} does not read back as it was written`, {
    details: { path },
  });
}

function withRestorable(loss: CodedError, time: number | undefined): CodedError {
  const rest =
    time === undefined
      ? 'no earlier time of this line can be restored'
      : `the latest time before it that can be restored is ${shownTime(time)}`;
  const details = { ...loss.details, ...(time !== undefined && { restorableAt: time }) };
  return backupFailure('BACKUP_DAMAGED', `${loss.message}; ${rest}`, details);
}

/** Infinite for the last commit. Throws a `TypeError` or `RangeError`. */
function timeOf(at: RestorePoint['at']): number {
  if (at === undefined) return Infinity;
  if (typeof at !== 'string' && typeof at !== 'number' && !(at instanceof Date))
    throw new ArgumentTypeError(`expected at to be a Date, a number or a text, got ${shown(at)}`);
  const time = new Date(at).getTime();
  const [, day, dayOfMonth] = typeof at === 'string' ? (ISO_TIME.exec(at) ?? []) : [];
  // `Date` takes the 30th of February for a day in March.
  const isSound = typeof at !== 'string' || new Date(day ?? '').getUTCDate() === Number(dayOfMonth);
  if (isSound && !Number.isNaN(time)) return time;
  throw new ArgumentRangeError(
    `expected at to be a time with a zone, such as 2026-12-24T09:30:00Z, got ${shown(at)}`,
  );
}
