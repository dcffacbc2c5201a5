/**
 * Takes jobs from workers that have stopped renewing their leases. The clocks of workers need not agree: a lease has run out when
 * the store's own time says so, or when its key has not changed for that long by the monotonic clock here.
 */
import { runOf, RUNNING, textOf, type JobState } from './job-key.ts';
import { leaseLost, type StoredJobs } from './stored-jobs.ts';
import { inBackground } from '@htkv/store/internal';

/** A key that is written only to read its timestamp. */
const CLOCK = 'clock';
const CLOCK_TTL_MS = 5_000;
/** Covers the rounding of clocks. */
const MARGIN_MS = 10;
/** How soon the leases are read after a job was seen. Another worker may have taken it, with a shorter lease than this one's. */
const CHECK_MS_MAX = 5_000;

export class Recovery {
  /** The monotonic time at which {@link run} is due; infinite while no job can be running. */
  dueAt = 0;
  readonly #jobs: StoredJobs;
  readonly #onLost: (job: JobState, error: Error) => void;
  /** When each running key was first seen with its version. */
  #seen = new Map<string, { readonly version: number; readonly since: number }>();

  /** `onLost` reports the failed attempt, which its own worker may never do. */
  constructor(jobs: StoredJobs, onLost: (job: JobState, error: Error) => void) {
    this.#jobs = jobs;
    this.#onLost = onLost;
  }

  /** A job may have begun since the last run. */
  expectLease(): void {
    this.dueAt = Math.min(this.dueAt, performance.now() + Math.min(this.#jobs.rules.leaseMs, CHECK_MS_MAX));
  }

  async run(): Promise<void> {
    this.dueAt = Infinity;
    const entries = await this.#jobs.store.fullEntries({ prefix: RUNNING }).toArray();
    const [before, now] = [this.#seen, performance.now()];
    let storeTime: Promise<number> | undefined;
    this.#seen = new Map();
    await Promise.all(
      entries.map(async ([bytes, { version, timestamp }]) => {
        const key = textOf(bytes);
        const { leaseMs, job } = runOf(key);
        const since = before.get(key)?.version === version ? before.get(key)!.since : now;
        this.#seen.set(key, { version, since });
        const endsAt = timestamp + leaseMs + MARGIN_MS;
        // The system's clock only says when it is worth asking the store.
        const time = Date.now() < endsAt ? Date.now() : await (storeTime ??= this.#storeTime());
        const leftMs = Math.min(endsAt - time, since + leaseMs + MARGIN_MS - now);
        if (leftMs > 0) this.dueAt = Math.min(this.dueAt, now + leftMs);
        else await this.#recover(key, version, job);
      }),
    );
  }

  async #recover(key: string, version: number, job: JobState): Promise<void> {
    const error = leaseLost('its worker exited or stalled');
    if ((await this.#jobs.recover(key, version, job, error)) === 'lost') this.expectLease();
    else this.#onLost(job, error);
  }

  /** A time that the store has reached; 0 if it takes no write. */
  async #storeTime(): Promise<number> {
    const { store } = this.#jobs;
    await store
      .put(CLOCK, '', inBackground({ ttl: CLOCK_TTL_MS, durability: 'memory' }))
      .catch(() => undefined);
    return (await store.getEntry(CLOCK))?.timestamp ?? 0;
  }
}
