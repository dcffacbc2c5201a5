/** One cell of the table: a feature on a store. It does not use the test runner, so that it also runs in a worker thread. */
import assert from 'node:assert/strict';

import { Resources, type Use } from '@htkv/development/resources';
import { errorCode, type Awaitable, type KvStore } from '@htkv/engine';
import type { TieringOptions } from '@htkv/tiering';

export interface Subject {
  readonly store: KvStore;
  /** The store to back up in order to restore keys of `store`. Undefined if there is none. */
  readonly root?: KvStore;
  readonly tier?: TieringOptions;
  /** Another process or node with the same keys. */
  readonly peer?: KvStore;
}

export interface Cell extends Subject {
  readonly use: Use;
  /** A directory for the feature's files. */
  readonly directory: string;
  /** Wraps a call that starts the feature. No other call may be refused. */
  readonly start: <Result>(call: () => Awaitable<Result>) => Promise<Result>;
  /** Resolves when the store has run its timers and a compaction. A feature calls it while it is in use. */
  readonly maintain: () => Promise<void>;
}

export type Feature = (cell: Cell) => Promise<void>;

/** Resolves with `'works'`, or with the code of the refusal. Rejects on any other outcome. */
export async function runCell(feature: Feature, cell: Omit<Cell, 'start' | 'use'>): Promise<string> {
  const resources = new Resources();
  let refusal: string | undefined;
  let wasMaintained = false;
  try {
    await feature({
      ...cell,
      use: resources.use,
      start: async (call) => {
        try {
          return await call();
        } catch (error) {
          refusal = errorCode(error);
          throw error;
        }
      },
      maintain: async () => {
        await cell.maintain();
        wasMaintained = true;
      },
    });
  } catch (error) {
    if (refusal === undefined) throw error;
    return refusal;
  } finally {
    await resources.close();
  }
  assert.ok(wasMaintained, 'the feature must call maintain()');
  return 'works';
}
