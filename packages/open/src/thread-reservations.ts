/** The reservations of this thread's transactions, for a store that keeps none. All handles of the same data share them. */
import { Reservations } from '@htkv/store/internal';

/** Weak, because a handle need not be closed. */
const byIdentity = new Map<string, WeakRef<Reservations>>();
const collected = new FinalizationRegistry((identity: string) => {
  if (byIdentity.get(identity)?.deref() === undefined) byIdentity.delete(identity);
});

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
