/**
 * Linearizable reads without a message. A lease record is a barrier that also makes its sender a holder, for whom the other
 * nodes wait as `lease-holders.ts` describes. A holder announces each index that it learns of, and its reads wait only until it
 * has applied that. Only reads renew the lease, so writes do not wait for a node that serves none.
 */
import { clusterFailure } from '../base/failure.ts';
import { encodeLease, LEASE_MS } from '../log/entry.ts';
import { encodeJson } from '../log/json-message.ts';
import type { Log } from '../log/log.ts';
import { Barriers } from './barriers.ts';
import type { Follower } from './follower.ts';
import { ANNOUNCEMENTS, type Announcement } from './lease-holders.ts';
import type { Tasks } from './tasks.ts';

/** The rest of a lease is the margin for clocks that run at different rates. */
const USABLE_MS = 0.9 * LEASE_MS;
const RENEW_AFTER_MS = 0.4 * LEASE_MS;
/** The other nodes may learn of a lease record later than its holder, and then wait for longer. */
const ANNOUNCE_MS = 2 * LEASE_MS;

export class ReadLease {
  /** The reads that have needed no barrier. */
  reads = 0;
  readonly #log: Log;
  readonly #follower: Follower;
  readonly #tasks: Tasks;
  readonly #epoch: number;
  readonly #requests: Barriers;
  /** When the lease was requested, by both clocks: the monotonic one stands still while the machine is suspended. */
  #requested = { at: -Infinity, systemTime: -Infinity };
  #isRequesting = false;
  #announcesUntil = -Infinity;
  #isAnnouncementDue = false;
  #isReleased = false;

  constructor(log: Log, follower: Follower, tasks: Tasks, epoch: number) {
    this.#log = log;
    this.#follower = follower;
    this.#tasks = tasks;
    this.#epoch = epoch;
    this.#requests = new Barriers((deadline) => this.#request(deadline), tasks);
    follower.onLastIndex = () => this.#scheduleAnnouncement();
  }

  /** Resolves when the replica has every write that was acknowledged before the call. Rejects as a barrier does. */
  async reach(deadline: number): Promise<void> {
    const follower = this.#follower;
    const { at, systemTime } = this.#requested;
    const ageMs = Math.max(this.#tasks.now() - at, this.#tasks.systemTime() - systemTime);
    if (ageMs >= USABLE_MS) return void (await this.#requests.pass(deadline));
    // If the renewal fails, the lease ends, and the next read reports why.
    if (ageMs >= RENEW_AFTER_MS && !this.#isRequesting) this.#requests.pass(deadline).catch(() => {});
    if (!(await follower.reach(follower.lastIndex, deadline)))
      throw clusterFailure(
        'CLUSTER_UNAVAILABLE',
        'this node cannot catch up with the log; try another node, and check the load and log connection of this one',
      );
    this.reads += 1;
  }

  /** Spares the others the wait for the end of the lease. No read may begin afterwards. */
  release(): void {
    this.#isReleased = true;
    if (this.#isAwaited) this.#announce();
  }

  /** Whether other nodes may be waiting for announcements. */
  get #isAwaited(): boolean {
    return this.#isRequesting || this.#tasks.now() < this.#announcesUntil;
  }

  async #request(deadline: number): Promise<number> {
    const requested = { at: this.#tasks.now(), systemTime: this.#tasks.systemTime() };
    this.#isRequesting = true;
    try {
      const index = await this.#follower.append(encodeLease(this.#epoch), deadline);
      this.#requested = requested;
      return index;
    } finally {
      this.#isRequesting = false;
      this.#announcesUntil = this.#tasks.now() + ANNOUNCE_MS;
    }
  }

  /** Records that arrive together share an announcement. */
  #scheduleAnnouncement(): void {
    if (this.#isAnnouncementDue || !this.#isAwaited) return;
    this.#isAnnouncementDue = true;
    queueMicrotask(() => {
      this.#isAnnouncementDue = false;
      this.#announce();
    });
  }

  #announce(): void {
    const index = this.#isReleased ? Number.MAX_SAFE_INTEGER : this.#follower.lastIndex;
    const message = encodeJson({ epoch: this.#epoch, index } satisfies Announcement);
    if (this.#log.broadcast !== undefined) this.#log.broadcast(ANNOUNCEMENTS, message);
    else this.#log.askAll(ANNOUNCEMENTS, message, LEASE_MS, () => true).catch(() => {});
  }
}
