/** Tells the calls that an asynchronous schema makes from the program's others. The call that is being validated waits for them. */
import type { Awaitable } from '@htkv/store';
import { AsyncScope, holders, isPromise } from '@htkv/store/internal';

const schemas = new AsyncScope<string>();
let lastId = 0;
/** How many schemas without a scope are on the stack. */
let unscoped = 0;

export function inSchemaScope<Result>(validate: () => Awaitable<Result>): Awaitable<Result> {
  const id = String((lastId += 1));
  let result: Awaitable<Result> | undefined;
  try {
    result = schemas.enter(id, validate);
    return isPromise(result) ? Promise.resolve(result).finally(() => schemas.leave(id)) : result;
  } finally {
    if (!isPromise(result)) schemas.leave(id);
  }
}

/** Costs no time, but knows only the calls that `validate` makes before it returns. */
export function withoutSchemaScope<Value, Result>(
  validate: (value: Value, canWait?: boolean) => Result,
  value: Value,
  canWait?: boolean,
): Result {
  unscoped += 1;
  try {
    return validate(value, canWait);
  } finally {
    unscoped -= 1;
  }
}

export function isInSchema(): boolean {
  return unscoped > 0 || (schemas.isInUse && schemas.enclosing().length > 0);
}

/** Names the schemas and the holders of reservations that make the current call. Earlier calls may be waiting for those. Mostly empty. */
export function awaitedCallers(): string {
  if (unscoped > 0) return `unscoped ${(lastId += 1)}`;
  return schemas.isInUse || holders.isInUse ? [...schemas.enclosing(), ...holders.enclosing()].join() : '';
}
