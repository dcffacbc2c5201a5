/** Tells whether two objects lead to the same store. */

/** The property under which a handle names the store that it leads to. */
export const STORE_IDENTITY: unique symbol = Symbol.for('htkv.store-identity');

/** Handles with the same identity count as one store. */
export function identityOf(store: object): unknown {
  return (store as { readonly [STORE_IDENTITY]?: unknown })[STORE_IDENTITY] ?? store;
}
