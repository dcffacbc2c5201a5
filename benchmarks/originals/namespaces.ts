/** The scenarios of RKVS: awaited calls on a namespace in memory, with 10,000 values of 256 bytes. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';

import { StorageManager, type Namespace } from '@htkv/namespaces';

import type { Scenario } from './scenario.ts';

const KEYS = Array.from({ length: 10_000 }, (_, key) => `key_${key}`);
const VALUE = randomBytes(256);
const KEYS_PER_SAMPLE = 200;
/** Its README says "single-digit to low double-digit" microseconds for a call. */
const PER_CALL = 100_000;

export const RKVS: readonly Scenario[] = [1, 4, 16].flatMap((shardCount) => [
  calls('get', PER_CALL, shardCount, async (namespace, keys) => {
    for (const key of keys) assert.ok(await namespace.get(key));
  }),
  calls('set', PER_CALL, shardCount, async (namespace, keys) => {
    for (const key of keys) await namespace.set(key, VALUE);
  }),
  calls(`${KEYS_PER_SAMPLE} concurrent calls, 20 % sets`, undefined, shardCount, (namespace, keys) =>
    Promise.all(keys.map((key, index) => (index % 5 === 0 ? namespace.set(key, VALUE) : namespace.get(key)))),
  ),
  calls(`sets in batches of ${KEYS_PER_SAMPLE}`, undefined, shardCount, setAll),
]);

function calls(
  name: string,
  published: number | undefined,
  shardCount: number,
  run: (namespace: Namespace, keys: readonly string[]) => Promise<unknown>,
): Scenario {
  return {
    title: `${name}, ${shardCount} ${shardCount === 1 ? 'shard' : 'shards'}`,
    published,
    operations: KEYS_PER_SAMPLE,
    async prepare(_, stack) {
      const namespace = await stack.use(await StorageManager.open()).createNamespace('bench', { shardCount });
      await setAll(namespace, KEYS);
      let first = 0;
      return {
        before: () => (first = (first + KEYS_PER_SAMPLE) % KEYS.length),
        run: () => run(namespace, KEYS.slice(first, first + KEYS_PER_SAMPLE)),
      };
    },
  };
}

function setAll(namespace: Namespace, keys: readonly string[]): Promise<unknown> {
  return namespace.setMultiple(
    keys.map((key) => [key, VALUE]),
    'allOrNothing',
  );
}
