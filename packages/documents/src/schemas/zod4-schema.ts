/**
 * Runs a schema of zod 4 once, to its end. No public call does that. The standard `validate` first tries a synchronous run and
 * drops its promises, so an asynchronous refinement runs twice, and ends the process if it rejects. `safeParseAsync` defers even
 * a synchronous schema, so a read could not use it. This file uses `_zod.run`, on which both are built, if a trial shows that it
 * works as expected.
 */
import type { Awaitable } from '@htkv/store';
import { isPromise } from '@htkv/store/internal';

import { rejectedWith } from '../base/rejected-with.ts';
import { validationOf, type Parsed, type Run } from './zod-results.ts';

interface ZodSchema<Result> {
  readonly '~standard': { readonly vendor?: string; validate(value: unknown): Awaitable<Result> };
  readonly _zod: Internals;
  clone(def: object): ZodSchema<Result>;
  safeParseAsync(value: unknown): Promise<Parsed>;
}

interface Payload {
  readonly value: unknown;
  readonly issues: readonly unknown[];
}

interface Internals {
  readonly version?: { readonly major: number };
  readonly def: object;
  run?: (payload: Payload, context: { readonly async: true | undefined }) => unknown;
}

/** Undefined for any other schema. */
export function runOfZod<Result>(given: object): Run<Result> | undefined {
  // zod 4 stores a method on the object from which it is first read, and a frozen schema would refuse that.
  const schema = (Object.isExtensible(given) ? given : Object.create(given)) as ZodSchema<Result>;
  if (!('_zod' in given) || typeof schema.safeParseAsync !== 'function') return undefined;
  const describe = describerOf(schema);
  if (describe === undefined) return publicRun(schema);
  const { _zod: internals } = schema;
  const resultOf = (ended: Payload): Awaitable<Result> =>
    ended.issues.length === 0 ? ({ value: ended.value } as Result) : describe(ended);
  return (value, canWait = true) => {
    // `true` defers every transform of zod/mini. `false` makes zod throw at the first promise.
    const context = { async: canWait || undefined };
    try {
      const run = internals.run!({ value, issues: [] }, context) as Awaitable<Payload>;
      return isPromise(run) ? run.then(resultOf) : resultOf(run);
    } catch (error) {
      // As zod's own calls do. A read also gets here at an asynchronous transform of zod/mini.
      return rejectedWith(error);
    }
  };
}

function publicRun<Result>(schema: ZodSchema<Result>): Run<Result> {
  return (value, canWait = true) =>
    canWait
      ? (schema.safeParseAsync(value).then(validationOf) as Promise<Result>)
      : schema['~standard'].validate(value);
}

/**
 * Lets zod word the issues of a run that has ended, by a copy of the schema whose run returns its input. Undefined unless the
 * public calls of this zod take their result from `_zod.run`.
 */
function describerOf<Result>(schema: ZodSchema<Result>): ((ended: Payload) => Awaitable<Result>) | undefined {
  try {
    const { _zod: internals } = schema;
    if (internals.version?.major !== 4 || typeof internals.run !== 'function') return undefined;
    // The constructor of an object schema changes the definition that it is given.
    const def = {};
    for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(internals.def)))
      Object.defineProperty(def, name, { ...member, configurable: true });
    const { _zod: copied, '~standard': standard } = schema.clone(def);
    if (copied === internals) return undefined;
    copied.run = ({ value }) => value;
    const trial = standard.validate({ value: schema, issues: [] }) as Awaitable<Partial<Payload>>;
    return !isPromise(trial) && trial.value === schema ? (ended) => standard.validate(ended) : undefined;
  } catch {
    return undefined;
  }
}
