/**
 * Replaces damaged records by the copies of other nodes, and then has the damaged files rewritten. Damage that remains ends
 * the node, and its next start refills it.
 *
 * An entry that touches a damaged key cannot be decided, and is not applied. So a key that is still damaged here has not
 * changed since the damage: a copy from a later record is the right one once this node has got there, and a copy from an
 * earlier record if no entry since has written the key.
 */
import { isDamage, mendEntry } from '@htkv/engine/internal';
import { decodeCommand, equalBytes, splitSystemKey, type BatchCommand } from '@htkv/state';

import { NeedsRefill } from '../base/failure.ts';
import { decodeEntry, isClockReset } from '../log/entry.ts';
import type { LogRecord } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { rollCall } from '../peers/roll-call.ts';
import { CLUSTER } from '../replica/system-records.ts';
import type { Balancer } from './balancer.ts';
import { askForEntry, waitingNodes } from './entry-requests.ts';
import type { ShardMap } from './shard-map.ts';
import { isStub } from './value-stub.ts';

/** Keys that are checked between two turns of the event loop. */
export const KEYS_PER_CHECK = 256;
/** Attempts to mend in place, before a refill. The pause between them begins at ten seconds, and doubles. */
const ATTEMPTS = 3;
const PAUSE_MS = 10_000;
const PAUSE_MS_MAX = 3_600_000;
/** The pause between attempts to mend the keys of the next record. */
const BLOCKED_PAUSE_MS = 1_000;

interface Sources {
  /** The nodes that respond to requests for entries. */
  readonly names: readonly string[];
  /** Whether one of them runs and knows of no damage, so that this node could refill from it. */
  readonly canRefill: boolean;
}

export class Mender {
  keysMended = 0;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #balancer: Balancer;
  /** Whether the engine knew of damage at the last look. */
  #hasFindings = false;
  #attempts = 0;
  #nextAttemptAt = 0;

  constructor(node: ClusterNode, shards: ShardMap, balancer: Balancer) {
    this.#node = node;
    this.#shards = shards;
    this.#balancer = balancer;
    node.follower.onDamage = (record) => this.#mendFor(record);
  }

  get isDamaged(): boolean {
    return this.#hasFindings || this.#node.follower.isBlocked;
  }

  /** Mends those of `keys` that are damaged, as far as other nodes have them. */
  async mend(keys: readonly Uint8Array[], system: true | undefined): Promise<void> {
    const damaged = keys.filter((key) => this.#isKeyDamaged(key, system));
    if (damaged.length === 0) return;
    const { names } = await this.#sources();
    for (const key of damaged) await this.#mendKey(key, system, names);
  }

  async run(): Promise<void> {
    const { replica, tasks } = this.#node;
    if (!this.#look() || tasks.now() < this.#nextAttemptAt) return;
    const { names, canRefill } = await this.#sources();
    if (names.length === 0) return;
    // An open snapshot keeps a damaged file that is no longer needed.
    const isHopeless = this.#attempts >= ATTEMPTS && replica.engine.stats().openSnapshots === 0;
    if (isHopeless && canRefill)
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
   * Mends the keys of the next record from nodes that have not applied it either, and resolves with whether that has worked.
   * It gives up only if this node can refill instead. Else the last node to meet damage would end too, and none could start.
   */
  async #mendFor({ data }: LogRecord): Promise<boolean> {
    const { tasks } = this.#node;
    const touched = batchesOf(data).flatMap(({ commands, conditions = [] }) => [...commands, ...conditions]);
    const damaged = (): typeof touched =>
      touched.filter(({ key, system }) => this.#isKeyDamaged(key, system));
    if (damaged().length === 0) return false;
    for (let attempt = 1; ; attempt += 1) {
      const { names, canRefill } = await this.#sources();
      for (const { key, system } of damaged()) await this.#mendKey(key, system, names, 0);
      if (damaged().length === 0) return true;
      if (canRefill) return false;
      if (attempt === 1)
        tasks.warn(
          'the next write touches a damaged key, and no running node has that intact; start the other nodes',
        );
      await tasks.sleep(BLOCKED_PAUSE_MS);
    }
  }

  /** Whether the engine knows of damage. */
  #look(): boolean {
    this.#hasFindings = (this.#node.replica.engine.stats().damage?.findings.length ?? 0) > 0;
    if (!this.#hasFindings) this.#attempts = this.#nextAttemptAt = 0;
    return this.#hasFindings;
  }

  async #sources(): Promise<Sources> {
    const { name, log, tasks } = this.#node;
    // The member list may be what is damaged.
    const members = await Promise.resolve()
      .then(() => this.#shards.layout.list.nodes)
      .catch(() => undefined);
    const running = (await tasks.unlessStopped(rollCall(log, 0, members))).filter(
      ({ node }) => node !== name,
    );
    const canRefill = running.some(({ isDamaged }) => isDamaged !== true);
    const waiting = canRefill ? [] : await waitingNodes(this.#node);
    return { names: [...running.map(({ node }) => node), ...waiting], canRefill };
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
    sources: readonly string[],
    timeoutMs: number = this.#node.timeoutMs,
  ): Promise<void> {
    const { replica, follower, tasks } = this.#node;
    // Owners first, since the others may have only a stub.
    const ranking = system === true ? [] : this.#shards.layout.placement.ranking(key);
    for (const source of new Set([...ranking.filter((node) => sources.includes(node)), ...sources])) {
      const copy = await askForEntry(this.#node, source, key, system);
      if (copy === undefined) continue;
      const isCurrent =
        copy.index < replica.index
          ? await this.#isUnwrittenSince(copy.index, key, system)
          : await follower.reach(copy.index, tasks.now() + timeoutMs);
      if (!isCurrent) continue;
      tasks.throwIfStopped();
      if (!this.#isKeyDamaged(key, system)) return;
      mendEntry(replica.engine, key, copy.entry, system);
      this.keysMended += 1;
      if (isStub(copy.entry.outside, copy.entry.value.length)) this.#balancer.recount();
      return;
    }
  }

  /** Whether the log shows that no record after `index`, as far as this node has applied them, has changed the key. */
  async #isUnwrittenSince(index: number, key: Uint8Array, system: true | undefined): Promise<boolean> {
    const { log, replica, tasks } = this.#node;
    // Replicas write these without a command in the log.
    if (system === true && splitSystemKey(key).name === CLUSTER) return false;
    const writesKey = ({ commands }: BatchCommand): boolean =>
      commands.some(
        (command) => (command.system === true) === (system === true) && equalBytes(command.key, key),
      );
    for (let next = index + 1, last = replica.index; next <= last;) {
      const records = await tasks.unlessStopped(log.read(next).catch(() => []));
      if (records[0]?.index !== next) return false;
      for (const record of records.filter((each) => each.index <= last)) {
        if (record.index !== next || isClockReset(record.data) || batchesOf(record.data).some(writesKey))
          return false;
        next += 1;
      }
    }
    return true;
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

function batchesOf(record: Uint8Array): BatchCommand[] {
  return (decodeEntry(record)?.commits ?? []).map(({ batch }) => decodeCommand(batch) as BatchCommand);
}
