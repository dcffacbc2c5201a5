/** Who is making the current write, which decides the reservations that it waits for. It passes unseen through the layers of a store. */
import { AsyncScope } from '../base/async-scope.ts';
import { sharedSymbol } from '../base/version.ts';

/** Guests send it to the owner. */
export interface Precedence {
  /** The reservations whose holders make the write, outermost first. */
  readonly within?: readonly string[];
  /** Its caller repeats it after a conflict, and reserves for itself. Later writes need not follow it. */
  readonly isRetried?: true;
  /** The reservation that ends if it is applied. */
  readonly ends?: string;
  /** It keeps a lease, and waits for nothing. */
  readonly isUrgent?: true;
}

/** A handle may write to the store of another bundle, so all bundles of a version share this. */
interface Callers {
  readonly holders: AsyncScope<string>;
  given: Precedence | undefined;
}

const CALLERS: unique symbol = sharedSymbol('precedence') as never;
const ORDINARY: Precedence = {};
const URGENT: Precedence = { isUrgent: true };

const callers: Callers = ((globalThis as { [CALLERS]?: Callers })[CALLERS] ??= {
  holders: new AsyncScope(),
  given: undefined,
});

/** The callbacks that hold reservations, by their ids. */
export const holders: AsyncScope<string> = callers.holders;

/** That of a write that starts now. */
export function currentPrecedence(): Precedence {
  return callers.given ?? (holders.isInUse ? { within: holders.enclosing() } : ORDINARY);
}

/** Gives `precedence` to the writes that `write` starts before it first awaits. */
export function withPrecedence<Result>(precedence: Precedence, write: () => Result): Result {
  const outer = callers.given;
  callers.given = precedence;
  try {
    return write();
  } finally {
    callers.given = outer;
  }
}

export function urgently<Result>(write: () => Result): Result {
  return withPrecedence(URGENT, write);
}
