/**
 * Runs a schema of zod 3. A read cannot wait, and a synchronous schema must not let other writes overtake, so `safeParse` is tried
 * first. Its result counts only if no function of the application has returned a promise; otherwise `safeParseAsync` decides. To see
 * those promises, and to mark the ones that zod drops as handled, both calls go to a copy of the schema.
 */
import { ArgumentTypeError } from '@htkv/state/internal';
import { isPromise } from '@htkv/store/internal';

import { rejectedWith } from '../base/rejected-with.ts';
import { copyOf } from '../encodings/structured.ts';
import { validationOf, type Parsed, type Run } from './zod-results.ts';

interface Zod3Schema {
  readonly _def: Readonly<Record<string, unknown>>;
  _parse: (this: Zod3Schema, input: unknown) => unknown;
  safeParse(value: unknown): Parsed;
  safeParseAsync(value: unknown): Promise<Parsed>;
}

type Effect = (value: unknown, context: unknown) => unknown;

interface Trial {
  readonly value: unknown;
  /** A copy from before the first `preprocess`, which may change the value in place. */
  original: unknown;
  hasPromise: boolean;
}

const copies = new WeakMap<object, Zod3Schema>();
/** The running call of `safeParse`. */
let running: Trial | undefined;

/** Undefined for any other schema. */
export function runOfZod3<Result>(given: object): Run<Result> | undefined {
  if (!isSchema(given) || typeof given.safeParseAsync !== 'function') return undefined;
  const schema = watchedCopy(given) as Zod3Schema;
  // Further trials would run the schema's functions twice for each write.
  let isAsynchronous = false;
  const parseAsync = (value: unknown): Promise<Result> =>
    schema.safeParseAsync(value).then(validationOf) as Promise<Result>;
  return (value, canWait = true) => {
    if (isAsynchronous && canWait) return parseAsync(value);
    const outer = running;
    const trial: Trial = (running = { value, original: undefined, hasPromise: false });
    try {
      const parsed = schema.safeParse(value);
      if (!trial.hasPromise) return validationOf(parsed) as Result;
    } catch {
      // zod throws at most promises. Any other error recurs below.
    } finally {
      running = outer;
    }
    isAsynchronous ||= trial.hasPromise;
    // A migrating read skips a schema that rejects.
    if (!canWait)
      return rejectedWith(new ArgumentTypeError('a read cannot await the schema; call reencode()'));
    return parseAsync(trial.original ?? value);
  };
}

/** Anything but schemas, and lists of them, is returned as it is. */
function watchedCopy(part: unknown): unknown {
  if (Array.isArray(part)) return part.some(isSchema) ? part.map(watchedCopy) : part;
  if (!isSchema(part)) return part;
  const known = copies.get(part);
  if (known !== undefined) return known;
  const ZodClass = parsingClassOf(part);
  if (ZodClass === undefined) return part;
  const { _def: original } = part;
  const def = { ...original };
  for (const [name, member] of Object.entries(def)) def[name] = copiedMember(name, member);
  // A string or a number, for example, creates no promise.
  if (Object.keys(def).every((name) => def[name] === original[name])) return part;
  const copy = new ZodClass(def);
  copy['_parse'] = handlingParse;
  copies.set(part, copy);
  return copy;
}

function isSchema(part: unknown): part is Zod3Schema {
  return typeof (Object(part) as Zod3Schema)['_parse'] === 'function';
}

/** Undefined unless it is zod's own. A subclass of the application may have another constructor, or state of its own. */
function parsingClassOf(schema: Zod3Schema): (new (def: object) => Zod3Schema) | undefined {
  let owner: object = schema;
  while (!Object.hasOwn(owner, '_parse')) owner = Object.getPrototypeOf(owner) as object;
  // `brand()` makes the only class of zod that has no `create`.
  const isOfZod = Object.hasOwn(owner.constructor, 'create') || schema['_def']['typeName'] === 'ZodBranded';
  return isOfZod ? (owner.constructor as never) : undefined;
}

/** An object awaits its properties one by one, so a later one may reject meanwhile. */
function handlingParse(this: Zod3Schema, input: unknown): unknown {
  const { _parse: parse } = Object.getPrototypeOf(this) as Zod3Schema;
  return handled(parse.call(this, input));
}

function copiedMember(name: string, member: unknown): unknown {
  const mapped = (object: unknown, convert: (value: unknown) => unknown): object =>
    Object.fromEntries(Object.entries(object as object).map(([key, value]) => [key, convert(value)]));
  switch (name) {
    case 'getter':
      return () => watchedCopy((member as () => unknown)());
    case 'shape':
      return () => mapped((member as () => unknown)(), watchedCopy);
    case 'optionsMap':
      return new Map(
        Array.from(member as Map<unknown, unknown>, ([key, option]) => [key, watchedCopy(option)]),
      );
    case 'effect': {
      const getsInput = (member as { readonly type: string }).type === 'preprocess';
      return mapped(member, (each) =>
        typeof each === 'function' ? watched(each as Effect, getsInput) : each,
      );
    }
    default:
      return watchedCopy(member);
  }
}

function watched(effect: Effect, getsInput: boolean): Effect {
  return (value, context) => {
    const trial = running;
    if (trial !== undefined && getsInput && typeof value === 'object') trial.original ??= copyOf(trial.value);
    const result = effect(value, context);
    if (trial !== undefined && isPromise(result)) trial.hasPromise = true;
    return handled(result);
  };
}

/** Keeps a rejection from ending the process, and changes no result. */
function handled(result: unknown): unknown {
  if (result instanceof Promise) result.catch(() => undefined);
  return result;
}
