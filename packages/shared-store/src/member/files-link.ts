/**
 * The link of a read-only member that reaches no owner. A private engine answers its requests, and shows the files as they were when it
 * was opened. Once they have changed, the link ends as that to an owner does, and the requests go to the next one.
 */
import type { SingleNodeEngine } from '@htkv/engine';
import { heldSnapshotOf, isDamage, isMissingFile, systemKeysOf } from '@htkv/engine/internal';
import type { Commit } from '@htkv/store';
import { PendingCalls, realTime, Reservations, type SnapshotRead } from '@htkv/store/internal';

import { ChangeWriter } from '../cache/change-file.ts';
import { Session } from '../owner/session.ts';
import { OwnerGone, type Link, type Request } from '../protocol/requests.ts';
import type { LogMark } from './log-mark.ts';

/** How often a waiting watch checks the files, unless opening takes more than a tenth of that. */
const POLL_MS_MIN = 100;

export class FilesLink implements Link {
  /** Its engine must not be used without a request. */
  readonly isRemote = true;
  readonly uncertainUpToVersion: number | undefined;
  readonly #engine: SingleNodeEngine;
  readonly #session: Session;
  readonly #mark: LogMark;
  readonly #onGone: () => void;
  readonly #pollMs: number;
  readonly #running = new PendingCalls();
  /** The held states, for which the engine stays open when the link has become outdated. */
  readonly #kept = new PendingCalls();
  #cancelPoll: (() => void) | undefined;
  #watchCount = 0;
  #closing: Promise<void> | undefined;
  #isClosed = false;

  /** `engine` is read-only, and was opened after `mark` was made. */
  constructor(engine: SingleNodeEngine, dataDir: string, mark: LogMark, onGone: () => void) {
    const { clean, milliseconds } = engine.stats().recovery;
    mark.noteOpened(clean);
    this.uncertainUpToVersion = engine.supports.uncertainUpToVersion;
    this.#engine = engine;
    this.#mark = mark;
    this.#onGone = onGone;
    this.#pollMs = Math.max(POLL_MS_MIN, 10 * milliseconds);
    const owner = {
      engine,
      reservations: new Reservations(),
      changes: new ChangeWriter(engine, () => dataDir),
      askBackup: async () => undefined,
      hasGuests: () => false,
      isWithdrawn: () => false,
    };
    this.#session = new Session(owner, false);
  }

  now(): number {
    return this.#isClosed ? 0 : this.#session.now;
  }

  requireCurrent(request: Request): void {
    if (this.#closing !== undefined || (beginsRead(request) && this.#endIfOutdated())) throw new OwnerGone();
  }

  /** While it closes, it still answers the reads that it was opened for, so that no writer can keep them from finishing. */
  call(request: Request): Promise<unknown> {
    const isKept = 'opens' in request && !request.opens && !this.#kept.isEmpty;
    const isGone = request.type === 'watch' ? this.#closing !== undefined : this.#isClosed && !isKept;
    return isGone ? Promise.reject(new OwnerGone()) : this.#running.add(this.#answer(request));
  }

  releaseSnapshot(snapshot: number): void {
    this.#session.releaseSnapshot(snapshot);
  }

  keep(): () => void {
    return this.#kept.begin();
  }

  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    this.#cancelPoll?.();
    await realTime.nextTurn();
    this.#isClosed = true;
    await this.#session.reportPositions();
    await this.#running.settled();
    const end = async (): Promise<void> => {
      this.#session.end();
      await this.#engine.close();
    };
    if (this.#kept.isEmpty) return end();
    // The next link must not wait for a loop, whose body may be waiting for that link.
    this.#session.endWatches();
    void this.#kept
      .settled()
      .then(end)
      .catch(() => undefined);
  }

  async #answer(request: Request): Promise<unknown> {
    const isWatch = request.type === 'watch';
    if (isWatch) this.#watchCount += 1;
    if (isWatch) this.#cancelPoll ??= realTime.whenever(this.#pollMs, this.#poll);
    try {
      const isCheck = request.type === 'commit' && request.commands.length === 0;
      return isCheck ? this.#check(request) : await this.#session.answer(request);
    } catch (error) {
      // Compaction may have removed a file since the opening.
      throw (isMissingFile(error) || isDamage(error)) && this.#endIfOutdated() ? new OwnerGone() : error;
    } finally {
      if (isWatch) this.#watchCount -= 1;
    }
  }

  /** A transaction checks its reads with an empty commit, which a read-only engine would refuse. */
  #check({ options, isSystem }: Request & { readonly type: 'commit' }): Commit {
    const engine = this.#engine;
    const held = heldSnapshotOf(isSystem ? systemKeysOf(engine) : engine);
    const basis = {
      conditions: options.conditions ?? [],
      ranges: options.ranges ?? [],
    } as SnapshotRead['basis'];
    const applied = held.read({ keys: [], basis }) !== 'lost';
    held.release();
    return { applied, outcomes: [], existed: [], versions: [], sequence: engine.latestSequence() };
  }

  readonly #poll = (): void => {
    const isNeeded = this.#watchCount > 0 && !this.#endIfOutdated();
    this.#cancelPoll = isNeeded ? realTime.whenever(this.#pollMs, this.#poll) : undefined;
  };

  #endIfOutdated(): boolean {
    if (this.#closing === undefined && this.#mark.isOutdated) {
      void this.close();
      this.#onGone();
    }
    return this.#closing !== undefined;
  }
}

/** The rest of a transaction or a range keeps its state, instead of opening the store again for each step. */
function beginsRead(request: Request): boolean {
  if (request.type === 'snapshot') return request.basis !== undefined;
  if (request.type === 'watch') return request.first !== undefined;
  return request.type !== 'unwatch' && request.type !== 'release' && !('isContinued' in request);
}
