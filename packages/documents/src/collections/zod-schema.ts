/**
 * Runs a schema of zod 4 once, to its end. No public call does that. The standard `validate` first tries a synchronous run and
 * drops its promises, so an asynchronous refinement runs twice, and ends the process if it rejects. `safeParseAsync` defers even
 * a synchronous schema, so a read could not use it. This file uses `_zod.run`, on which both are built, if a trial shows that it
 * works as expected.
 */
import type { Awaitable } from '@htkv/store';
import { isPromise } from '@htkv/store/internal';

import { rejectedWith } from '../indexes/rejected-with.ts';

type Run<Result> = (value: unknown, canWait?: boolean) => Awaitable<Result>;

interface ZodSchema<Result> {
  readonly '~standard': { readonly vendor?: string; validate(value: unknown): Awaitable<Result> };
  readonly _zod: Internals;
  clone(): ZodSchema<Result>;
  safeParseAsync(value: unknown): Promise<{ data?: unknown; error?: { readonly issues: unknown } }>;
}

interface Payload {
  readonly value: unknown;
  readonly issues: readonly unknown[];
}

interface Internals {
  readonly version?: { readonly major: number };
  readonly def: {
    readonly type?: string;
    readonly check?: string;
    readonly shape?: object;
    transform?: Step;
  };
  readonly innerType?: unknown;
  run?: Step;
  check?: Step;
}

type Step = (payload: Payload, context?: object) => unknown;

const watched = new WeakSet<Internals>();

/** Undefined for the schema of another library, or of zod 3. */
export function runOfZod<Result>(given: object): Run<Result> | undefined {
  const schema = given as ZodSchema<Result>;
  const isZod = schema['~standard'].vendor === 'zod' && typeof schema.safeParseAsync === 'function';
  if (!isZod || !('_zod' in given)) return undefined;
  const describe = describerOf(schema);
  if (describe === undefined) return publicRun(schema);
  const { _zod: internals } = schema;
  const resultOf = (ended: Payload): Awaitable<Result> =>
    ended.issues.length === 0 ? ({ value: ended.value } as Result) : describe(ended);
  watch(schema);
  return (value, canWait = true) => {
    try {
      // `true` defers every transform of zod/mini. `false` makes zod throw at the first promise.
      const run = internals.run!(
        { value, issues: [] },
        { async: canWait || undefined },
      ) as Awaitable<Payload>;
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
      ? schema
          .safeParseAsync(value)
          .then(
            ({ data, error }) => (error === undefined ? { value: data } : { issues: error.issues }) as Result,
          )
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
    const { _zod: copied, '~standard': standard } = schema.clone();
    if (copied === internals) return undefined;
    copied.run = ({ value }) => value;
    const trial = standard.validate({ value: schema, issues: [] }) as Awaitable<Partial<Payload>>;
    return !isPromise(trial) && trial.value === schema ? (ended) => standard.validate(ended) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * zod itself abandons promises: that of a second refinement while the first is pending, and that of a union's option if a later
 * one matches. So the promises of each part are marked as handled, which changes no result. A part is looked into only when it
 * runs, because a recursive schema may create its parts on demand.
 */
function watch(part: unknown): void {
  const { _zod: internals } = Object(part) as { readonly _zod?: Internals };
  if (internals === undefined || watched.has(internals)) return;
  watched.add(internals);
  const { def, run, check } = internals;
  if (def.check === 'custom' && check !== undefined) internals.check = handling(check);
  if (def.type === 'transform' && def.transform !== undefined) def.transform = handling(def.transform);
  if (run === undefined) return;
  let next: Step | undefined;
  const first: Step = (payload, context) => {
    if (next === undefined) {
      const parts = partsOf(internals);
      for (const each of parts) watch(each);
      next = parts.length === 0 && def.type !== 'custom' && def.type !== 'transform' ? run : handling(run);
      // zod's compiler may have taken this function as its fallback.
      if (internals.run === first) internals.run = next;
    }
    return next(payload, context);
  };
  internals.run = Object.assign(first, run);
}

/** The schemas and refinements directly below a schema. */
function partsOf(internals: Internals): unknown[] {
  const { def } = internals;
  const inner = def.type === 'lazy' ? [internals.innerType] : Object.values(def.shape ?? {});
  // Without running getters, one of which computes a default.
  const members = Object.values(Object.getOwnPropertyDescriptors(def)).flatMap(({ value }): unknown => value);
  return [...members, ...inner].filter((member) => {
    const { _zod: own } = Object(member) as { readonly _zod?: Internals };
    return own?.run !== undefined || own?.def.check === 'custom';
  });
}

/** It keeps the properties of `step`, by which zod's compiler finds the original function. */
function handling(step: Step): Step {
  const handled: Step = (payload, context) => {
    const result = step(payload, context);
    if (result instanceof Promise) result.catch(() => undefined);
    return result;
  };
  return Object.assign(handled, step);
}
