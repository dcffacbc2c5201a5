/** What all handles of one store share in this thread: the order of commits, the feed, the clock and the removal of old rows. */
import type { Commit } from '@htkv/store';
import { EmptyPosition, realTime, reasonOf, RemoteClock, warnOnce } from '@htkv/store/internal';

import { numbersOf, type Parameter, type Row } from '../base/wire.ts';
import { EMPTY_PLAN, type CommitPlan } from '../commit/commit-plan.ts';
import { CommitSender, type SenderContext } from '../commit/commit-sender.ts';
import { GroupItems } from '../commit/group-items.ts';
import type { Routine, Routines } from '../connection/routines.ts';
import { Feed } from '../watch/feed.ts';
import type { Settled, WatchedStore } from '../watch/postgres-watch.ts';

/** Once it has the call, the database finishes it without the client. */
const TIDY_PATIENCE_MS = 500;

export class Session implements SenderContext, WatchedStore {
  readonly routines: Routines;
  readonly clock: RemoteClock = new RemoteClock();
  readonly emptyPosition: EmptyPosition = new EmptyPosition();
  readonly sender: CommitSender = new CommitSender(this);
  readonly feed: Feed;
  /** Set while watches look for their start, which no later call may overtake. */
  barrier: Promise<unknown> | undefined;
  /** The start that has not been asked for yet. A watch that joined an earlier request could report earlier writes. */
  #nextStart: Promise<number> | undefined;
  /** The position of the last group of this thread. */
  #ownFlush = 0;
  #tidying: Promise<void> | undefined;
  #isClosed = false;

  constructor(routines: Routines) {
    this.routines = routines;
    this.feed = new Feed(routines);
  }

  now(): number {
    return this.clock.now();
  }

  /** Calls a routine that reads entries. Its rows show only what is durable. */
  async read(routine: Routine, values: readonly Parameter[], isLong = false): Promise<readonly Row[]> {
    const { routines } = this;
    const terms = { isLong, deadline: realTime.now() + routines.database.timeoutMs };
    if (this.barrier !== undefined) await this.barrier;
    for (;;) {
      const rows = await routines.call(routine, values, terms);
      const unflushed = rows[0]?.at(-1) ?? null;
      if (unflushed === null) return rows;
      if (Number(unflushed) === this.#ownFlush || (await routines.call('await', [unflushed]))[0]![0] === 't')
        return rows.slice(1);
    }
  }

  /** A commit without commands. Its sequence is the last durable position. */
  async check(plan: CommitPlan): Promise<Commit<number>> {
    if (this.barrier !== undefined) await this.barrier;
    return this.#check(plan);
  }

  readClock(): Promise<unknown> {
    return this.#check(EMPTY_PLAN);
  }

  startWatch(): Promise<number> {
    if (this.#nextStart !== undefined) return this.#nextStart;
    const start = (this.#nextStart = Promise.resolve().then(async () => {
      this.#nextStart = undefined;
      return (await this.#check(EMPTY_PLAN)).sequence;
    }));
    const barrier = (this.barrier = Promise.allSettled([this.barrier, start]).finally(() => {
      if (this.barrier === barrier) this.barrier = undefined;
    }));
    return start;
  }

  async settle(): Promise<Settled> {
    const sentAt = realTime.now();
    const [time, sequence] = (await this.routines.call('settle', []))[0]!.map(Number);
    this.clock.observe(time!, sentAt);
    return { time: time!, sequence: sequence! };
  }

  onFlushed(sequence: number, isTidyDue: boolean): void {
    this.#ownFlush = sequence;
    this.feed.noteFlushed(sequence);
    if (isTidyDue) this.#tidying ??= this.#tidy();
  }

  /** A process that lives for only one write still does its share of tidying. */
  async close(): Promise<void> {
    this.#isClosed = true;
    if (this.#tidying === undefined) return;
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancelTimer = realTime.later(TIDY_PATIENCE_MS, resolve);
    await Promise.race([this.#tidying, promise]);
    cancelTimer();
  }

  async #check(plan: CommitPlan): Promise<Commit<number>> {
    const items = new GroupItems([plan]);
    const sentAt = realTime.now();
    const terms = { isLong: plan.ranges.length > 0 };
    const [time, flushed, outcomes] = (await this.routines.call('check', items.forCheck(), terms))[0]!;
    this.clock.observe(Number(time), sentAt);
    return items.results(numbersOf(outcomes), [], Number(flushed))[0]!;
  }

  async #tidy(): Promise<void> {
    try {
      let hasMore;
      do hasMore = (await this.routines.call('tidy', [], { isLong: true }))[0]![0] === 't';
      while (hasMore && !this.#isClosed);
    } catch (error) {
      if (!this.#isClosed)
        warnOnce('POSTGRES_NOT_TIDIED', `cannot remove old rows, so the tables grow: ${reasonOf(error)}`);
    }
    this.#tidying = undefined;
  }
}
