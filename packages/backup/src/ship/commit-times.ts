/**
 * When commits were made. The log only has the timestamps of writes, which a caller may choose, as an import does. So the
 * store's last sequence is noted at every interval, and a timestamp counts only if it is between the two notes around it.
 */

interface Sighting {
  readonly sequence: number;
  /** The store had reached the sequence by this time, and had not passed it at `lastAt`. */
  readonly reachedBy: number;
  lastAt: number;
}

/** Beyond this, as while the bucket is away for a day, every second one is dropped. */
const SIGHTINGS_MAX = 100_000;

export class CommitTimes {
  /** The commit that {@link seek} was last called for was made between these times. */
  earliest = 0;
  latest = 0;
  #sightings: Sighting[] = [];
  #next = 0;
  /** The last sequence for which both times hold. */
  #upTo = 0;

  /** The store's last sequence, between two readings of its clock. */
  note(before: number, sequence: number, after: number): void {
    const last = this.#sightings.at(-1);
    if (last?.sequence === sequence) last.lastAt = before;
    else this.#sightings.push({ sequence, reachedBy: after, lastAt: before });
    if (this.#sightings.length < SIGHTINGS_MAX) return;
    this.#sightings = this.#sightings.filter((_, index) => index % 2 === 1);
    this.rewind(0);
  }

  /** Goes on with the commits after `sequence`, and forgets the earlier ones. */
  rewind(sequence: number): void {
    const passed = this.#sightings.findLastIndex((each) => each.sequence <= sequence);
    this.#sightings.splice(0, Math.max(0, passed));
    this.#next = 0;
    this.#upTo = 0;
  }

  /** Sequences come in order, and none is beyond the last one noted. */
  seek(sequence: number): void {
    if (sequence <= this.#upTo) return;
    const sightings = this.#sightings;
    while (sightings[this.#next]!.sequence < sequence) this.#next += 1;
    this.earliest = sightings[this.#next - 1]?.lastAt ?? 0;
    this.latest = sightings[this.#next]!.reachedBy;
    this.#upTo = sightings[this.#next]!.sequence;
  }
}
