/**
 * Drops the values that are not this node's own, once their owners have them on disk. It scans the store once for each version
 * of the member list, and from then on notes the keys that entries write.
 */
import { copyBytes, keyText, type BatchCommand } from '@htkv/state';

import type { ClusterNode } from '../node/cluster-node.ts';
import type { ValueMove } from '../replica/replica.ts';
import { headPages } from './head-pages.ts';
import { isSharded } from './placement.ts';
import type { ShardLayout, ShardMap } from './shard-map.ts';
import { stubOf } from './value-stub.ts';

/** With more keys than this waiting, they are forgotten, and found by a scan. */
const NOTED_BYTES_MAX = 16 * 1024 * 1024;
const NOTED_KEY_BYTES = 128;
/** Bytes of values that are read for their stubs between two turns of the event loop. */
const STEP_BYTES = 1024 * 1024;

export class Dropper {
  valuesDropped = 0;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  /** The layout for which keys are noted; undefined while none are. */
  #layout: ShardLayout | undefined;
  #needsScan = true;
  /** Foreign keys that were written and not confirmed since, by `keyText`. */
  #noted = new Map<string, Uint8Array>();
  #notedBytes = 0;
  #holds = 0;

  constructor(node: ClusterNode, shards: ShardMap) {
    this.#node = node;
    this.#shards = shards;
    node.replica.onBatch.add((batch) => this.#note(batch));
  }

  /** Keeps all values until the result is called. */
  hold(): () => void {
    this.#holds += 1;
    return () => (this.#holds -= 1);
  }

  /** The node is whole for `layout`. */
  async run(layout: ShardLayout): Promise<void> {
    if (layout !== this.#layout) {
      this.#forget();
      if (!layout.placement.hasForeignShards(this.#node.name)) return;
      this.#layout = layout;
    }
    if (this.#holds > 0 || (!this.#needsScan && this.#noted.size === 0)) return;
    const [keys, needsScan] = [[...this.#noted.values()], this.#needsScan];
    this.#noted = new Map();
    this.#notedBytes = 0;
    this.#needsScan = false;
    let isDone = false;
    try {
      const { name, replica } = this.#node;
      if (!(await this.#shards.isSafeToDrop(layout, replica.mark.index, name))) return;
      isDone = needsScan ? await this.#dropAll(layout) : await this.#drop(layout, keys);
    } finally {
      if (!isDone) {
        this.#needsScan ||= needsScan;
        for (const key of keys) this.#noteKey(key);
      }
    }
  }

  async #dropAll(layout: ShardLayout): Promise<boolean> {
    const { replica, tasks } = this.#node;
    for await (const page of headPages(replica.engine, () => tasks.nextTurn())) {
      const held = page.filter(
        ([key, head]) => head.outside !== true && this.#isForeign(key, head.valueBytes),
      );
      const keys = held.map(([key]) => key);
      if (!(await this.#drop(layout, keys))) return false;
    }
    return true;
  }

  /** False if it had to stop. */
  async #drop(layout: ShardLayout, keys: readonly Uint8Array[]): Promise<boolean> {
    const { replica, tasks } = this.#node;
    for (let next = 0; ;) {
      if (this.#holds > 0 || this.#layout !== layout || this.#shards.layout !== layout) return false;
      if (next === keys.length) return true;
      const moves: ValueMove[] = [];
      for (let bytes = 0; next < keys.length && bytes < STEP_BYTES; next += 1) {
        const key = keys[next]!;
        // Written after the roll call, so its owners may not have it yet.
        if (this.#noted.has(keyText(key, undefined))) continue;
        const held = replica.engine.getHeld(key);
        if (held === undefined || held.outside === true || !isSharded(key, held.value.length)) continue;
        moves.push({ key, version: held.version, value: stubOf(held.value) });
        bytes += key.length + held.value.length;
      }
      if (moves.length > 0) await replica.move('outside', moves);
      this.valuesDropped += moves.length;
      await tasks.nextTurn();
    }
  }

  #note({ commands }: BatchCommand): void {
    if (this.#layout === undefined) return;
    for (const command of commands) {
      if (command.type !== 'set' || command.system === true) continue;
      if (this.#isForeign(command.key, command.value.length)) this.#noteKey(copyBytes(command.key));
    }
  }

  #noteKey(key: Uint8Array): void {
    const text = keyText(key, undefined);
    if (this.#layout === undefined || this.#noted.has(text)) return;
    this.#noted.set(text, key);
    this.#notedBytes += NOTED_KEY_BYTES + 2 * key.length;
    if (this.#notedBytes > NOTED_BYTES_MAX) this.#forget();
  }

  /** Also ends a round that is under way. */
  #forget(): void {
    this.#layout = undefined;
    this.#needsScan = true;
    this.#noted = new Map();
    this.#notedBytes = 0;
  }

  #isForeign(key: Uint8Array, valueBytes: number): boolean {
    return isSharded(key, valueBytes) && this.#layout?.placement.isOwner(this.#node.name, key) === false;
  }
}
