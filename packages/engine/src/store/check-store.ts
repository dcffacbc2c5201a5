/** Checks what is passed as a store. */
import { ArgumentTypeError } from '@htkv/state';

import { kindOf } from '../base/known-options.ts';
import type { KvStore } from './kv-store.ts';

/** Throws a `TypeError`; most likely for the promise of an `open` that was not awaited. */
export function checkStore(store: unknown): void {
  if (typeof (store as Partial<KvStore> | undefined)?.commit === 'function') return;
  const found = store instanceof Promise ? 'a promise' : kindOf(store);
  throw new ArgumentTypeError(`expected an open store, got ${found}`);
}
