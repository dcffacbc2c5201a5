/** A loop over a store that is no handle, and whose replies come late, sees the writes of its thread, and lists damaged keys. */
import { collection } from '@htkv/documents';
import {
  BaseStore,
  CodedError,
  type BytesLike,
  type CommitOptions,
  type RangeOptions,
  type SingleInput,
} from '@htkv/store';
import { expect, onTestFinished, test, vi } from 'vitest';

import { trialEngine } from '../trial-engine.ts';

class SlowStore extends BaseStore {
  readonly engine = trialEngine();
  readonly supports = { ...this.engine.supports, synchronous: false };
  /** Commits resolve only after it. */
  reply: Promise<void> | undefined;

  async getEntry(key: BytesLike) {
    return this.engine.getEntry(key);
  }

  fullEntries(range?: RangeOptions) {
    return this.engine.fullEntries(range);
  }

  override keys(range?: RangeOptions) {
    return this.engine.keys(range);
  }

  watch() {
    return this.engine.watch();
  }

  async commit(commands: readonly SingleInput[], options?: CommitOptions) {
    return (await Promise.all([this.engine.commit(commands, options), this.reply]))[0];
  }

  async close(): Promise<void> {}
}

async function numbersIn(store: SlowStore) {
  const numbers = await collection(store, 'numbers', { key: (number: number) => number });
  await numbers.putMany([0, 1, 2]);
  return numbers;
}

test('a loop sees a write that was in flight when it began', async () => {
  const store = new SlowStore();
  const numbers = await numbersIn(store);
  const before = store.keys({ prefix: 'collections/numbers/d/' }).toArray();
  const reply = Promise.withResolvers<void>();
  store.reply = reply.promise;
  const written = store.delete(before[1]!);
  // The loop's first read has overtaken the write.
  vi.spyOn(store, 'keys').mockReturnValueOnce({ toArray: () => before } as never);
  const keys: number[] = [];
  for await (const key of numbers.keys()) {
    keys.push(key);
    reply.resolve();
    await written;
  }
  expect(keys).toEqual([0, 2]);
});

test('a slow loop over keys lists those whose values are damaged', async () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const store = new SlowStore();
  const numbers = await numbersIn(store);
  const entries = vi.spyOn(store, 'fullEntries').mockImplementation(() => {
    throw new CodedError('STORAGE_CORRUPT', 'damaged');
  });
  const keys: number[] = [];
  for await (const key of numbers.keys()) {
    keys.push(key);
    vi.advanceTimersByTime(1_000);
  }
  expect([keys, entries.mock.calls.length]).toEqual([[0, 1, 2], 2]);
});
