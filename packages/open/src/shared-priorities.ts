/** The priorities of this thread's transactions, which all handles of the same data share. */
import { Priorities } from '@htkv/store/internal';

/** Weak, because a handle need not be closed. */
const byIdentity = new Map<string, WeakRef<Priorities>>();
const collected = new FinalizationRegistry((identity: string) => {
  if (byIdentity.get(identity)?.deref() === undefined) byIdentity.delete(identity);
});

export function prioritiesOf(identity: unknown): Priorities {
  // A store in memory is its own identity, and has only one handle.
  if (typeof identity !== 'string') return new Priorities();
  let priorities = byIdentity.get(identity)?.deref();
  if (priorities === undefined) {
    priorities = new Priorities();
    byIdentity.set(identity, new WeakRef(priorities));
    collected.register(priorities, identity);
  }
  return priorities;
}
