/**
 * Replaces damaged records by the copies of other nodes, and then has the damaged files rewritten. Damage that remains ends
 * the node, and its next start refills it.
 *
 * An entry that touches a damaged key cannot be decided, and is not applied. So a key that is still damaged here has not
 * changed since any earlier record, and the copy of a node at such a record is the right one.
 */
import { isDamage, mendEntry } from '@htkv/engine/internal';
import { decodeCommand, type BatchCommand } from '@htkv/state';

import { NeedsRefill } from '../base/failure.ts';
import { decodeEntry } from '../log/entry.ts';
import type { LogRecord } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { rollCall, type NodeReport } from '../peers/roll-call.ts';
import type { Balancer } from './balancer.ts';
import { askForEntry } from './entry-requests.ts';
import type { ShardMap } from './shard-map.ts';
import { isStub } from './value-stub.ts';

/** Keys that are checked between two turns of the event loop. */
export const KEYS_PER_CHECK = 256;
/** Attempts to mend in place, before a refill. The pause between them begins at ten seconds, and doubles. */
const ATTEMPTS = 3;
const PAUSE_MS = 10_000;
const PAUSE_MS_MAX = 3_600_000;

export class Mender {
  keysMended = 0;
  /** Whether the engine knew of damage at the last look. */
  isDamaged = false;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #balancer: Balancer;
  #attempts = 0;
  #nextAttemptAt = 0;

  constructor(node: ClusterNode, shards: ShardMap, balancer: Balancer) {
    this.#node = node;
    this.#shards = shards;
    this.#balancer = balancer;
    node.follower.onDamage = (record) => this.#mendFor(record);
  }

  /** Mends those of `keys` that are damaged, as far as other nodes have them. */
  async mend(keys: readonly Uint8Array[], system: true | undefined): Promise<void> {
    const damaged = keys.filter((key) => this.#isKeyDamaged(key, system));
    if (damaged.length === 0) return;
    const running = (await this.#others()).map(({ node }) => node);
    for (const key of damaged) await this.#mendKey(key, system, running);
  }

  async run(): Promise<void> {
    const { replica, tasks } = this.#node;
    if (!this.#look() || tasks.now() < this.#nextAttemptAt) return;
    const others = await this.#others();
    if (others.length === 0) return;
    // An open snapshot keeps a damaged file that is no longer needed.
    const isHopeless = this.#attempts >= ATTEMPTS && replica.engine.stats().openSnapshots === 0;
    if (isHopeless && others.some(({ isDamaged }) => isDamaged !== true))
      return tasks.stop(new NeedsRefill('STORAGE_CORRUPT', 'this replica has damage that cannot be mended'));
    try {
      await this.#mendAll(undefined);
      await this.#mendAll(true);
      await replica.engine.runCompactionNow();
      await replica.engine.checkpoint();
    } catch (error) {
      if (!isDamage(error)) throw error;
    } finally {
      this.#nextAttemptAt = tasks.now() + Math.min(PAUSE_MS_MAX, PAUSE_MS * 2 ** this.#attempts);
      this.#attempts += 1;
    }
    if (!this.#look()) tasks.warn('mended the damage of this replica from the other nodes');
  }

  /**
   * Mends the keys of the next record from nodes that have not applied it either, and resolves with whether that has worked. It
   * matters if the record meets damage at every node: else this one could end, and refill from one that has applied it.
   */
  async #mendFor({ data }: LogRecord): Promise<boolean> {
    const touched = (decodeEntry(data)?.commits ?? []).flatMap(({ batch }) => {
      const { commands, conditions = [] } = decodeCommand(batch) as BatchCommand;
      return [...commands, ...conditions];
    });
    const damaged = touched.filter(({ key, system }) => this.#isKeyDamaged(key, system));
    const running = damaged.length === 0 ? [] : (await this.#others()).map(({ node }) => node);
    for (const { key, system } of damaged) await this.#mendKey(key, system, running, 0);
    return damaged.length > 0 && !damaged.some(({ key, system }) => this.#isKeyDamaged(key, system));
  }

  /** Whether the engine knows of damage. */
  #look(): boolean {
    this.isDamaged = (this.#node.replica.engine.stats().damage?.findings.length ?? 0) > 0;
    if (!this.isDamaged) this.#attempts = this.#nextAttemptAt = 0;
    return this.isDamaged;
  }

  async #others(): Promise<NodeReport[]> {
    const { name, log, tasks } = this.#node;
    // The member list may be what is damaged.
    const members = await Promise.resolve()
      .then(() => this.#shards.layout.list.nodes)
      .catch(() => undefined);
    return (await tasks.unlessStopped(rollCall(log, 0, members))).filter(({ node }) => node !== name);
  }

  /** Reads every entry: a finding names a file, and not its keys. */
  async #mendAll(system: true | undefined): Promise<void> {
    const { replica, tasks } = this.#node;
    for (let gt: Uint8Array | undefined; ;) {
      const keys = replica.keySpace(system).keys({ gt, limit: KEYS_PER_CHECK }).toArray();
      await this.mend(keys, system);
      if (keys.length < KEYS_PER_CHECK) return;
      gt = keys.at(-1);
      await tasks.unlessStopped(tasks.nextTurn());
    }
  }

  /** `timeoutMs` is for catching up with a node that is further. */
  async #mendKey(
    key: Uint8Array,
    system: true | undefined,
    running: readonly string[],
    timeoutMs: number = this.#node.timeoutMs,
  ): Promise<void> {
    const { replica, follower, tasks } = this.#node;
    // Owners first, since the others may have only a stub.
    const ranking = system === true ? [] : this.#shards.layout.placement.ranking(key);
    for (const source of new Set([...ranking.filter((node) => running.includes(node)), ...running])) {
      const copy = await askForEntry(this.#node, source, key, system);
      if (copy === undefined || !(await follower.reach(copy.index, tasks.now() + timeoutMs))) continue;
      tasks.throwIfStopped();
      if (!this.#isKeyDamaged(key, system)) return;
      mendEntry(replica.engine, key, copy.entry, system);
      this.keysMended += 1;
      if (isStub(copy.entry.outside, copy.entry.value.length)) this.#balancer.recount();
      return;
    }
  }

  #isKeyDamaged(key: Uint8Array, system: true | undefined): boolean {
    try {
      this.#node.replica.keySpace(system).getHeld(key);
      return false;
    } catch (error) {
      if (isDamage(error)) return true;
      throw error;
    }
  }
}
