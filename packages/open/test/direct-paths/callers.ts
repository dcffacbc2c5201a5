/** Concurrent callers that run one step at a time, and the time that they see. Nothing in their order depends on the machine. */
import type { Random } from '@htkv/development/damage';
import { CallOrder } from '@htkv/documents/internal';
import { KeyQueues, realTime, Reservations } from '@htkv/store/internal';
import { vi } from 'vitest';

/** Those of reservations and of the queues of keys. Shorter ones belong to commits, which real files wait for. */
const TIMER_MS_MIN = 50;
const START = 1_800_000_000_000;

export interface CallResult {
  readonly call: string;
  /** The number of the step. */
  endedIn?: number;
  result?: unknown;
  error?: Record<string, unknown>;
}

interface Stopped {
  readonly ticket: number;
  readonly resume: () => void;
}

export class Callers implements Disposable {
  readonly results: CallResult[] = [];
  /** The name of the call that is being made, until it first awaits. */
  starting: string | undefined;
  readonly #paused: Stopped[] = [];
  /** Callers whose part has ended after a wait. They continue before the step ends. */
  readonly #held: Stopped[] = [];
  readonly #timers = new Set<{ readonly at: number; readonly task: () => void }>();
  #now = START;
  #step = 0;
  #tickets = 0;
  #waiting = 0;

  constructor() {
    const { later } = realTime;
    vi.spyOn(Date, 'now').mockImplementation(() => this.#now);
    // Queues tidy up at random.
    vi.spyOn(Math, 'random').mockReturnValue(0.5);
    vi.spyOn(realTime, 'now').mockImplementation(() => this.#now - START);
    vi.spyOn(realTime, 'later').mockImplementation((delayMs, task) => {
      if (delayMs < TIMER_MS_MIN) return later(delayMs, task);
      const timer = { at: this.#now + delayMs, task };
      this.#timers.add(timer);
      return () => void this.#timers.delete(timer);
    });
    this.#pauseAfter(KeyQueues.prototype, 'join');
    this.#pauseAfter(Reservations.prototype, 'reserve');
    this.#pauseAfter(Reservations.prototype, 'admit');
    this.#pauseBeforeStart('run', 2);
    this.#pauseBeforeStart('clear', 1);
  }

  get paused(): number {
    return this.#paused.length;
  }

  /** Whether any caller waits for its turn with a key, or for a reservation. */
  get areWaiting(): boolean {
    return this.#waiting > 0;
  }

  /** Resolves when the call has ended. */
  async start(name: string, call: (pause: () => Promise<void>) => Promise<unknown>): Promise<void> {
    const ticket = (this.#tickets += 1);
    const record: CallResult = { call: `${this.#step}: ${name}` };
    this.results.push(record);
    try {
      record.result = await this.#begin(name, () => call(() => this.#pause(ticket)));
    } catch (error) {
      const { name: type, code, message, key, index, details } = error as Record<string, unknown>;
      record.error = { type, code, message, key, index, details };
    }
    record.endedIn = this.#step;
  }

  /**
   * Makes a call that is part of another. If it had to wait, the updates queued behind it end together with it, and may be parts too.
   * So its caller continues only after those updates, and not at the same time as their callers.
   */
  async makePart(name: string, call: () => Promise<unknown>): Promise<unknown> {
    const [ticket, step] = [(this.#tickets += 1), this.#step];
    try {
      return await this.#begin(name, call);
    } finally {
      if (this.#step !== step) await new Promise<void>((resume) => void this.#held.push({ ticket, resume }));
    }
  }

  resumeOne(random: Random): void {
    this.#paused.sort(byTicket);
    this.#paused.splice(random.below(this.#paused.length), 1)[0]!.resume();
  }

  /** Moves the clock. Timers that are due run when the step ends. */
  pass(ms: number): void {
    this.#now += ms;
  }

  /** Resolves when every caller has ended, pauses, or waits for one that does. */
  async endStep(): Promise<void> {
    await this.#settle();
    for (const timer of this.#timers) {
      if (timer.at > this.#now) continue;
      this.#timers.delete(timer);
      timer.task();
      await this.#settle();
    }
    this.#step += 1;
  }

  async finishAll(random: Random): Promise<void> {
    while (this.paused > 0 || this.areWaiting) {
      // A reservation that the owner has made for a refused write may end only by its timer.
      if (this.paused === 0) this.pass(TIMER_MS_MIN);
      else this.resumeOne(random);
      await this.endStep();
    }
  }

  [Symbol.dispose](): void {
    vi.restoreAllMocks();
  }

  #begin(name: string, call: () => Promise<unknown>): Promise<unknown> {
    this.starting = name;
    try {
      return call();
    } finally {
      this.starting = undefined;
    }
  }

  async #settle(): Promise<void> {
    await settle();
    while (this.#held.length > 0) {
      this.#held.sort(byTicket).shift()!.resume();
      await settle();
    }
  }

  #pause(ticket: number): Promise<void> {
    return new Promise((resume) => void this.#paused.push({ ticket, resume }));
  }

  /** The same for a call that has waited for earlier ones of its key. Its argument `at` starts it. */
  #pauseBeforeStart(name: 'run' | 'clear', at: number): void {
    const methods = CallOrder.prototype as unknown as Record<
      string,
      (...given: unknown[]) => Promise<unknown>
    >;
    const original = methods[name]!;
    const pausing = (start: () => Promise<unknown>): (() => Promise<unknown>) => {
      const [ticket, step] = [(this.#tickets += 1), this.#step];
      const begin = (): Promise<unknown> => {
        this.#waiting -= 1;
        return start();
      };
      this.#waiting += 1;
      return () => (this.#step === step ? begin() : this.#pause(ticket).then(begin));
    };
    vi.spyOn(methods, name).mockImplementation(function (this: unknown, ...given) {
      return original.apply(this, given.with(at, pausing(given[at] as () => Promise<unknown>)));
    });
  }

  /** Callers that are woken together would race, and the shorter path would win. So they pause first. */
  #pauseAfter(prototype: object, name: string): void {
    const methods = prototype as Record<string, (...given: unknown[]) => Promise<unknown>>;
    const original = methods[name]!;
    const wait = async (self: unknown, given: unknown[]): Promise<unknown> => {
      const [ticket, step] = [(this.#tickets += 1), this.#step];
      this.#waiting += 1;
      try {
        return await original.apply(self, given);
      } finally {
        if (this.#step !== step) await this.#pause(ticket);
        this.#waiting -= 1;
      }
    };
    vi.spyOn(methods, name).mockImplementation(function (this: unknown, ...given) {
      return wait(this, given);
    });
  }
}

function byTicket(one: Stopped, other: Stopped): number {
  return one.ticket - other.ticket;
}

async function settle(): Promise<void> {
  do await realTime.nextTurn();
  while (process.getActiveResourcesInfo().includes('Immediate'));
}
