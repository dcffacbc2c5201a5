/** A process that shares a directory and records its calls: `recording-member.ts DIRECTORY NUMBER SEED`. It obeys each {@link Order}. */
import { on } from 'node:events';
import { setImmediate } from 'node:timers/promises';

import type { Operation } from '@htkv/development/linearizable';
import { moment } from '@htkv/development/real-time';
import { openShared } from '@htkv/shared-store';

import { randomNumbers } from './random-numbers.ts';

/** The number of calls to make. The reply is their history. */
export type Order = number;

const KEYS = 6;
const orders = on(process, 'message') as AsyncIterable<[Order]>;
const [dataDir, number, seed] = process.argv.slice(2);
const thread = Number(number);
const below = randomNumbers(`${seed} ${thread}`);
const store = await openShared({
  dataDir: dataDir!,
  memoryBudget: 2 ** 24,
  ballastBytes: 0,
  durability: 'os',
});
const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString();
let serial = 0;

async function call(key: string): Promise<Pick<Operation, 'call' | 'result'>> {
  const choice = below(60);
  const value = `${thread} ${(serial += 1)}`;
  if (choice === 0)
    return { call: { kind: 'delete' }, result: await store.delete(key).then(() => 'removed') };
  if (choice <= 3) {
    if (choice === 1) await store.put(key, value);
    else if (choice === 2)
      await store.putMany([
        [`other ${thread}`, ''],
        [key, value],
      ]);
    else await store.transaction(async (transaction) => transaction.put(key, value));
    return { call: { kind: 'put', value }, result: 'applied' };
  }
  const seen: { value: Uint8Array | undefined; version?: number } | undefined =
    choice % 2 === 0 ? await store.getEntry(key) : { value: (await store.getMany([key]))[0] };
  const result = seen?.value === undefined ? 'absent' : { value: textOf(seen.value), version: seen.version };
  return { call: { kind: 'get' }, result };
}

process.send!([]);
for await (const [count] of orders) {
  const history: Operation[] = [];
  while (history.length < count) {
    const [key, invokedAt] = [`key ${below(KEYS)}`, moment()];
    const made = await call(key);
    history.push({ ...made, thread, key, invokedAt, returnedAt: moment() + 1 } as Operation);
    // An owner's direct reads do not let it serve its guests.
    if (history.length % 8 === 0) await setImmediate();
  }
  process.send!(history);
}
