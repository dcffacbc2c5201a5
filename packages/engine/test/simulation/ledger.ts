/**
 * The model of the simulation: a map, and the writes since the last durable one, each with what it replaced. After a
 * crash or a rollback the store must hold a prefix of those writes, with all that were acknowledged.
 */

export interface Stored {
  readonly value: string;
  readonly expiresAt: number;
}

/** A key with its new entry; undefined deletes it. */
export type Change = readonly [key: string, entry: Stored | undefined];

/** Changes that are made together or not at all. */
export interface Write {
  readonly id: number;
  readonly changes: readonly Change[];
  /** What the keys held before, in the reverse order. */
  readonly undo: readonly Change[];
  isLost: boolean;
}

/** The ids of the last writes that survive the end of the process, and a power failure. */
export interface Acknowledged {
  readonly os: number;
  readonly disk: number;
}

export class Ledger {
  readonly #entries = new Map<string, Stored>();
  readonly #now: () => number;
  #writes: Write[] = [];
  lastId = 0;
  acknowledged: Acknowledged = { os: 0, disk: 0 };

  constructor(now: () => number) {
    this.#now = now;
  }

  get(key: string): string | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && entry.expiresAt > this.#now() ? entry.value : undefined;
  }

  /** The keys that are present and begin with `prefix`, in order. */
  keys(prefix = ''): string[] {
    const now = this.#now();
    const keys: string[] = [];
    for (const [key, { expiresAt }] of this.#entries)
      if (expiresAt > now && key.startsWith(prefix)) keys.push(key);
    return keys.sort();
  }

  /** The entries that are present, in no order. */
  entries(): Change[] {
    return [...this.#entries].filter(([key]) => this.get(key) !== undefined);
  }

  add(changes: readonly Change[]): Write {
    this.lastId += 1;
    const write = { id: this.lastId, changes, undo: this.#apply(changes), isLost: false };
    this.#writes.push(write);
    return write;
  }

  /** Removes the last write, which the store has refused. */
  refuse(write: Write): void {
    if (this.#writes.at(-1) === write) this.#undoLast().isLost = true;
  }

  acknowledge(id: number, level: 'os' | 'disk'): void {
    const { os, disk } = this.acknowledged;
    this.acknowledged = { os: Math.max(os, id), disk: level === 'disk' ? Math.max(disk, id) : disk };
  }

  /** Forgets the writes that cannot be lost any more, and the entries that have expired for good. */
  trim(): void {
    this.#writes = this.#writes.filter(({ id }) => id > this.acknowledged.disk);
    if (this.#writes.length > 0) return;
    for (const key of this.#entries.keys()) if (this.get(key) === undefined) this.#entries.delete(key);
  }

  /**
   * Undoes as few of the writes after `floor` as give what `read` returns; throws if none do. With
   * `mayKeepLast`, the last write may have followed a rollback of those before it. Returns the writes that
   * were undone.
   */
  rewindTo(read: (key: string) => string | undefined, floor: number, mayKeepLast: boolean): Write[] {
    const keys = new Set(this.#writes.flatMap(({ changes }) => changes.map(([key]) => key)));
    const found = [...keys].map((key) => [key, read(key)] as const);
    const differing = (): string[] =>
      found.filter(([key, value]) => this.get(key) !== value).map(([key]) => key);
    const before = differing();
    const lost: Write[] = [];
    while (differing().length > 0) {
      if ((this.#writes.at(-1)?.id ?? 0) <= floor) {
        const shown = before.slice(0, 5).map((key) => key.slice(0, 24));
        throw new Error(`expected a prefix of the writes with all up to ${floor}; ${shown.join()} differ`);
      }
      lost.push(this.#undoLast());
      if (!mayKeepLast || lost.length < 2 || differing().length === 0) continue;
      const last = lost[0]!;
      const undo = this.#apply(last.changes);
      if (differing().length > 0) this.#apply(undo);
      else this.#writes.push({ ...lost.shift()!, undo });
    }
    return lost.toReversed();
  }

  /** Makes the writes again that {@link rewindTo} has returned. */
  replay(writes: readonly Write[]): void {
    for (const write of writes) this.#writes.push({ ...write, undo: this.#apply(write.changes) });
  }

  #undoLast(): Write {
    const write = this.#writes.pop()!;
    this.#apply(write.undo);
    return write;
  }

  #apply(changes: readonly Change[]): Change[] {
    const undo: Change[] = [];
    for (const [key, entry] of changes) {
      undo.push([key, this.#entries.get(key)]);
      if (entry === undefined) this.#entries.delete(key);
      else this.#entries.set(key, entry);
    }
    return undo.toReversed();
  }
}
