/**
 * Keys stay, values move. Every node applies every write, and so decides every condition itself. Afterwards it drops the long
 * values of shards that are not its own. When the member list changes, it first fetches the values of its new shards.
 */
import type { ClusterNode } from '../node/cluster-node.ts';
import { Dropper } from './dropper.ts';
import { droppedKeys } from './header-pages.ts';
import { FETCHES_AT_ONCE, type RemoteValues } from './remote-values.ts';
import type { ShardLayout, ShardMap } from './shard-map.ts';
import { isStub, isUnchanged } from './value-stub.ts';

/** Scans that are repeated take at most this share of the time. */
const SCAN_SHARE = 1 / 20;

export class Balancer {
  readonly dropper: Dropper;
  /** The version of the member list for which all values of this node's shards are on its disk. Later writes keep that true. */
  whole: number | undefined;
  valuesFetched = 0;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #values: RemoteValues;
  /** The last scan for dropped values: how many it left, and the counter of drops and the position when it began. */
  #scan = { elsewhere: 0, dropped: 0, position: -1 };
  #scannedLayout: ShardLayout | undefined;
  #nextScanAt = 0;

  constructor(node: ClusterNode, shards: ShardMap, values: RemoteValues) {
    this.dropper = new Dropper(node, shards);
    this.#node = node;
    this.#shards = shards;
    this.#values = values;
  }

  /** The number of dropped values. Those that were overwritten or deleted count until the next scan. */
  get valuesElsewhere(): number {
    return this.#scan.elsewhere + this.dropper.valuesDropped - this.#scan.dropped;
  }

  async run(): Promise<void> {
    const { layout } = this.#shards;
    const { version, nodes, retired } = layout.list;
    // A node that was removed for its absence is about to add itself again, and needs its values then.
    if (![...nodes, ...retired].includes(this.#node.name)) return;
    if (this.whole !== version) this.whole = undefined;
    if (this.#isScanDue(layout) && (await this.#fetchMissing(layout))) this.whole = version;
    if (this.whole === version) await this.dropper.run(layout);
  }

  #isScanDue(layout: ShardLayout): boolean {
    if (layout !== this.#scannedLayout) return true;
    const isCountOld = this.valuesElsewhere > 0 && this.#scan.position !== this.#node.replica.mark.position;
    return (this.whole === undefined || isCountOld) && this.#node.tasks.now() >= this.#nextScanAt;
  }

  /** Counts the dropped values, and fetches those of this node's shards. True if it then has all of these on disk. */
  async #fetchMissing(layout: ShardLayout): Promise<boolean> {
    const { name, replica, tasks } = this.#node;
    const scan = { elsewhere: 0, dropped: this.dropper.valuesDropped, position: replica.mark.position };
    let missing = 0;
    let scanMs = 0;
    let pageBeganAt = tasks.now();
    for await (const keys of droppedKeys(replica.engine, () => tasks.nextTurn())) {
      if (this.#shards.layout !== layout) return false;
      const own = keys.filter((key) => layout.placement.isOwner(name, key));
      scanMs += tasks.now() - pageBeganAt;
      const fetched = await this.#fetchAll(own, layout);
      missing += own.length - fetched;
      scan.elsewhere += keys.length - fetched;
      pageBeganAt = tasks.now();
    }
    await replica.engine.flush();
    this.#scan = scan;
    this.#scannedLayout = layout;
    this.#nextScanAt = tasks.now() + scanMs / SCAN_SHARE;
    if (missing > 0) throw new Error(`no running node holds ${missing} values of this node's shards`);
    return true;
  }

  /** Returns how many of the keys no longer lack their values. */
  async #fetchAll(keys: readonly Uint8Array[], layout: ShardLayout): Promise<number> {
    const queue = keys.values();
    let fetched = 0;
    const work = async (): Promise<void> => {
      for (const key of queue) if (this.#shards.layout === layout && (await this.#fetch(key))) fetched += 1;
    };
    // Half of the fetches are left to readers. All workers have to end before anything is dropped.
    const results = await Promise.allSettled(Array.from({ length: FETCHES_AT_ONCE / 2 }, work));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return fetched;
  }

  async #fetch(key: Uint8Array): Promise<boolean> {
    const { replica } = this.#node;
    const dropped = replica.engine.getHeld(key);
    if (dropped === undefined || !isStub(dropped.outside, dropped.value.length)) return true;
    const isNeeded = (): boolean => isUnchanged(dropped, replica.engine.getHeld(key));
    const value = await this.#values.fetch(key, dropped, isNeeded);
    if (!isNeeded()) return true;
    if (value === undefined) return false;
    await replica.move('inside', [{ key, version: dropped.version, value }]);
    this.valuesFetched += 1;
    return true;
  }
}
