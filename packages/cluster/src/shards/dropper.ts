/**
 * Drops the values that are not this node's own, once their owners have them on disk. It scans the store once
 * for each version of the member list, and from then on tracks the keys that entries write.
 */
import type { BatchCommand } from '@htkv/state';
import { copyBytes, keyText } from '@htkv/state/internal';

import type { ClusterNode } from '../node/cluster-node.ts';
import type { ValueMove } from '../replica/replica.ts';
import { headerPages } from './header-pages.ts';
import { isSharded } from './placement.ts';
import type { ShardLayout, ShardMap } from './shard-map.ts';
import { stubOf } from './value-stub.ts';

/** If the tracked keys take more memory than this, they are forgotten and found by a scan. */
const TRACKED_BYTES_MAX = 16 * 1024 * 1024;
const TRACKED_KEY_BYTES = 128;
/** Bytes of values that are read for their stubs between two turns of the event loop. */
const STEP_BYTES = 1024 * 1024;

export class Dropper {
  valuesDropped = 0;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  /** The layout for which keys are tracked; undefined while none are. */
  #layout: ShardLayout | undefined;
  #needsScan = true;
  /** Foreign keys that were written and not confirmed since, by `keyText`. */
  #tracked = new Map<string, Uint8Array>();
  #trackedBytes = 0;
  #holds = 0;

  constructor(node: ClusterNode, shards: ShardMap) {
    this.#node = node;
    this.#shards = shards;
    node.replica.onBatch.add((batch) => this.#trackBatch(batch));
  }

  /** Keeps all values until the result is called. */
  hold(): () => void {
    this.#holds += 1;
    return () => (this.#holds -= 1);
  }

  /** Drops what it can. Requires that the node has all values of its own shards in `layout`. */
  async run(layout: ShardLayout): Promise<void> {
    if (layout !== this.#layout) {
      this.#forget();
      if (!layout.placement.hasForeignShards(this.#node.name)) return;
      this.#layout = layout;
    }
    if (this.#holds > 0 || (!this.#needsScan && this.#tracked.size === 0)) return;
    const [keys, needsScan] = [[...this.#tracked.values()], this.#needsScan];
    this.#tracked = new Map();
    this.#trackedBytes = 0;
    this.#needsScan = false;
    let isDone = false;
    try {
      const { name, replica } = this.#node;
      if (!(await this.#shards.isSafeToDrop(layout, replica.mark.index, name))) return;
      isDone = needsScan ? await this.#dropAll(layout) : await this.#drop(layout, keys);
    } finally {
      if (!isDone) {
        this.#needsScan ||= needsScan;
        for (const key of keys) this.#trackKey(key);
      }
    }
  }

  async #dropAll(layout: ShardLayout): Promise<boolean> {
    const { replica, tasks } = this.#node;
    for await (const page of headerPages(replica.engine, tasks)) {
      const local = page.filter(
        ([key, header]) => header.outside !== true && this.#isForeign(key, header.valueBytes),
      );
      const keys = local.map(([key]) => key);
      if (!(await this.#drop(layout, keys))) return false;
    }
    return true;
  }

  /** Drops the values of `keys`; false if it had to stop. */
  async #drop(layout: ShardLayout, keys: readonly Uint8Array[]): Promise<boolean> {
    const { replica, tasks } = this.#node;
    for (let next = 0; ;) {
      if (this.#holds > 0 || this.#layout !== layout || this.#shards.layout !== layout) return false;
      if (next === keys.length) return true;
      const moves: ValueMove[] = [];
      for (let bytes = 0; next < keys.length && bytes < STEP_BYTES; next += 1) {
        const key = keys[next]!;
        // Written after the roll call, so its owners may not have it yet.
        if (this.#tracked.has(keyText(key, undefined))) continue;
        const local = replica.engine.getHeld(key);
        if (local === undefined || local.outside === true || !isSharded(key, local.value.length)) continue;
        moves.push({ key, version: local.version, value: stubOf(local.value) });
        bytes += key.length + local.value.length;
      }
      if (moves.length > 0) await replica.move('outside', moves);
      this.valuesDropped += moves.length;
      await tasks.afterStep();
    }
  }

  #trackBatch({ commands }: BatchCommand): void {
    if (this.#layout === undefined) return;
    for (const command of commands) {
      if (command.type !== 'set' || command.system === true) continue;
      if (this.#isForeign(command.key, command.value.length)) this.#trackKey(copyBytes(command.key));
    }
  }

  #trackKey(key: Uint8Array): void {
    const text = keyText(key, undefined);
    if (this.#layout === undefined || this.#tracked.has(text)) return;
    this.#tracked.set(text, key);
    this.#trackedBytes += TRACKED_KEY_BYTES + 2 * key.length;
    if (this.#trackedBytes > TRACKED_BYTES_MAX) this.#forget();
  }

  /** Forgets the tracked keys, which also ends a round that is under way. */
  #forget(): void {
    this.#layout = undefined;
    this.#needsScan = true;
    this.#tracked = new Map();
    this.#trackedBytes = 0;
  }

  #isForeign(key: Uint8Array, valueBytes: number): boolean {
    return isSharded(key, valueBytes) && this.#layout?.placement.isOwner(this.#node.name, key) === false;
  }
}
