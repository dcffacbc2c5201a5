/**
 * Reads watches up to a batch that concerns every shard, and so comes after everything that was written
 * before.
 */
import type { Position, StoreWatch } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';

const ENDS = Array.from({ length: 64 }, (_, each) => `end ${each}`);
const text = new TextDecoder();

/** The values that each key has had, in order; `undefined` for a deletion. */
export class Histories {
  readonly ofKeys = new Map<string, (string | undefined)[]>();
  #ends = 0;

  note(key: string, value: string | undefined): void {
    const history = this.ofKeys.get(key) ?? [];
    this.ofKeys.set(key, history);
    history.push(value);
  }

  get areComplete(): boolean {
    return this.#ends === ENDS.length;
  }

  /** Adds up to `count` changes, and returns the position after them. Ends the watch. */
  async follow(watch: StoreWatch, count: number = Number.POSITIVE_INFINITY): Promise<Position> {
    for (let left = count; left > 0 && !this.areComplete; left -= 1) {
      const { value: change } = await watch.next();
      if (change === undefined) throw new Error('expected the watch to go on');
      const key = text.decode(change.key);
      if (key.startsWith('end ')) this.#ends += 1;
      else this.note(key, change.type === 'set' ? text.decode(change.value) : undefined);
    }
    const { position } = watch;
    await watch.return();
    return position;
  }
}

export async function writeEnd(store: ShardedStore): Promise<void> {
  await store.putMany(ENDS.map((key) => [key, '']));
}
