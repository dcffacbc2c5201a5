/** The chains of a replica's latest marks, so that it can be compared with a node that is a little behind. */

const MARKS_PER_GENERATION = 4_096;

export class RecentChains {
  #newer = new Map<number, number>();
  #older = new Map<number, number>();

  add(index: number, chain: number): void {
    if (this.#newer.size === MARKS_PER_GENERATION) [this.#older, this.#newer] = [this.#newer, new Map()];
    this.#newer.set(index, chain);
  }

  /** The chain at `index`; undefined if there was no mark there, or it is too old. */
  at(index: number): number | undefined {
    return this.#newer.get(index) ?? this.#older.get(index);
  }
}
