/** An estimate of the time of a store on another machine, by which entries expire. Replies keep it within one round trip of the truth. */
import { realTime } from './real-time.ts';

export class RemoteClock {
  /** The store's time minus the monotonic time here. */
  #offsetMs = Number.NEGATIVE_INFINITY;
  /** The same for the system clock, which also advances while a machine is suspended, and is trusted until a reply refutes it. */
  #systemOffsetMs = 0;

  /** Never ahead of the store, as long as its clock is not set back. */
  earliest(): number {
    return Math.floor(realTime.now() + this.#offsetMs);
  }

  /** If the two clocks here disagree, the later time: a `ttl` that counts from an earlier one could be over at once. */
  now(): number {
    return Math.max(this.earliest(), Math.floor(Date.now() + this.#systemOffsetMs));
  }

  /** The store has read `time` between `sentAt`, a monotonic time, and now. */
  observe(time: number, sentAt: number): void {
    const [systemTime, now] = [Date.now(), realTime.now()];
    const isPossible = (estimate: number): boolean => estimate >= time && estimate <= time + 1 + now - sentAt;
    if (!isPossible(now + this.#offsetMs)) this.#offsetMs = time - now;
    if (!isPossible(systemTime + this.#systemOffsetMs))
      this.#systemOffsetMs = now + this.#offsetMs - systemTime - 1;
  }
}
