/**
 * Says when the totals of several shards have to be counted again. Recovery completes a batch over shards even
 * in a shard that has lost earlier writes, which the batch's counter includes. So such a batch also writes a
 * mark, which is deleted once all shards are synced; a namespace that is opened with the mark is counted.
 */
import type { SingleInput } from '@htkv/engine';
import type { ShardedStore } from '@htkv/sharding';
import { syncShards } from '@htkv/sharding/internal';
import { realTime } from '@htkv/store/internal';

import { MEDIA_TYPES, RECOUNT, TOTALS } from '../backing/key-layout.ts';

const REMOVE_AFTER_MS = 200;

export class RecountMark {
  /** Whether the totals cannot be trusted until they are counted. */
  needsCount = false;
  readonly #store: ShardedStore;
  /** Resizes that have not succeeded yet. While keys move, any write may concern two shards. */
  #resizes = 0;
  #writes = 0;
  #cancelTimer: (() => void) | undefined;
  #removing: Promise<void> = Promise.resolve();

  constructor(store: ShardedStore) {
    this.#store = store;
  }

  async load(): Promise<void> {
    // Ends with a resize that the opening has resumed.
    this.resize(this.#store.shardCount, false).catch(() => undefined);
    this.needsCount = await this.#store.system(TOTALS).has(RECOUNT);
  }

  get isMoving(): boolean {
    return this.#resizes > 0;
  }

  async resize(shardCount: number, isNew = true): Promise<void> {
    this.#resizes += 1;
    try {
      if (isNew) await this.#prepare();
      await this.#store.resize(shardCount);
    } catch (error) {
      if (this.#store.shardCount !== shardCount) this.#resizes -= 1;
      throw error;
    }
    this.#resizes -= 1;
    if (this.#writes > 0) this.#scheduleRemoval();
  }

  /** The command that writes the mark. Commit it at once. */
  command(): SingleInput {
    this.#writes += 1;
    this.#scheduleRemoval();
    return { type: 'set', key: RECOUNT, value: '', system: TOTALS };
  }

  /** A full device rolls shards back as a crash does. */
  noteFailure(): void {
    if (this.#writes > 0) this.needsCount = true;
  }

  /** Deletes the mark now, if that is due. */
  async close(): Promise<void> {
    if (this.#cancelTimer !== undefined) this.#removeMark();
    await this.#removing;
  }

  async #prepare(): Promise<void> {
    // A resize moves the system keys whose names a commit has had, and one with a receipt does not count.
    const refused = { type: 'delete', key: RECOUNT, ifVersion: Number.MAX_SAFE_INTEGER } as const;
    await this.#store.commit([TOTALS, MEDIA_TYPES].map((system) => ({ ...refused, system })));
    // A key must not reach the disk of its new shard while its counter can still be lost.
    await syncShards(this.#store);
  }

  #scheduleRemoval(): void {
    this.#cancelTimer ??= realTime.whenever(REMOVE_AFTER_MS, () => this.#removeMark());
  }

  #removeMark(): void {
    this.#cancelTimer?.();
    this.#cancelTimer = undefined;
    this.#removing = this.#removing.then(() => this.#delete()).catch(() => this.noteFailure());
  }

  async #delete(): Promise<void> {
    const records = this.#store.system(TOTALS);
    const [writes, entry] = [this.#writes, await records.getEntry(RECOUNT)];
    if (entry === undefined) return;
    await syncShards(this.#store);
    if (this.isMoving || this.needsCount) return;
    if ((await records.delete(RECOUNT, { ifVersion: entry.version })) === 'removed') this.#writes -= writes;
  }
}
