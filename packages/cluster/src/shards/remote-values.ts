/** Reads entries from the replica, and fetches the values that it has dropped from the nodes that hold them. */
import type { Entry, RangeOptions } from '@htkv/engine';

import { clusterFailure } from '../base/failure.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { rollCall } from '../peers/roll-call.ts';
import type { ShardMap } from './shard-map.ts';
import { askForValue, type ValueResponse } from './value-requests.ts';
import { isSameStub } from './value-stub.ts';

/** Limits the bytes on their way to this node. */
export const FETCHES_AT_ONCE = 16;
/** For so long a node that has not responded is asked last. */
const SUSPECT_MS = 10_000;

export class RemoteValues {
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #suspectUntil = new Map<string, number>();
  readonly #waiting: (() => void)[] = [];
  #fetches = 0;

  constructor(node: ClusterNode, shards: ShardMap) {
    this.#node = node;
    this.#shards = shards;
  }

  /** Rejects with `CLUSTER_VALUE_UNAVAILABLE`. */
  getEntry(key: Uint8Array): Entry | undefined | Promise<Entry | undefined> {
    return this.#complete(key, this.#node.replica.engine.getHeld(key));
  }

  /** The entries of a range. Values are fetched ahead of the reader. */
  async *fullEntries(range: RangeOptions | undefined): AsyncGenerator<[Uint8Array, Entry], void, undefined> {
    const ahead: Promise<[Uint8Array, Entry | undefined]>[] = [];
    const complete = async (key: Uint8Array, held: Entry): Promise<[Uint8Array, Entry | undefined]> => [
      key,
      await this.#complete(key, held),
    ];
    async function* release(keep: number): AsyncGenerator<[Uint8Array, Entry], void, undefined> {
      while (ahead.length > keep) {
        const [key, entry] = await ahead.shift()!;
        if (entry !== undefined) yield [key, entry];
      }
    }
    for await (const [key, held] of this.#node.replica.engine.heldEntries(range)) {
      if (ahead.length === 0 && held.outside !== true) {
        yield [key, held];
        continue;
      }
      const completed = complete(key, held);
      // The reader may stop before it comes to this one.
      completed.catch(() => {});
      ahead.push(completed);
      yield* release(FETCHES_AT_ONCE - 1);
    }
    yield* release(0);
  }

  /**
   * The value of which `dropped` is the stub; undefined if no node has it, or once `isNeeded` says that this replica has
   * applied a later write.
   */
  async fetch(key: Uint8Array, dropped: Entry, isNeeded: () => boolean): Promise<Uint8Array | undefined> {
    const { log, tasks, follower, timeoutMs } = this.#node;
    const deadline = tasks.now() + timeoutMs;
    if (this.#fetches < FETCHES_AT_ONCE) this.#fetches += 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      const { placement, list } = this.#shards.layout;
      // While shards move, the value may be with a node that is no member any more. A roll call takes a second, so it comes last.
      const known = [...placement.ranking(key), ...list.retired.toReversed()];
      for (const listNodes of [() => known, async () => (await rollCall(log, 0)).map(({ node }) => node)]) {
        if (tasks.now() >= deadline) break;
        for (const node of this.#inOrderOfAsking(await listNodes())) {
          const response = await this.#ask(node, key, dropped);
          if (response !== undefined && 'value' in response) return response.value;
          // It may have applied a later write. Then so will this node.
          if (response !== undefined)
            await follower.reach(response.index, Math.min(deadline, tasks.now() + 1_000));
          if (!isNeeded()) return undefined;
        }
      }
      return undefined;
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#fetches -= 1;
      else next();
      this.#node.requireRunning();
    }
  }

  #complete(key: Uint8Array, held: Entry | undefined): Entry | undefined | Promise<Entry | undefined> {
    return held?.outside === true ? this.#fetchEntry(key, held) : held;
  }

  async #fetchEntry(key: Uint8Array, dropped: Entry): Promise<Entry | undefined> {
    const isCurrent = (): boolean => isSameStub(dropped, this.#node.replica.engine.getHeld(key));
    const value = await this.fetch(key, dropped, isCurrent);
    const { outside: _, ...entry } = dropped;
    if (value !== undefined) return { ...entry, value };
    if (isCurrent()) throw clusterFailure('CLUSTER_VALUE_UNAVAILABLE');
    return this.getEntry(key);
  }

  /** Undefined if the node does not respond. */
  async #ask(node: string, key: Uint8Array, dropped: Entry): Promise<ValueResponse | undefined> {
    const { log, tasks } = this.#node;
    try {
      const response = await tasks.unlessStopped(askForValue(log, node, key, dropped));
      this.#suspectUntil.delete(node);
      return response;
    } catch {
      tasks.throwIfStopped();
      this.#suspectUntil.set(node, tasks.now() + SUSPECT_MS);
      return undefined;
    }
  }

  #inOrderOfAsking(nodes: readonly string[]): string[] {
    const now = this.#node.tasks.now();
    for (const [node, until] of this.#suspectUntil) if (until <= now) this.#suspectUntil.delete(node);
    const rank = (node: string): number => Number(this.#suspectUntil.has(node));
    return nodes.filter((node) => node !== this.#node.name).sort((left, right) => rank(left) - rank(right));
  }
}
