/** Validates documents with any library that implements Standard Schema, version 1. */
import { ArgumentTypeError, CodedError } from '@htkv/state';
import type { Awaitable } from '@htkv/store';
import { isPromise } from '@htkv/store/internal';

import { copyOf } from '../encodings/structured.ts';

export interface Issue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type Validation<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly Issue[] };

/** A Standard Schema, as implemented by zod, valibot, arktype and other libraries. */
export interface Schema<Input, Output> {
  readonly '~standard': {
    readonly version: 1;
    readonly validate: (value: unknown) => Validation<Output> | Promise<Validation<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/** Returns what is to be stored. Throws, or rejects with, `DOCUMENTS_INVALID`. No promise unless the schema returns one. */
export type Validate = (document: unknown) => Awaitable<unknown>;

export const WITHOUT_SCHEMA: Validate = present;

/** Throws a `TypeError`. */
export function validatorOf(schema: Schema<unknown, unknown> | undefined): Validate {
  if (schema === undefined) return WITHOUT_SCHEMA;
  const standard = (schema as Partial<typeof schema> | null)?.['~standard'];
  if (standard?.version !== 1 || typeof standard.validate !== 'function')
    throw new ArgumentTypeError(
      'schema must implement Standard Schema version 1, as zod and valibot schemas do',
    );
  let isAsynchronous = false;
  return (document) => {
    if (!isAsynchronous) {
      const result = standard.validate(present(document));
      if (!isPromise(result)) return outputOf(result);
      isAsynchronous = true;
      result.then(undefined, () => undefined);
    }
    // The caller may change its document before the schema has finished.
    const result = standard.validate(copyOf(present(document)));
    return isPromise(result) ? Promise.resolve(result).then(outputOf) : outputOf(result);
  };
}

/** `issues` is not enumerable, and not in the message: what a schema says may quote the value. */
export function invalid(issues: readonly Issue[], reason = "see the error's issues", cause?: unknown): Error {
  const members = [...new Set(issues.map(({ path }) => memberOf(path ?? [])))];
  const named = members.filter((member) => member !== '').slice(0, 5);
  const message = `the document is invalid${named.length === 0 ? '' : ` at ${named.join(', ')}`}: ${reason}`;
  const error = new CodedError('DOCUMENTS_INVALID', message, { cause, details: { member: members[0] } });
  return Object.defineProperty(error, 'issues', { value: issues });
}

function outputOf(result: Validation<unknown>): unknown {
  if (result.issues) throw invalid([...result.issues]);
  return present(result.value);
}

/** `undefined` stands for an absent document. */
function present(document: unknown): unknown {
  if (document !== undefined && !isPromise(document)) return document;
  // Avoid an unhandled rejection: the caller gets this error instead.
  if (document instanceof Promise) document.catch(() => undefined);
  const message = `a document is required, received ${document === undefined ? 'undefined; a callback must return the document' : 'a promise'}`;
  throw invalid([{ message }], message);
}

/** Such as `lines[0].price`. */
function memberOf(path: NonNullable<Issue['path']>): string {
  const steps = Array.from(path, (step) => {
    const key = typeof step === 'object' ? step.key : step;
    return typeof key === 'number' ? `[${key}]` : `.${String(key)}`;
  });
  return steps.join('').replace(/^\./, '');
}
