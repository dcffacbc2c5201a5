/**
 * Lets a thread's attempts on one store run one at a time for as long as they wait for nothing but microtasks. Most callbacks await
 * only their own reads, and would conflict only because the microtask queue interleaves them.
 *
 * A turn ends with the attempt's commit, or once the attempt has been idle for some microtasks. It then continues beside the others.
 * So nothing waits for a callback that waits, and the conditions of a commit remain what makes it correct.
 */
import type { Awaitable } from '../base/awaitable.ts';
import { isSameKey } from '../base/by-key.ts';
import type { PendingCalls } from '../base/pending-calls.ts';
import { realTime } from '../base/real-time.ts';
import type { UsedKey } from './footprint.ts';
import { LostKeys } from './lost-keys.ts';
import { WaitingSteps } from './waiting-steps.ts';

/** Twice what the library's own calls take between two reads. An attempt that waits for anything else costs so many microtasks. */
const IDLE_MICROTASKS = 32;
/** More than a call that has waited takes to settle. */
const REACTION_MICROTASKS = 8;
/** A callback may keep reading until another transaction has done something. */
const MICROTASKS_MAX = 8192;
/** A store in this thread commits without waiting, so a burst would otherwise hold the event loop until its end. */
const STARTS_BEFORE_YIELDING = 256;
const RESOLVED = Promise.resolve();

const queues = new WeakMap<object, TurnQueue>();

/** The calls of an attempt that waits for its turn. They keep their order. */
export interface WaitingCalls {
  /** Runs `step` at the turn, or before an update that does not wait. Either way, it settles after the turn has begun. */
  later<Result>(step: () => Awaitable<Result>): Promise<Result>;
}

/** The turn of one attempt. */
export class Turn implements WaitingCalls {
  /** Set while it is in the queue. */
  waiting: Promise<void> | undefined;
  /** Whether the attempt has ended. */
  isOver = false;
  /** The key of the latest update in its turn. */
  updatedKey: Uint8Array | undefined;
  /** The one behind it in the queue. */
  next: Turn | undefined;
  readonly #store: object;
  #queue: TurnQueue | undefined;
  #isTaken = false;
  /** Set while an update runs that does not wait for it. */
  #isUpdating = false;
  /** Set once an update has had to wait. Later ones stay behind it. */
  #hasBusyKey = false;
  #start: (() => void) | undefined;
  #endPending: (() => void) | undefined;
  #steps: WaitingSteps | undefined;

  /** Turns with the same `store` follow each other. */
  constructor(store: object) {
    this.#store = store;
  }

  /** Whether a read has to {@link take} it first. */
  get isNeeded(): boolean {
    return !this.#isTaken && !this.#isUpdating;
  }

  get waitingCalls(): WaitingCalls | undefined {
    return this.waiting === undefined || this.#isUpdating ? undefined : this;
  }

  /** For a first attempt. If it has to wait, it is among the `pending` calls until its turn is over. */
  take(pending: PendingCalls | undefined): void {
    this.#isTaken = true;
    if ((this.#queue ??= queueOf(this.#store)).runIfIdle(this)) return;
    this.#endPending = pending?.begin();
    void this.queue(false);
  }

  later<Result>(step: () => Awaitable<Result>): Promise<Result> {
    return (this.#steps ??= new WaitingSteps()).add(step, this.waiting!);
  }

  /**
   * Unless another attempt is updating the same key, an update does not wait, so that its callback runs while the program's variables
   * still have their values. Call {@link endUpdate} when the update returns.
   */
  beginUpdate(key: Uint8Array, pending: PendingCalls | undefined): void {
    const queue = (this.#queue ??= queueOf(this.#store));
    if (this.#isTaken ? this.waiting === undefined : queue.isIdle) {
      this.updatedKey = key;
      return;
    }
    if (this.#hasBusyKey) return;
    const lost = queue.lostKeys.find(key);
    this.#hasBusyKey =
      queue.isUpdatedInTurn(key) || (lost?.updater?.isOver === false && lost.updater !== this);
    if (lost !== undefined) lost.updater = this;
    if (this.#hasBusyKey) return;
    // Further updates of the key are likely, and must queue behind this one.
    if (lost !== undefined && !this.#isTaken) this.take(pending);
    this.#isUpdating = true;
    this.#steps?.runEarly();
  }

  endUpdate(): void {
    this.#isUpdating = false;
  }

  /** For a retry, which counts towards the next yield even if no other is waiting. Others wait for one that `isUrgent`. */
  queue(isUrgent: boolean): Promise<void> {
    this.#isTaken = true;
    const waiting = (this.waiting = new Promise<void>((resolve) => void (this.#start = resolve)));
    // Until the reactions run, a call that did not wait would overtake them.
    void waiting.then(() => (this.waiting = undefined));
    (this.#queue ??= queueOf(this.#store)).add(this, isUrgent);
    return waiting;
  }

  /** For an attempt that has ended while it waits. The reactions to its calls come first, as they do for one that never waited. */
  async afterCalls(): Promise<void> {
    await this.waiting;
    for (let microtask = 0; microtask < REACTION_MICROTASKS; microtask += 1) await RESOLVED;
  }

  /** Call it when the attempt reads or writes. */
  prolong(): void {
    this.#queue?.prolong(this);
  }

  /** Call it if the commit was refused. */
  noteLoss(written: readonly UsedKey[]): void {
    this.#queue?.lostKeys.add(written);
  }

  /** Idempotent. */
  end(): void {
    this.isOver = true;
    this.#queue?.end(this);
  }

  /** Called by the queue. */
  onStart(): void {
    this.#start!();
  }

  /** Called by the queue, once. */
  onEnd(): void {
    this.#endPending?.();
  }
}

function queueOf(store: object): TurnQueue {
  let queue = queues.get(store);
  if (queue === undefined) queues.set(store, (queue = new TurnQueue()));
  return queue;
}

class TurnQueue {
  readonly lostKeys: LostKeys = new LostKeys();
  #running: Turn | undefined;
  #first: Turn | undefined;
  #last: Turn | undefined;
  /** The microtasks for which others have waited for `#running`, and their number at its last call. */
  #microtasks = 0;
  #calledAt = 0;
  #isWatching = false;
  /** The attempts that have left the queue since the event loop last ran. */
  #starts = 0;

  get isIdle(): boolean {
    return this.#running === undefined && this.#first === undefined;
  }

  isUpdatedInTurn(key: Uint8Array): boolean {
    const updated = this.#running?.updatedKey;
    return updated !== undefined && isSameKey(updated, key);
  }

  runIfIdle(turn: Turn): boolean {
    if (!this.isIdle) return false;
    this.#run(turn);
    return true;
  }

  add(turn: Turn, isUrgent: boolean): void {
    if (this.#first === undefined) this.#first = this.#last = turn;
    else if (isUrgent) [turn.next, this.#first] = [this.#first, turn];
    else this.#last = this.#last!.next = turn;
    if (this.#running === undefined) this.#startNext();
    else this.#beginWatching();
  }

  prolong(turn: Turn): void {
    if (this.#running === turn) this.#calledAt = this.#microtasks;
  }

  end(turn: Turn): void {
    if (this.#running === turn) this.#startNext();
  }

  #run(turn: Turn): void {
    this.#running = turn;
    this.#microtasks = this.#calledAt = 0;
  }

  #startNext(): void {
    this.#running?.onEnd();
    this.#running = undefined;
    const turn = this.#first;
    if (turn === undefined || this.#starts === STARTS_BEFORE_YIELDING) return;
    if ((this.#starts += 1) === 1) realTime.soon(this.#afterYielding);
    this.#first = turn.next;
    if (this.#first === undefined) this.#last = undefined;
    turn.next = undefined;
    this.#run(turn);
    turn.onStart();
    this.#beginWatching();
  }

  readonly #afterYielding = (): void => {
    this.#starts = 0;
    this.#startNext();
  };

  #beginWatching(): void {
    if (this.#isWatching || this.#running === undefined || this.#first === undefined) return;
    this.#isWatching = true;
    void RESOLVED.then(this.#watch);
  }

  /** Counts microtasks instead of waiting until none is left, because a program may keep that from happening. */
  readonly #watch = (): void => {
    this.#isWatching = false;
    if (this.#first === undefined) return;
    const microtasks = (this.#microtasks += 1);
    if (microtasks - this.#calledAt > IDLE_MICROTASKS || microtasks > MICROTASKS_MAX) this.#startNext();
    else this.#beginWatching();
  };
}
