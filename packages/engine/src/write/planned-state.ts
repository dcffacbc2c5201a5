/**
 * The records of a store with writes over them that are decided, and not made yet: so the commands of one log entry see each
 * other, and still become one atomic unit.
 */
import {
  compareBytes,
  keyText,
  type EntryHead,
  type KeyBounds,
  type Mutation,
  type SingleCommand,
  type StatePort,
} from '@htkv/state';
import { checkRange } from '@htkv/store';
import { isInside } from '@htkv/store/internal';

type KeyHead = readonly [key: Uint8Array, head: EntryHead];

/** A move replaces a value by its tier pointer, or the reverse. It changes no header, and takes no sequence. */
export function isMove(write: Mutation | SingleCommand): boolean {
  return write.type === 'set' && write.move !== undefined;
}

export class PlannedState implements StatePort {
  readonly #below: Pick<StatePort, 'head' | 'headsIn'>;
  readonly #planned = new Map<string, readonly [...KeyHead, system: true | undefined]>();
  /** In the order in which they were decided. */
  readonly mutations: Mutation[] = [];
  /** How many of them take a sequence. */
  sequences = 0;

  constructor(below: Pick<StatePort, 'head' | 'headsIn'>) {
    this.#below = below;
  }

  head(key: Uint8Array, system?: true): EntryHead | undefined {
    return this.#planned.get(keyText(key, system))?.[1] ?? this.#below.head(key, system);
  }

  *headsIn(range: KeyBounds): Generator<KeyHead, void, undefined> {
    const { gt, gte, lt, lte, system } = range;
    const { keys } = checkRange({ gt, gte, lt, lte });
    const planned = [...this.#planned.values()]
      .filter(([key, , itsSpace]) => itsSpace === system && isInside(key, keys))
      .map(([key, head]): KeyHead => [key, head])
      .sort(([left], [right]) => compareBytes(left, right));
    let next = 0;
    for (const found of this.#below.headsIn(range)) {
      for (; next < planned.length && compareBytes(planned[next]![0], found[0]) < 0; next += 1) {
        yield planned[next]!;
      }
      if (!this.#planned.has(keyText(found[0], system))) yield found;
    }
    yield* planned.slice(next);
  }

  commit(mutations: readonly Mutation[]): void {
    for (const mutation of mutations) {
      this.mutations.push(mutation);
      if (isMove(mutation)) continue;
      this.sequences += 1;
      const { key, version, timestamp, system } = mutation;
      const deleted = mutation.type === 'delete';
      const expiresAt = deleted ? undefined : mutation.expiresAt;
      const head = { version, timestamp, expiresAt, deleted };
      this.#planned.set(keyText(key, system), [key, head, system]);
    }
  }
}
