/**
 * Moves money between accounts in three threads, on shards with default settings, until it is killed. It prints a line for every
 * few transfers, and ends with an error if a read sees half of a commit.
 *
 *     node transferring-program.ts directory
 */
import { writeSync } from 'node:fs';
import { isMainThread, threadId, Worker, workerData } from 'node:worker_threads';

import { SingleNodeEngine } from '@htkv/engine';
import { ShardedStore, type ShardedHandle } from '@htkv/sharding';

const ACCOUNTS = 12;
const text = new TextDecoder();
const store = isMainThread
  ? await openBank(process.argv[2]!)
  : ShardedStore.attach(workerData as ShardedHandle);
const numberOf = (value: Uint8Array | undefined): number => Number(text.decode(value));

async function openBank(directory: string): Promise<ShardedStore> {
  const engines = [0, 1, 2].map((index) => SingleNodeEngine.open({ dataDir: `${directory}/${index}` }));
  const opened = await ShardedStore.open(await Promise.all(engines));
  if (!(await opened.has('account 0')))
    await opened.putMany(Array.from({ length: ACCOUNTS }, (_, account) => [`account ${account}`, '100']));
  for (const _ of [1, 2]) void new Worker(new URL(import.meta.url), { workerData: opened.share() });
  return opened;
}

async function transferForEver(first: number): Promise<void> {
  for (let round = first; ; round += 1) {
    const [from, to] = [`account ${round % ACCOUNTS}`, `account ${(round + 1 + (round % 5)) % ACCOUNTS}`];
    await store.transaction((transaction) => {
      transaction.put(from, String(Number(text.decode(transaction.get(from) as Uint8Array)) - 1));
      transaction.put(to, String(Number(text.decode(transaction.get(to) as Uint8Array)) + 1));
    });
    const balances = await store.values({ prefix: 'account ' }).toArray();
    const sum = balances.reduce((total, value) => total + numberOf(value), 0);
    if (sum !== 100 * ACCOUNTS) throw new Error(`a range has the sum ${sum}`);
    if (threadId > 0 && round % 4 === 0) writeSync(1, '\n');
  }
}

await Promise.all([0, 3, 6].map((first) => transferForEver(first + threadId)));
