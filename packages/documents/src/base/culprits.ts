/** Remembers which document an error of a write concerns. The error may be the application's own, even a frozen one. */
import { ArgumentTypeError } from '@htkv/state/internal';

/** The keys of the documents that were being written. */
export const culprits: WeakMap<object, Uint8Array> = new WeakMap();

/** Returns what to throw. In a batch, a primitive value is wrapped, because it could not name its document. */
export function blame(thrown: unknown, key: Uint8Array | undefined, isBatch = false): unknown {
  if (Object(thrown) !== thrown) {
    const message =
      "a schema, key or index function threw a value that is not an Error; see the error's cause";
    return isBatch ? blame(new ArgumentTypeError(message, { cause: thrown }), key) : thrown;
  }
  if (key === undefined) culprits.delete(thrown as object);
  else culprits.set(thrown as object, key);
  return thrown;
}
