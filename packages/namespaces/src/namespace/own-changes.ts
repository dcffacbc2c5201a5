/** The watch of a namespace. Over an open store its keys are system keys there, which its changes must not say. */
import type { StoreWatch } from '@htkv/engine';

export function ownChanges(watch: StoreWatch): StoreWatch {
  const own: StoreWatch = {
    get position() {
      return watch.position;
    },
    async next() {
      const next = await watch.next();
      return next.done === true ? next : { done: false, value: unmarked(next.value) };
    },
    batches() {
      const batches = watch.batches();
      const mapped: ReturnType<StoreWatch['batches']> = {
        async next() {
          const next = await batches.next();
          return next.done === true ? next : { done: false, value: next.value.map(unmarked) };
        },
        return: () => watch.return(),
        [Symbol.asyncIterator]: () => mapped,
      };
      return mapped;
    },
    return: () => watch.return(),
    [Symbol.asyncIterator]: () => own,
    [Symbol.asyncDispose]: async () => watch[Symbol.asyncDispose](),
  };
  return own;
}

function unmarked<Item extends { readonly system?: true }>(change: Item): Item {
  const { system: _system, ...own } = change;
  return own as Item;
}
