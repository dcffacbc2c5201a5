/**
 * Proves that a store which has only the six calls of its own passes the suite, over an engine that responds asynchronously.
 */
import { text } from '@htkv/development/text';
import type { SingleNodeEngine } from '@htkv/engine';
import { storeSuite } from '@htkv/engine/testing';
import {
  BaseStore,
  type Commit,
  type CommitOptions,
  type Entry,
  type RangeOptions,
  type SingleInput,
  type StoreRange,
  type StoreSupport,
  type StoreWatch,
} from '@htkv/store';
import { describe, expect, test } from 'vitest';

import { openEngine } from '../open-engine.ts';

class DistantStore extends BaseStore {
  readonly #engine: SingleNodeEngine = openEngine();
  readonly supports: StoreSupport;
  commits = 0;

  constructor() {
    super();
    this.supports = { ...this.#engine.supports, synchronous: false, systemKeys: false };
  }

  async getEntry(key: string | Uint8Array): Promise<Entry | undefined> {
    await soon();
    return this.#engine.getEntry(key);
  }

  fullEntries(range?: RangeOptions): StoreRange<[Uint8Array, Entry]> {
    const entries = this.#engine.fullEntries(range);
    return {
      [Symbol.asyncIterator]: () => entries[Symbol.asyncIterator](),
      toArray: async () => entries.toArray(),
    };
  }

  async commit(commands: readonly SingleInput[], options?: CommitOptions): Promise<Commit> {
    this.commits += 1;
    await soon();
    return this.#engine.commit(commands, options);
  }

  watch(options?: Parameters<BaseStore['watch']>[0]): StoreWatch {
    return this.#engine.watch(options as Parameters<SingleNodeEngine['watch']>[0]);
  }

  close(): Promise<void> {
    return this.#engine.close();
  }
}

function soon(): Promise<void> {
  return new Promise((resolve) => void setImmediate(resolve));
}

describe('a store of six calls', () => {
  storeSuite(() => new DistantStore(), test);
});

test('callers that change the same key take turns, and refuse each other nothing', async () => {
  const store = new DistantStore();
  await Promise.all(Array.from({ length: 30 }, () => store.increment('n')));
  expect(store.commits).toBe(30);
});

test('a function that has read two moments runs again, even if it has failed or written nothing', async () => {
  const store = new DistantStore();
  const both = (value: string): Promise<unknown> =>
    store.putMany([
      ['left', value],
      ['right', value],
    ]);
  await both('1');
  const seen: string[] = [];
  const result = await store.transaction(async (transaction) => {
    const left = text(await transaction.get('left'));
    if (transaction.attempt < 3) await both(`${transaction.attempt + 1}`);
    const right = text(await transaction.get('right'));
    seen.push(`${left}${right}`);
    if (transaction.attempt === 1 && left !== right) throw new Error('never was so');
    return `${left}${right}`;
  });
  expect([seen, result]).toEqual([['12', '23', '33'], '33']);
});
