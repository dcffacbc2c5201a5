/**
 * Who makes a write, which decides what it waits for. It travels with the options of the write, under a symbol, so it passes through
 * every store that copies them. A write without one belongs to the callback that makes it.
 */
import { AsyncScope } from './async-scope.ts';
import { sharedSymbol } from './version.ts';

/** Guests send it to the owner. */
export interface WriteContext {
  /** The reservations whose holders make the write, outermost first. */
  readonly within?: readonly string[];
  /** Its caller repeats it after a conflict, and reserves for itself. Later writes need not follow it. */
  readonly isRetried?: true;
  /** The reservation that ends if it is applied. */
  readonly ends?: string;
  /** It waits for no reservation. */
  readonly isUrgent?: true;
  /** `close()` waits for it only briefly. */
  readonly isBackground?: true;
}

interface WithContext {
  readonly [CONTEXT]?: WriteContext;
}

const CONTEXT: unique symbol = sharedSymbol('write-context') as never;
const HOLDERS: unique symbol = sharedSymbol('holders') as never;
const ORDINARY: WriteContext = {};
const BACKGROUND: WriteContext = { isUrgent: true, isBackground: true };

/** The callbacks that hold reservations, by their ids. A handle may write to the store of another bundle, so all bundles share it. */
export const holders: AsyncScope<string> = ((globalThis as { [HOLDERS]?: AsyncScope<string> })[HOLDERS] ??=
  new AsyncScope());

/** The context of a write that starts now with these options. */
export function contextOf(options?: object): WriteContext {
  return givenContextOf(options) ?? (holders.isInUse ? { within: holders.enclosing() } : ORDINARY);
}

export function givenContextOf(options: object | undefined): WriteContext | undefined {
  const given: WithContext | undefined = options;
  return given?.[CONTEXT];
}

export function withContext<const Options extends object>(
  options: Options,
  context: WriteContext | undefined,
): Options {
  return context === undefined ? options : { ...options, [CONTEXT]: context };
}

/**
 * For the writes that workers and locks make for themselves. They have the deadline of a lease, so they wait for no reservation.
 * Leases make up for one that is lost, so closing may give it up.
 */
export function inBackground<const Options extends object>(options: Options): Options {
  return withContext(options, BACKGROUND);
}
