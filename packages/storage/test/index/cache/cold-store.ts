/** A store with the smallest budget, whose records of 256 bytes have all left the ring of seven pages. */
import { utf8 } from '@htkv/base';
import type { LogStore, RecordWrite } from '@htkv/storage/internal';

import { DyingThread } from '../../threads/dying-thread.ts';
import { SharedStoreTemplate, type SharedStore } from '../../threads/shared-store.ts';

export const BUDGET: number = 2 ** 20;
export const PAGE_BYTES: number = BUDGET / 8;
export const OPTIONS = { memoryBudget: BUDGET, maxSegmentSize: 2 ** 18, indexBytesMax: 2 ** 20 };
export const COLD_KEYS = 4000;

export const keyOf = (index: number): Uint8Array => utf8(`key ${String(index).padStart(5, '0')}`);
export const textOf = (index: number, version: number): string =>
  `value ${version} of ${index} `.padEnd(192, '.');

export function set(
  index: number,
  version = 1,
  value: Uint8Array = utf8(textOf(index, version)),
): RecordWrite {
  return { type: 'set', key: keyOf(index), value, version, timestamp: 0 };
}

/** Writes more than the ring holds. */
export function evictAll(store: LogStore): void {
  for (let index = 0; index < 40; index += 1) store.apply([set(90_000 + index, 1, new Uint8Array(30_000))]);
  store.commit(true);
}

export const template: SharedStoreTemplate = new SharedStoreTemplate(OPTIONS, (store) => {
  for (let index = 0; index < COLD_KEYS; index += 1) store.apply([set(index)]);
  evictAll(store);
});

/** `count` of the cold keys, from the `first` on, in an order that read-ahead does not follow. */
export function scattered(first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => ((first + index) * 1237) % COLD_KEYS);
}

/** Runs `act` in a thread that dies at instruction `deathAt`. Returns whether it has died. */
export function runDying(shared: SharedStore, deathAt: number, act: (store: LogStore) => void): boolean {
  const thread = new DyingThread(shared.buffers);
  const { store, slot } = shared.join({ build: (make) => thread.build(make) });
  const hasDied = thread.run(deathAt, () => act(store));
  shared.bury(slot);
  return hasDied;
}
