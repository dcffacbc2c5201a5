/** Work that waits only if its store does. */
import type { Awaitable } from '@htkv/engine';
import { isPromise, type Steps } from '@htkv/store/internal';

/** Runs steps, without a promise until one of them yields one. */
export function runEagerly<Result>(
  steps: Steps<Result>,
  first?: ReturnType<Steps<Result>['next']>,
): Awaitable<Result> {
  let step = first ?? steps.next();
  while (step.done !== true) {
    if (isPromise(step.value)) {
      return Promise.resolve(step.value).then(
        (result) => runEagerly(steps, steps.next(result)),
        (error: unknown) => runEagerly(steps, steps.throw(error)),
      );
    }
    step = steps.next(step.value);
  }
  return step.value;
}

/** `Promise.all` that waits only for promises. */
export function readBoth<First, Second>(
  first: Awaitable<First>,
  second: Awaitable<Second>,
): Awaitable<[First, Second]> {
  return isPromise(first) || isPromise(second) ? Promise.all([first, second]) : [first, second];
}

/** Starts `read` for all items at once. If one throws, the result rejects, so that no failure of another is left unhandled. */
export function readAll<Item, Result>(
  items: readonly Item[],
  read: (item: Item) => Awaitable<Result>,
): Awaitable<Result[]> {
  const results: Awaitable<Result>[] = [];
  let isReady = true;
  for (const item of items) {
    let result: Awaitable<Result>;
    try {
      result = read(item);
    } catch (error) {
      const failure = error as Error;
      result = Promise.reject(failure);
    }
    isReady &&= !isPromise(result);
    results.push(result);
  }
  return isReady ? (results as Result[]) : Promise.all(results);
}
