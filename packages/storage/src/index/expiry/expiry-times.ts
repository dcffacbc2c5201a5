/**
 * Expiry times in milliseconds since the epoch, by record address. They are split into one small hash table
 * per 65,536 addresses, so that none takes long to grow. An entry takes 12 to 20 bytes; in a `Map` it
 * takes 67, and a `Map` is copied as a whole when it grows and holds at most 2^24.
 *
 * The times of system keys are kept as negative numbers, so that user keys can be counted alone.
 */

export function keptExpiry(expiry: number, system: true | undefined): number {
  return system === true ? -1 - expiry : expiry;
}

/** The time that {@link keptExpiry} was given. */
function timeOf(kept: number): number {
  return kept < 0 ? -1 - kept : kept;
}

/** A mebibyte of the log, with the default alignment. */
const PART_LOG2 = 16;
const UNIT_MASK = 2 ** PART_LOG2 - 1;
/** Looking at a part takes as long as testing so many times. */
const TESTS_PER_PART = 8;

const NO_ADDRESSES: Uint32Array = new Uint32Array();
/** Scratch space for the expired addresses of one part. */
let ofPart = NO_ADDRESSES;

export class ExpiryTimes implements Iterable<readonly [address: number, expiry: number]> {
  readonly #parts = new Map<number, ExpiryPart>();
  #size = 0;

  /** Addresses are unsigned 32-bit numbers. */
  static from(entries: Iterable<readonly [address: number, expiry: number]>): ExpiryTimes {
    const expiryTimes = new ExpiryTimes();
    for (const [address, expiry] of entries) expiryTimes.set(address, expiry);
    return expiryTimes;
  }

  get size(): number {
    return this.#size;
  }

  set(address: number, expiry: number): void {
    const name = address >>> PART_LOG2;
    let part = this.#parts.get(name);
    if (part === undefined) {
      part = new ExpiryPart();
      this.#parts.set(name, part);
    }
    const { count } = part;
    part.set(address & UNIT_MASK, expiry);
    this.#size += part.count - count;
  }

  delete(address: number): void {
    const name = address >>> PART_LOG2;
    const part = this.#parts.get(name);
    if (part === undefined) return;
    const { count } = part;
    part.delete(address & UNIT_MASK);
    this.#size += part.count - count;
    if (part.count === 0) this.#parts.delete(name);
  }

  /** Keys of one key space that have expired by `time`. O(expiry times), a nanosecond or two for each. */
  countUntil(time: number, system: true | undefined): number {
    const least = system === true ? keptExpiry(time, true) : 0;
    const most = system === true ? -1 : time;
    let count = 0;
    for (const part of this.#parts.values()) count += part.countBetween(least, most);
    return count;
  }

  /** False if {@link addressesUntil} would test more than `testsMax` times, or is known to find more than `most`. */
  hasFewUntil(time: number, testsMax: number, most: number): boolean {
    let [tests, found] = [this.#parts.size * TESTS_PER_PART, 0];
    for (const part of this.#parts.values()) {
      if (part.mayHaveExpired(time)) tests += part.slots;
      found += part.knownUntil(time);
      if (tests > testsMax || found > most) return false;
    }
    return true;
  }

  /**
   * Addresses of up to `most` records that have expired by `time`, one part after the other. A few nanoseconds for
   * each time in a part that has any.
   */
  addressesUntil(time: number, most: number = Infinity): Uint32Array {
    let addresses = NO_ADDRESSES;
    let count = 0;
    for (const [name, part] of this.#parts) {
      if (count >= most) break;
      if (!part.mayHaveExpired(time)) continue;
      const found = part.until(time, name << PART_LOG2);
      if (count + found > addresses.length) {
        const before = addresses;
        addresses = new Uint32Array(2 * (count + found));
        addresses.set(before);
      }
      if (found > 0) addresses.set(ofPart.subarray(0, found), count);
      count += found;
    }
    return addresses.subarray(0, Math.min(count, most));
  }

  /** All entries, in no order. */
  *[Symbol.iterator](): Generator<readonly [address: number, expiry: number], void, undefined> {
    for (const [name, part] of this.#parts) {
      for (const [unit, expiry] of part.entries()) yield [name * 2 ** PART_LOG2 + unit, expiry];
    }
  }
}

const FIRST_SLOTS = 16;
const GROWTH = 1.5;
const LOAD_MAX = 0.8;
/**
 * An odd number near 2^16 divided by the golden ratio: it spreads regular distances evenly (Fibonacci
 * hashing).
 */
const SPREAD = 40_503;

/**
 * The expiry times of one part, by the unit at which a record begins. Open addressing with linear probing;
 * deletion shifts entries back and leaves no tombstone.
 */
class ExpiryPart {
  count = 0;
  #units = new Uint16Array(FIRST_SLOTS);
  /** `NaN` marks a free slot. */
  #expiryTimes = new Float64Array(FIRST_SLOTS).fill(Number.NaN);
  /** A time that was searched for, how many have expired by then, and a time before which no other does. */
  #searchedAt = -Infinity;
  #expired = 0;
  #nextAt = Infinity;

  get slots(): number {
    return this.#units.length;
  }

  mayHaveExpired(time: number): boolean {
    return this.#expired > 0 || this.#nextAt <= time;
  }

  /** At least so many have expired by `time`. */
  knownUntil(time: number): number {
    return time >= this.#searchedAt ? this.#expired : 0;
  }

  set(unit: number, expiry: number): void {
    const slot = this.#slotOf(unit);
    if (this.#isFree(slot)) {
      if (this.count + 1 > this.#units.length * LOAD_MAX) {
        this.#grow();
        this.set(unit, expiry);
        return;
      }
      this.count += 1;
      this.#units[slot] = unit;
    } else this.#forget(slot);
    this.#expiryTimes[slot] = expiry;
    const time = timeOf(expiry);
    if (time <= this.#searchedAt) this.#expired += 1;
    else if (time < this.#nextAt) this.#nextAt = time;
  }

  delete(unit: number): void {
    let free = this.#slotOf(unit);
    if (this.#isFree(free)) return;
    this.count -= 1;
    this.#forget(free);
    // Entries that were displaced past the free slot move back into it.
    for (let slot = this.#next(free); !this.#isFree(slot); slot = this.#next(slot)) {
      const pushed = this.#distance(this.#home(this.#units[slot]!), slot);
      if (pushed < this.#distance(free, slot)) continue;
      this.#units[free] = this.#units[slot]!;
      this.#expiryTimes[free] = this.#expiryTimes[slot]!;
      free = slot;
    }
    this.#expiryTimes[free] = Number.NaN;
  }

  /**
   * Counts the times from `least` to `most`. Free slots do not count, since comparisons with `NaN` are false.
   */
  countBetween(least: number, most: number): number {
    const expiryTimes = this.#expiryTimes;
    let count = 0;
    for (let slot = 0; slot < expiryTimes.length; slot += 1) {
      if (expiryTimes[slot]! <= most && expiryTimes[slot]! >= least) count += 1;
    }
    return count;
  }

  /** Writes the addresses that have expired to {@link ofPart}, and returns their number. */
  until(time: number, first: number): number {
    const [units, expiryTimes] = [this.#units, this.#expiryTimes];
    if (ofPart.length < units.length) ofPart = new Uint32Array(units.length);
    const [found, least] = [ofPart, keptExpiry(time, true)];
    let count = 0;
    for (let slot = 0; slot < units.length; slot += 1)
      if (expiryTimes[slot]! <= time && expiryTimes[slot]! >= least) found[count++] = first | units[slot]!;
    if (time >= this.#nextAt) this.#noteSearch(time, count);
    return count;
  }

  *entries(): Generator<readonly [unit: number, expiry: number], void, undefined> {
    for (let slot = 0; slot < this.#units.length; slot += 1) {
      if (!this.#isFree(slot)) yield [this.#units[slot]!, this.#expiryTimes[slot]!];
    }
  }

  #noteSearch(time: number, expired: number): void {
    const expiryTimes = this.#expiryTimes;
    let nextAt = Infinity;
    for (let slot = 0; slot < expiryTimes.length; slot += 1) {
      const expiresAt = timeOf(expiryTimes[slot]!);
      if (expiresAt < nextAt && expiresAt > time) nextAt = expiresAt;
    }
    this.#searchedAt = time;
    this.#expired = expired;
    this.#nextAt = nextAt;
  }

  #forget(slot: number): void {
    if (timeOf(this.#expiryTimes[slot]!) <= this.#searchedAt) this.#expired -= 1;
  }

  /** The slot of the unit, or the free slot where it would go. */
  #slotOf(unit: number): number {
    let slot = this.#home(unit);
    while (!this.#isFree(slot) && this.#units[slot] !== unit) slot = this.#next(slot);
    return slot;
  }

  #home(unit: number): number {
    return ((Math.imul(unit, SPREAD) & UNIT_MASK) * this.#units.length) >>> PART_LOG2;
  }

  #next(slot: number): number {
    return slot + 1 === this.#units.length ? 0 : slot + 1;
  }

  #distance(from: number, to: number): number {
    return to >= from ? to - from : to - from + this.#units.length;
  }

  #isFree(slot: number): boolean {
    return Number.isNaN(this.#expiryTimes[slot]);
  }

  #grow(): void {
    const [units, expiryTimes] = [this.#units, this.#expiryTimes];
    const slots = Math.ceil(units.length * GROWTH);
    this.#units = new Uint16Array(slots);
    this.#expiryTimes = new Float64Array(slots).fill(Number.NaN);
    this.count = this.#expired = 0;
    for (let slot = 0; slot < units.length; slot += 1) {
      if (!Number.isNaN(expiryTimes[slot])) this.set(units[slot]!, expiryTimes[slot]!);
    }
  }
}
