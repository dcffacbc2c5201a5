/** Recognises an encoded store. This package uses its internals, so one made by another version of `@htkv/store` will not do. */
import { ArgumentTypeError } from '@htkv/state/internal';
import { EncodedStore } from '@htkv/store/internal';

/** Throws a `TypeError`, which names the remedy if two copies of `@htkv/store` are installed. */
export function checkEncoded(documents: unknown): void {
  if (documents instanceof EncodedStore) return;
  const isOfOtherCopy = (documents as { codec?: unknown } | undefined)?.codec !== undefined;
  throw new ArgumentTypeError(
    isOfOtherCopy
      ? 'the encoded store comes from a different copy of @htkv/store; update the @htkv packages together'
      : 'an encoded store is required; wrap the store with encoded()',
  );
}
