/** Validates documents with any library that implements Standard Schema, version 1. */
import { isDeepStrictEqual } from 'node:util';
import { CodedError } from '@htkv/state';
import { ArgumentTypeError } from '@htkv/state/internal';
import type { Awaitable } from '@htkv/store';
import { isPromise, whenReady } from '@htkv/store/internal';

import { rejectedWith } from '../base/rejected-with.ts';
import { atRank, inSchemaScope, presentRank, withoutSchemaScope } from '../base/schema-scope.ts';
import { copyOf } from '../encodings/structured.ts';
import { runOfZod3 } from './zod3-schema.ts';
import { runOfZod } from './zod4-schema.ts';

export interface Issue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

type Validation<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly Issue[] };

type Run = (value: unknown, canWait?: boolean) => Awaitable<Validation<unknown>>;

/** A Standard Schema, as implemented by zod, valibot, arktype and other libraries. */
export interface Schema<Input, Output> {
  readonly '~standard': {
    readonly version: 1;
    readonly validate: (value: unknown) => Validation<Output> | Promise<Validation<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

/**
 * Returns what is to be stored. Throws, or rejects with, `DOCUMENTS_INVALID`. No promise unless the schema returns one. A caller
 * that would discard a promise passes `canWait: false`.
 */
export type Validate = (document: unknown, canWait?: boolean) => Awaitable<unknown>;

export const WITHOUT_SCHEMA: Validate = present;

/** Throws a `TypeError`. */
export function validatorOf(schema: Schema<unknown, unknown> | undefined): Validate {
  if (schema === undefined) return WITHOUT_SCHEMA;
  const standard = (schema as Partial<typeof schema> | null)?.['~standard'];
  if (standard?.version !== 1 || typeof standard.validate !== 'function')
    throw new ArgumentTypeError(
      'schema must implement Standard Schema version 1, as zod and valibot schemas do',
    );
  const validate = scoped(runOf(schema, standard));
  // The caller may change its document before an asynchronous schema has finished, so that schema gets a copy.
  let isAsynchronous = false;
  const outputFor = (copy: unknown, canWait?: boolean): Awaitable<unknown> => {
    const result = validate(copy, canWait);
    if (isPromise(result)) return Promise.resolve(result).then(outputOf);
    isAsynchronous = false;
    return outputOf(result);
  };
  return (document, canWait) => {
    if (isAsynchronous) return outputFor(copyOf(present(document)), canWait);
    const first = validate(present(document), canWait);
    if (!isPromise(first)) return outputOf(first);
    isAsynchronous = true;
    const copy = copyOf(document);
    const rank = presentRank();
    const unlessChanged = (output: () => unknown): unknown =>
      isDeepStrictEqual(copyOf(document), copy) ? copyOf(output()) : atRank(rank, () => outputFor(copy));
    const ended = Promise.resolve(first);
    return ended.then(
      (result) => unlessChanged(() => outputOf(result)),
      () => unlessChanged(() => ended),
    );
  };
}

/** A scope costs time, so a schema gets none after its first result, unless it has ever returned a promise. */
function scoped(run: Run): Run {
  let isAsynchronous: boolean | undefined;
  return (value, canWait) => {
    if (canWait === false) return run(value, canWait);
    const result =
      isAsynchronous === false
        ? withoutSchemaScope(run, value, canWait)
        : inSchemaScope(() => run(value, canWait));
    isAsynchronous ||= isPromise(result);
    return result;
  };
}

function runOf(schema: object, standard: Schema<unknown, unknown>['~standard']): Run {
  const run: Run = (value) => standard.validate(value);
  const { vendor } = standard as { readonly vendor?: string };
  if (vendor === 'valibot') return (value) => whenReady(run(value), ifComplete);
  if (vendor !== 'zod') return run;
  return runOfZod<Validation<unknown>>(schema) ?? runOfZod3<Validation<unknown>>(schema) ?? run;
}

/**
 * Valibot reports success, with `undefined` in place of a property, if a synchronous part contains an asynchronous one. Refuses that
 * with a rejection, so that a migrating read skips the schema, as it does any asynchronous one.
 */
function ifComplete(result: Validation<unknown>): Awaitable<Validation<unknown>> {
  if (result.issues !== undefined || Reflect.get(result, 'typed') !== false) return result;
  const message = 'the schema does not await one of its parts; use objectAsync(), arrayAsync() and so on';
  return rejectedWith(new ArgumentTypeError(message));
}

/** `issues` is not enumerable, and not in the message: what a schema says may quote the value. */
export function invalid(
  issues: readonly Issue[],
  reason = "see the error's issues",
  cause?: unknown,
  subject = 'document',
): Error {
  const members = [...new Set(issues.map(({ path }) => memberOf(path ?? [])))];
  const named = members.filter((member) => member !== '').slice(0, 5);
  const message = `the ${subject} is invalid${named.length === 0 ? '' : ` at ${named.join(', ')}`}: ${reason}`;
  const error = new CodedError('DOCUMENTS_INVALID', message, { cause, details: { member: members[0] } });
  return Object.defineProperty(error, 'issues', { value: issues });
}

function outputOf(result: Validation<unknown>): unknown {
  if (result.issues) throw invalid([...result.issues]);
  return present(result.value);
}

/** `undefined` stands for an absent document. */
export function present(document: unknown): unknown {
  if (document !== undefined && !isPromise(document)) return document;
  // Avoid an unhandled rejection: the caller gets this error instead.
  if (document instanceof Promise) document.catch(() => undefined);
  const message =
    document === undefined
      ? 'a document is required, received undefined; to remove one, call delete()'
      : 'a document is required, received a promise; await it first';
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
