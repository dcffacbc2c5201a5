/**
 * Tells the calls that an asynchronous schema makes from the program's others. The call that is being validated waits for them, so
 * they may wait only for older ones.
 */
import type { Awaitable } from '@htkv/store';
import { AsyncScope, holders, isPromise } from '@htkv/store/internal';

interface Scope {
  readonly id: number;
  /** Its calls wait for those of a lower rank. */
  readonly rank: number;
}

/** The schemas and holders of reservations that make a call. */
export interface Callers extends Pick<Scope, 'rank'> {
  readonly name: string;
}

const schemas = new AsyncScope<Scope>();
let lastRank = 0;
/** The id of the schema without a scope that is on the stack, or 0. */
let unscoped = 0;
let givenRank: number | undefined;

/** Calls and schemas are ranked as they begin. */
export function nextRank(): number {
  return (lastRank += 1);
}

/** For a schema that `task` starts later than its call. */
export function atRank<Result>(rank: number | undefined, task: () => Result): Result {
  const before = givenRank;
  givenRank = rank;
  try {
    return task();
  } finally {
    givenRank = before;
  }
}

/** The rank of a schema that starts now. */
export function presentRank(): number {
  return givenRank ?? nextRank();
}

export function inSchemaScope<Result>(validate: () => Awaitable<Result>): Awaitable<Result> {
  const scope = { id: nextRank(), rank: presentRank() };
  let result: Awaitable<Result> | undefined;
  try {
    result = schemas.enter(scope, validate);
    return isPromise(result) ? Promise.resolve(result).finally(() => schemas.leave(scope)) : result;
  } finally {
    if (!isPromise(result)) schemas.leave(scope);
  }
}

/** Costs no time, but knows only the calls that `validate` makes before it returns. */
export function withoutSchemaScope<Value, Result>(
  validate: (value: Value, canWait?: boolean) => Result,
  value: Value,
  canWait?: boolean,
): Result {
  const before = unscoped;
  unscoped = lastRank += 1;
  try {
    return validate(value, canWait);
  } finally {
    unscoped = before;
  }
}

export function isInSchema(): boolean {
  return unscoped > 0 || (schemas.isInUse && schemas.enclosing().length > 0);
}

/** Those of the current call, if any. A holder has the rank 0, because even older calls may be waiting for it. */
export function awaitedCallers(): Callers | undefined {
  if (unscoped === 0 && !schemas.isInUse && !holders.isInUse) return undefined;
  const [scopes, held] = [schemas.enclosing(), holders.enclosing()];
  if (unscoped > 0) scopes.push({ id: unscoped, rank: givenRank ?? unscoped });
  if (scopes.length + held.length === 0) return undefined;
  return {
    name: [...scopes.map(({ id }) => id), ...held].join(),
    rank: held.length > 0 ? 0 : Math.min(...scopes.map(({ rank }) => rank)),
  };
}
