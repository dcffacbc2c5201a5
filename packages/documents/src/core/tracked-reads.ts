/** The queries of a program in a transaction, which notices those that its callback leaves behind; see `CallbackScope`. */
import type { PagedIndex, QueryResults } from '../read/document-index.ts';
import type { TransactionScope } from '../write/transaction-scope.ts';

type Index = PagedIndex<unknown, unknown, unknown, object> & { terms?: Index['keys'] };

export function trackedRead<Result>(
  { whole: { callback } }: TransactionScope,
  read: () => Promise<Result>,
): Promise<Result> {
  if (callback === undefined) return read();
  callback.beginCall();
  return callback.track(read());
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
      const iterator: AsyncIterableIterator<Item> = {
        next: () => trackedRead(scope, () => items.next()),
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
