/** The reservations of this thread's transactions, for a store that keeps none, and how a handle's writes wait for them. */
import { keyBytes, type ApplyOutcome, type BytesLike, type Commit, type KvStore } from '@htkv/store';
import { contextOf, Reservations, withOwnBytes } from '@htkv/store/internal';

/** One of the three calls of a store through which a handle makes all its writes. */
export interface WriteKind<Given, Result> {
  /** The keys for whose reservations it waits. */
  keysOf(given: Given): readonly BytesLike[];
  send(store: KvStore, given: Given): Promise<Result>;
}

export const COMMIT: WriteKind<Parameters<KvStore['commit']>, Commit> = {
  // Transactions do not read system keys.
  keysOf: ([commands]) => commands.filter(({ system }) => system === undefined).map(({ key }) => key),
  send: (store, [commands, options]) => store.commit(commands, options),
};

export const PUT: WriteKind<Parameters<KvStore['put']>, ApplyOutcome> = {
  keysOf: ([key]) => [key],
  send: (store, [key, value, options]) => store.put(key, value, options),
};

export const INCREMENT: WriteKind<Parameters<KvStore['increment']>, number> = {
  keysOf: ([key]) => [key],
  send: (store, [key, by, options]) => store.increment(key, by, options),
};

/** Weak, because a handle need not be closed. */
const byIdentity = new Map<string, WeakRef<Reservations>>();
const collected = new FinalizationRegistry((identity: string) => {
  if (byIdentity.get(identity)?.deref() === undefined) byIdentity.delete(identity);
});

/** All handles of the same data share them. */
export function reservationsOf(identity: unknown): Reservations {
  // A store in memory is its own identity, and has only one handle.
  if (typeof identity !== 'string') return new Reservations();
  let reservations = byIdentity.get(identity)?.deref();
  if (reservations === undefined) {
    reservations = new Reservations();
    byIdentity.set(identity, new WeakRef(reservations));
    collected.register(reservations, identity);
  }
  return reservations;
}

/** Sends a write once no reservation is in its way. */
export function sendInTurn<Given, Result>(
  reservations: Reservations,
  store: KvStore,
  kind: WriteKind<Given, Result>,
  given: Given,
  options: object | undefined,
): Promise<Result> {
  let own: Given;
  let keys: { readonly key: Uint8Array }[];
  try {
    // A write that waits cannot borrow its arguments.
    own = withOwnBytes(given);
    keys = kind.keysOf(own).map((key) => ({ key: keyBytes(key) }));
  } catch {
    // The store has the proper error for invalid arguments.
    return kind.send(store, given);
  }
  return reservations.admit(keys, contextOf(options), () => kind.send(store, own));
}
