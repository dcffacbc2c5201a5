/** The queries of a program in a transaction. They follow its earlier writes, and it notices those that its callback leaves behind; see `CallbackScope`. */
import type { PagedIndex, QueryResults } from '../read/document-index.ts';
import type { TransactionScope } from '../write/transaction-scope.ts';

type Index = PagedIndex<unknown, unknown, unknown, object> & { terms?: Index['keys'] };

export function trackedRead<Result>(
  scope: TransactionScope,
  read: () => Promise<Result>,
  followsWrites = true,
): Promise<Result> {
  const { callback } = scope.whole;
  callback?.beginCall();
  const reading = followsWrites ? Promise.resolve(scope.afterWrites(read)) : read();
  return callback?.track(reading) ?? reading;
}

export function trackedResults<Item>(
  scope: TransactionScope,
  results: QueryResults<Item>,
): QueryResults<Item> {
  if (scope.whole.callback === undefined) return results;
  return {
    ...results,
    toArray: () => trackedRead(scope, () => results.toArray()),
    [Symbol.asyncIterator]() {
      const items = results[Symbol.asyncIterator]();
      let count = 0;
      const iterator: AsyncIterableIterator<Item> = {
        next: () => trackedRead(scope, () => items.next(), (count += 1) === 1),
        return: async (value) => items.return?.(value) ?? { done: true, value },
        [Symbol.asyncIterator]: () => iterator,
      };
      return iterator;
    },
  };
}

export function indexCallsIn<Calls extends Index>(scope: TransactionScope, index: Calls): Calls {
  const { terms } = index;
  return {
    ...index,
    get: (given: unknown) => trackedRead(scope, () => index.get(given)),
    page: (range?: object) => trackedRead(scope, () => index.page(range)),
    count: (range?: object) => trackedRead(scope, () => index.count(range)),
    entries: (range?: object) => trackedResults(scope, index.entries(range)),
    keys: (range?: object) => trackedResults(scope, index.keys(range)),
    values: (range?: object) => trackedResults(scope, index.values(range)),
    ...(terms && { terms: (range?: object) => trackedResults(scope, terms(range)) }),
  };
}
