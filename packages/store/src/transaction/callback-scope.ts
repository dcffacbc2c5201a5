/**
 * Keeps a program's transaction whole. It fails if its callback makes a call on the same store without `tx`, which is recognised by
 * its asynchronous context, or if a part of the callback is still making calls after it has returned.
 */
import { CodedError } from '@htkv/state';

import { createContext, runInContext, type AsyncContext } from '../base/async-scope.ts';
import { isPromise } from '../base/awaitable.ts';
import { transactionEnded } from '../base/failure.ts';
import { identityOf } from '../base/identity.ts';
import { sharedSymbol } from '../base/version.ts';

type Scopes = readonly CallbackScope[];

const SCOPES: unique symbol = sharedSymbol('callbacks') as never;
const NONE: Scopes = [];
const RESOLVED = Promise.resolve();

/** All bundles share it. The first transaction creates the context, because that slows down every promise in Node 22. */
const shared = ((globalThis as { [SCOPES]?: { context: AsyncContext<Scopes> | undefined } })[SCOPES] ??= {
  context: undefined,
});

/** Timers and sockets of the callback keep it, so it does not refer to the transaction. */
export class CallbackScope {
  readonly identity: unknown;
  state: 'running' | 'returned' | 'ended' = 'running';
  /** Why the transaction must not commit, even if the program has caught this. */
  failure: Error | undefined;
  #hasRecentCall = false;
  #reads = 0;
  #idle: PromiseWithResolvers<void> | undefined;

  constructor(identity: unknown) {
    this.identity = identity;
  }

  /** Resolves when no tracked read is pending; undefined if none is. */
  get idle(): Promise<void> | undefined {
    return this.#reads === 0 ? undefined : (this.#idle ??= Promise.withResolvers()).promise;
  }

  /** Precedes each call of the program on the transaction. Throws `ENGINE_TRANSACTION_ENDED`. */
  beginCall(): void {
    if (this.state === 'returned') throw (this.failure ??= leftRunning());
    if (this.#hasRecentCall) return;
    this.#hasRecentCall = true;
    void RESOLVED.then(this.#forgetCall);
  }

  /** For a call that throws for a wrong argument, but must reject if it is late. Undefined if it is in time. */
  refuseIfLate(): Promise<never> | undefined {
    if (this.state === 'running') return undefined;
    return Promise.reject(this.state === 'ended' ? transactionEnded() : (this.failure ??= leftRunning()));
  }

  /**
   * The reaction to the callback's promise. Microtasks run in order, so a call that is still recent came after that promise had
   * settled. A local store, whose reads have resolved already, would otherwise accept a chain that a remote one refuses.
   */
  readonly noteReturn = (): void => {
    if (this.state !== 'running') return;
    this.state = 'returned';
    if (this.#hasRecentCall) this.failure ??= leftRunning();
  };

  readonly #forgetCall = (): void => {
    this.#hasRecentCall = false;
  };

  /** For a read of several steps, after which the program may make another call. */
  track<Read>(read: Read): Read {
    if (!(read instanceof Promise)) return read;
    this.#reads += 1;
    return read.finally(() => {
      if ((this.#reads -= 1) > 0) return;
      this.#idle?.resolve();
      this.#idle = undefined;
    }) as Read;
  }

  /** Runs `task`, and all that it starts, outside this transaction. */
  outside<Result>(task: () => Result): Result {
    const others = shared.context?.getStore()?.filter((each) => each !== this);
    return others === undefined ? task() : shared.context!.run(others, task);
  }
}

/** Runs the callback of a program. The transaction of a program's own store cannot be made to fail, and gets no scope. */
export function runCallback<Given, Result>(
  transaction: { readonly store?: object | undefined; callback?: CallbackScope | undefined },
  body: (given: Given) => Result,
  given: Given,
): Result {
  if (transaction.store === undefined) return body(given);
  const scope = (transaction.callback = new CallbackScope(identityOf(transaction.store)));
  const context = (shared.context ??= createContext());
  const outer = context?.getStore();
  const scopes = outer?.some(isOpen) === true ? [...outer.filter(isOpen), scope] : [scope];
  const result = context === undefined ? body(given) : runInContext(context, scopes, body, given);
  if (!isPromise(result)) {
    scope.state = 'returned';
    return result;
  }
  const promise = Promise.resolve(result);
  promise.then(scope.noteReturn, scope.noteReturn);
  return promise as Result;
}

/** Throws `ENGINE_TRANSACTION_BYPASSED` in the callback of a transaction of `store`, and fails that transaction. */
export function requireOutside(store: object): void {
  const scopes = shared.context?.getStore();
  if (scopes === undefined) return;
  for (const scope of scopes) {
    if (!isOpen(scope) || scope.identity !== identityOf(store)) continue;
    const error = new CodedError(
      'ENGINE_TRANSACTION_BYPASSED',
      'this call was made inside a transaction without being part of it, so it was refused and the transaction fails; ' +
        'use tx or collection.in(tx), or tx.outside(() => ...) if the call must not be part of it',
    );
    scope.failure ??= error;
    throw error;
  }
}

/** For the library's own work, which a call in a transaction may start. */
export function outsideCallbacks<Result>(task: () => Result): Result {
  return shared.context?.getStore() === undefined ? task() : shared.context.run(NONE, task);
}

function isOpen({ state }: CallbackScope): boolean {
  return state !== 'ended';
}

function leftRunning(): Error {
  return new CodedError(
    'ENGINE_TRANSACTION_ENDED',
    'not committed: a part of the callback was still making calls after it had returned; ' +
      'await every call, and use for...of or Promise.all instead of forEach',
  );
}
