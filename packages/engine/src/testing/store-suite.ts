/**
 * Tests that every implementation of `KvStore` has to pass, for any test runner. Each gets an empty store, which is closed
 * afterwards. They use public calls only, no timers, and no clock but that of the store.
 */
import { equal, ok, rejects } from 'node:assert/strict';

import { errorCode } from '@htkv/state';
import type { Awaitable, KvStore } from '@htkv/store';

import { commitChecks } from './commit-checks.ts';
import { modelChecks } from './model-checks.ts';
import { rangeChecks } from './range-checks.ts';
import { rangeOptionChecks } from './range-option-checks.ts';
import { readChecks } from './read-checks.ts';
import type { StoreCheck } from './store-check.ts';
import { systemChecks } from './system-checks.ts';
import { transactionChecks } from './transaction-checks.ts';
import { watchChecks } from './watch-checks.ts';
import { writeChecks } from './write-checks.ts';

/** What a store may not be able to do. */
type Part = 'ranges' | 'watch' | 'systemKeys';

/** Registers a test, as `test` or `it` of any runner does. */
export type RegisterTest = (name: string, body: () => Promise<void>) => void;

/**
 * Registers the store conformance tests. `open` must return an empty store. Use the test runner's hooks to
 * manage underlying resources, such as directories.
 *
 * ```ts
 * storeSuite(() => prefixed(engine, 'part/'), test);
 * ```
 */
export function storeSuite(open: () => Awaitable<KvStore>, test: RegisterTest): void {
  const register = (checks: Readonly<Record<string, StoreCheck>>, part?: Part): void => {
    for (const [name, check] of Object.entries(checks)) {
      test(name, async () => {
        const store = await open();
        try {
          // The tests of system keys use ranges.
          if (part === 'systemKeys' && !store.supports.ranges) return;
          if (part === undefined || store.supports[part]) await check(store);
          else await refuses(store, part);
        } finally {
          await store.close();
        }
      });
    }
  };
  register(readChecks);
  register(commitChecks);
  register(writeChecks);
  register(transactionChecks);
  register(rangeChecks, 'ranges');
  register(rangeOptionChecks, 'ranges');
  register(modelChecks, 'ranges');
  register(watchChecks, 'watch');
  register(systemChecks, 'systemKeys');
  register(closingChecks);
}

/** What a store cannot do fails with a coded error. */
async function refuses(store: KvStore, part: Part): Promise<void> {
  const call = async (): Promise<unknown> => {
    if (part === 'systemKeys') return store.system('package').get('k');
    return part === 'ranges' ? store.keys().toArray() : store.watch().next();
  };
  await rejects(call, (error) => {
    ok(errorCode(error) !== undefined, `expected an error with a code, got ${String(error)}`);
    return true;
  });
}

const closingChecks: Record<string, StoreCheck> = {
  async 'closing twice is closing once'(store) {
    equal(await store.put('k', 'v'), 'applied');
    await store.close();
    await store[Symbol.asyncDispose]();
  },
};
