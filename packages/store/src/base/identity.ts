/** Tells whether two objects lead to the same store. */
import { sharedSymbol } from './version.ts';

/** The property under which a store has its `Backend`. */
export const BACKEND: unique symbol = sharedSymbol('backend') as never;

/** Handles with the same identity count as one store. */
export function identityOf(store: { readonly [BACKEND]?: { readonly identity: unknown } } | object): unknown {
  return (BACKEND in store ? store[BACKEND]?.identity : undefined) ?? store;
}
