/** What became of a call: what it returned, its error, or the code of its error. */

export async function resultOf<Value>(promise: Promise<Value>): Promise<Value | string> {
  try {
    return await promise;
  } catch (error) {
    return requireCode(error);
  }
}

export function resultOfSync<Value>(call: () => Value): Value | string {
  try {
    return call();
  } catch (error) {
    return requireCode(error);
  }
}

/** The code of the error that a call throws; undefined if it throws none. */
export function codeOf(call: () => unknown): string | undefined {
  return resultOfSync(() => void call());
}

/** The code of the error that a promise is rejected with; undefined if it is fulfilled. */
export function rejectionOf(promise: Promise<unknown>): Promise<string | undefined> {
  return resultOf(promise.then(() => undefined));
}

/** The error that a call throws; fails if it throws none. */
export function errorOf(call: () => unknown): Error {
  try {
    call();
  } catch (error) {
    if (error instanceof Error) return error;
  }
  throw new Error('expected the call to throw an error');
}

/** An error without a code is one that no test expects. */
function requireCode(error: unknown): string {
  const code = (error as { readonly code?: unknown } | undefined)?.code;
  if (typeof code !== 'string') throw error;
  return code;
}
