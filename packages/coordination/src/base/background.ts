/**
 * The writes that workers and locks make for themselves. They have the deadline of a lease, so they wait for no reservation. Leases
 * make up for one that is lost, so closing may give it up.
 */
import type { KvStore } from '@htkv/store';
import { backendOf, isPrefixedView, urgently } from '@htkv/store/internal';

/** `write` must call the store before it first awaits. */
export function inBackground<Result>(store: KvStore, write: () => Promise<Result>): Promise<Result> {
  const whole = isPrefixedView(store) ? store.whole.store : store;
  return urgently(() => backendOf(whole).inBackground(write));
}
