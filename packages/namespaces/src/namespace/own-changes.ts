/**
 * The watch of a namespace. It ends with the namespace, and does not report the deletion of its keys. Over an open store these keys
 * are system keys, which its changes must not say.
 */
import type { Change, Position, StoreWatch } from '@htkv/engine';

/** How long a namespace can be watched: until it is deleted or replaced, or its storage is closed. */
export interface NamespaceLifetime {
  readonly hasEnded: () => Promise<boolean>;
  /** Calls `end` when it has ended, or when the returned function is called. */
  readonly onEnd: (end: () => void) => () => void;
}

export function ownChanges(watch: StoreWatch, { hasEnded, onEnd }: NamespaceLifetime): StoreWatch {
  const stop = onEnd(() => void watch.return());
  const end = (): ReturnType<StoreWatch['return']> => {
    stop();
    return watch.return();
  };
  const shown = async <Item extends Change<Position> | readonly Change<Position>[]>(
    reading: Promise<IteratorResult<Item, undefined>>,
    convert: (item: Item) => Item,
  ): Promise<IteratorResult<Item, undefined>> => {
    try {
      const { done, value } = await reading;
      // The deletion of the keys may arrive before the change of the catalog that it follows.
      if (done === true || ([value].flat().some(({ type }) => type === 'delete') && (await hasEnded())))
        return await end();
      return { done: false, value: convert(value) };
    } catch (error) {
      await end();
      throw error;
    }
  };
  const own: StoreWatch = {
    get position() {
      return watch.position;
    },
    next: () => shown(watch.next(), unmarked),
    batches() {
      const batches = watch.batches();
      const mapped: ReturnType<StoreWatch['batches']> = {
        next: () => shown(batches.next(), (changes) => changes.map(unmarked)),
        return: end,
        [Symbol.asyncIterator]: () => mapped,
      };
      return mapped;
    },
    return: end,
    [Symbol.asyncIterator]: () => own,
    [Symbol.asyncDispose]: async () => void (await end()),
  };
  return own;
}

function unmarked<Item extends { readonly system?: true }>(change: Item): Item {
  const { system: _system, ...own } = change;
  return own as Item;
}
