/** The type of the errors of documents, for `catch` blocks. */
import { errorCode } from '@htkv/state';

import type { Issue } from '../schemas/schema.ts';

export type DocumentError = Error & {
  /** The name of the collection. Errors of plain values and of `indexed` have none. */
  readonly collection?: string;
  /** The index that the error concerns, if any. */
  readonly index?: string;
  readonly issues?: readonly Issue[];
  /**
   * `member` is the path of the first invalid property. `position` is the document's index in a `putMany`
   * call.
   */
  readonly details: { readonly member?: string; readonly position?: number };
} & (
    | { readonly code: 'DOCUMENTS_INVALID'; readonly issues: readonly Issue[] }
    | {
        readonly code:
          | 'DOCUMENTS_NOT_UNIQUE'
          | 'DOCUMENTS_BUILD_FAILED'
          | 'DOCUMENTS_INDEX_CHANGED'
          | 'DOCUMENTS_INDEX_INCOMPLETE'
          | 'DOCUMENTS_INDEX_UNKNOWN';
        readonly index: string;
      }
    | { readonly code: 'DOCUMENTS_EXISTS' | 'DOCUMENTS_KEY_CHANGED' | 'DOCUMENTS_VERSION_UNKNOWN' }
  );

/** Whether `error` has one of the `DOCUMENTS_` codes. Comparing its `code` narrows the type further. */
export function isDocumentError(error: unknown): error is DocumentError {
  return errorCode(error)?.startsWith('DOCUMENTS_') === true;
}
