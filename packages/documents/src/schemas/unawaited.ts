/** What the schema libraries have in common when they do not await a part of a schema. */
import { ArgumentTypeError } from '@htkv/state/internal';
import { isPromise } from '@htkv/store/internal';

export interface Promises {
  count: number;
}

type Callback = (...parameters: unknown[]) => unknown;

const counted = new WeakMap<Callback, Promises>();

/** Not `DOCUMENTS_INVALID`, because the document may be valid. */
export function unawaited(part: string, remedy: string): Error {
  return new ArgumentTypeError(`the schema does not await ${part}; ${remedy}`);
}

/** Keeps a rejection from ending the process, and changes no result. */
export function handled<Result>(result: Result): Result {
  if (result instanceof Promise) result.catch(() => undefined);
  return result;
}

/**
 * Counts the promises that the function `holder[name]` returns from now on, which its library takes for true. The function that
 * replaces it has the same results, so the application's own use of the schema is unaffected. A frozen holder stays as it is.
 */
export function promisesOf(holder: object, name: string): Promises {
  const callback = Reflect.get(holder, name) as Callback;
  const known = counted.get(callback);
  if (known !== undefined) return known;
  const promises = { count: 0 };
  const counting: Callback = (...parameters) => {
    const result = callback.apply(holder, parameters);
    if (isPromise(result)) promises.count += 1;
    return handled(result);
  };
  counted.set(counting, promises);
  Reflect.set(holder, name, counting);
  return promises;
}
