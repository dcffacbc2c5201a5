/** How `htkvctl copy` keeps applications away from an unfinished target and from a source that has moved. */
import { CodedError } from '@htkv/state';

/** These system keys stay behind in a copy. */
export const COPY_KEYS = {
  system: 'copy',
  /** In a target, until the copy has found it equal to its source. */
  unfinished: 'unfinished',
  /** In a directory that has moved. PostgreSQL keeps its seal in `htkv_store`. */
  seal: 'seal',
} as const;

/** With this property among its options, a store opens in spite of those keys. */
export const FOR_COPY: unique symbol = Symbol('for copy');

export function isForCopy(options: object | undefined): boolean {
  return options !== undefined && FOR_COPY in options;
}

export function copyUnfinished(name: string): CodedError {
  return new CodedError(
    'STORAGE_INCOMPLETE',
    `${name} is an unfinished copy, and may lack data; complete it with htkvctl copy --finish, or accept it with htkvctl unseal --unfinished`,
    { details: { isCopy: true } },
  );
}

export function storeSealed(target: string, cause?: unknown): CodedError {
  return new CodedError(
    'ENGINE_SEALED',
    `the store has moved to ${target}, and takes no more writes; use that location, or run htkvctl unseal to write here again`,
    { cause },
  );
}
