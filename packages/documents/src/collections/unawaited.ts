/** What the schema libraries have in common when they do not await a part of a schema. */
import { ArgumentTypeError } from '@htkv/state';

/** Not `DOCUMENTS_INVALID`, because the document may be valid. */
export function unawaited(part: string, remedy: string): Error {
  return new ArgumentTypeError(`the schema does not await ${part}; ${remedy}`);
}

/** Keeps a rejection from ending the process, and changes no result. */
export function handled<Result>(result: Result): Result {
  if (result instanceof Promise) result.catch(() => undefined);
  return result;
}
