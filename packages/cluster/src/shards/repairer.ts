/**
 * Replaces damaged records by the copies of other nodes, and then has the damaged files rewritten. Damage that remains ends
 * the node, and its next start refills it.
 *
 * An entry that touches a damaged key waits until the key is repaired, or found to be lost (`lost-keys.ts`). So a key that is
 * still damaged here has not changed since the damage: a copy from a later record is the right one once this node has got
 * there, and a copy from an earlier record if no entry since has written the key.
 */
import type { RangeOptions } from '@htkv/engine';
import { damagedKeysOf, isDamage, repairEntry } from '@htkv/engine/internal';
import { decodeCommand, type BatchCommand, type SingleCommand } from '@htkv/state';
import { equalBytes, splitSystemKey } from '@htkv/state/internal';
import { backOff, mayBeRefused, pagesOf } from '@htkv/store/internal';

import { clusterFailure, NeedsRefill } from '../base/failure.ts';
import { decodeEntry, isClockReset } from '../log/entry.ts';
import type { LogRecord } from '../log/log.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { Monitor } from '../peers/monitor.ts';
import { rollCall, type NodeReport } from '../peers/roll-call.ts';
import { CLUSTER, hasMissed, type Loss } from '../replica/system-records.ts';
import type { Balancer } from './balancer.ts';
import { askForEntry, waitingNodes } from './entry-requests.ts';
import { consents, isSameLoss, lossOf } from './lost-keys.ts';
import type { ShardMap } from './shard-map.ts';
import { isStub } from './value-stub.ts';

/** Keys that are checked between two turns of the event loop. */
export const KEYS_PER_CHECK = 256;
export const BLOCKED =
  'the next write touches a damaged key, and no running node has an intact copy; start the other nodes';
/** Attempts to repair in place, before a refill. The pause between them begins at ten seconds, and doubles. */
const ATTEMPTS = 3;
const PAUSE_MS = 10_000;
const PAUSE_MS_MAX = 3_600_000;
/** The pause between attempts to repair the keys of the next record, which doubles. */
const BLOCKED_PAUSE_MS = 25;
const BLOCKED_PAUSE_MS_MAX = 1_000;

interface Sources {
  /** The nodes that respond to requests for entries. */
  readonly names: readonly string[];
  /** Whether one of them runs and knows of no damage, so that this node could refill from it. */
  readonly canRefill: boolean;
  /** The reports of the other running nodes. */
  readonly running: readonly NodeReport[];
  /** Whether this node is a member, and all other members are among `names`. */
  readonly isComplete: boolean;
}

export class Repairer {
  keysRepaired = 0;
  /** The damage for which the next record waits. */
  blockedBy: Loss | undefined;
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #balancer: Balancer;
  readonly #monitor: Monitor;
  /** The nodes that were last seen waiting to be refilled. */
  #waiting: readonly string[] = [];
  /** Whether the engine knew of damage at the last look. */
  #hasFindings = false;
  #attempts = 0;
  #nextAttemptAt = 0;

  constructor(node: ClusterNode, shards: ShardMap, balancer: Balancer, monitor: Monitor) {
    this.#node = node;
    this.#shards = shards;
    this.#balancer = balancer;
    this.#monitor = monitor;
    node.follower.onDamage = (record) => this.#repairFor(record).finally(() => (this.blockedBy = undefined));
  }

  get isDamaged(): boolean {
    return this.#hasFindings || this.#node.follower.isBlocked;
  }

  /**
   * The error for a write that has to stay out of the log because of a damaged key: perhaps no node could evaluate its
   * condition, or every node would wait at it for an absent member.
   */
  refusalOf(batch: BatchCommand): Error | undefined {
    const absent = this.#monitor.absentMembers.filter((member) => !this.#waiting.includes(member));
    if (absent.length === 0 && (batch.conditions ?? []).length === 0 && !batch.commands.some(needsOldEntry))
      return undefined;
    // Ranges are expensive to check, and the caller has just read them.
    const checked =
      absent.length > 0 ? batch : { ...batch, commands: batch.commands.filter(needsOldEntry), ranges: [] };
    this.#node.requireOpen();
    if (damagedKeysOf(this.#node.replica.engine, [checked]).length === 0) return undefined;
    const remedy =
      absent.length > 0 ? `start or remove ${absent.join(', ')}` : 'overwrite the key unconditionally';
    return clusterFailure(
      'CLUSTER_VALUE_UNAVAILABLE',
      `a key of this write is damaged on this node, so nothing was written; try another node, or ${remedy}`,
    );
  }

  /** Repairs those of `keys` that are damaged, as far as other nodes have them. */
  async repair(keys: readonly Uint8Array[], system: true | undefined): Promise<void> {
    const damaged = keys.filter((key) => this.#isKeyDamaged(key, system));
    if (damaged.length === 0) return;
    const { names } = await this.#sources();
    for (const key of damaged) await this.#repairKey(key, system, names);
  }

  async run(): Promise<void> {
    const { replica, tasks } = this.#node;
    const hasFindings = this.#look();
    this.#waiting =
      hasFindings && this.#monitor.absentMembers.length > 0 ? await waitingNodes(this.#node) : [];
    if (!hasFindings || tasks.now() < this.#nextAttemptAt) return;
    const { names, canRefill } = await this.#sources();
    if (names.length === 0) return;
    // An open snapshot keeps a damaged file that is no longer needed.
    const isHopeless = this.#attempts >= ATTEMPTS && replica.engine.stats().openSnapshots === 0;
    if (isHopeless && canRefill)
      return tasks.stop(
        new NeedsRefill('STORAGE_CORRUPT', 'this replica has damage that cannot be repaired in place'),
      );
    try {
      await this.#repairAll(undefined);
      await this.#repairAll(true);
      await replica.engine.runCompactionNow();
      await replica.engine.checkpoint();
    } catch (error) {
      if (!isDamage(error)) throw error;
    } finally {
      this.#nextAttemptAt = tasks.now() + backOff(PAUSE_MS, PAUSE_MS_MAX, this.#attempts);
      this.#attempts += 1;
    }
    if (!this.#look()) tasks.warn('repaired this replica from the other nodes');
  }

  /**
   * Repairs the keys of the next record from nodes that have not applied it either, or agrees with them that the keys are lost.
   * Resolves with whether the record can now be applied. It gives up only if this node can refill instead: otherwise the last
   * node to find damage would exit too.
   */
  async #repairFor({ index, data }: LogRecord): Promise<boolean> {
    const { replica, tasks } = this.#node;
    const batches = batchesOf(data);
    let keys = damagedKeysOf(replica.engine, batches);
    if (keys.length === 0) return false;
    let loss = (this.blockedBy = lossOf(index, keys));
    let hasWarned = false;
    for (let pauseMs = BLOCKED_PAUSE_MS; ; pauseMs = backOff(pauseMs, BLOCKED_PAUSE_MS_MAX)) {
      const { names, canRefill, running, isComplete } = await this.#sources(index);
      if (running.some(({ lastLoss }) => isSameLoss(loss, lastLoss))) break;
      let isConclusive = isComplete;
      for (const { key, system } of keys)
        if (!(await this.#repairKey(key, system, names, 0))) isConclusive = false;
      keys = damagedKeysOf(replica.engine, batches);
      if (keys.length === 0) return true;
      if (canRefill) return false;
      loss = this.blockedBy = lossOf(index, keys);
      if (isConclusive && running.every((report) => consents(report, loss, replica.mark.lastLoss))) break;
      if (!hasWarned && (!isComplete || pauseMs === BLOCKED_PAUSE_MS_MAX)) {
        hasWarned = true;
        tasks.warn(BLOCKED);
      }
      await tasks.sleep(pauseMs);
    }
    tasks.warn(
      `a write uses ${keys.length} key(s) damaged on every node, so their previous values are lost; ` +
        'write them again, or restore them from a backup',
    );
    replica.agreedLoss = { loss, keys };
    // The write may replace the last damaged key of a file.
    this.#attempts = this.#nextAttemptAt = 0;
    return true;
  }

  /** Whether the engine knows of damage. */
  #look(): boolean {
    this.#hasFindings = (this.#node.replica.engine.stats().damage?.findings.length ?? 0) > 0;
    if (!this.#hasFindings) this.#attempts = this.#nextAttemptAt = 0;
    return this.#hasFindings;
  }

  /** `blockedAt` is the index of the record that waits. A node that has not got there may yet find the same damage. */
  async #sources(blockedAt?: number): Promise<Sources> {
    const { name, log, replica, tasks } = this.#node;
    // The member list may be what is damaged.
    const members = await Promise.resolve()
      .then(() => this.#shards.layout.list.nodes)
      .catch(() => undefined);
    const running = (await tasks.unlessStopped(rollCall(log, 0, members))).filter(
      (report) => report.node !== name && !hasMissed(report, replica.mark.lastLoss),
    );
    const canRefill = running.some(({ isDamaged, index }) => !isDamaged && index >= (blockedAt ?? 0));
    const names = running.map(({ node }) => node);
    const isComplete = (): boolean =>
      members?.includes(name) === true &&
      members.every((member) => member === name || names.includes(member));
    // Asking takes half a second, which a blocked cluster spends only on missing members.
    if (!canRefill && (blockedAt === undefined || !isComplete()))
      names.push(...(await waitingNodes(this.#node, blockedAt)));
    return { names, canRefill, running, isComplete: isComplete() };
  }

  /** Reads every entry: a finding names a file, and not its keys. */
  async #repairAll(system: true | undefined): Promise<void> {
    const { replica, tasks } = this.#node;
    const list = (rest: RangeOptions): Uint8Array[] => replica.keySpace(system).keys(rest).toArray();
    const afterStep = (): Promise<void> => tasks.unlessStopped(tasks.afterStep());
    for await (const keys of pagesOf({}, KEYS_PER_CHECK, list, { afterStep }))
      await this.repair(keys, system);
  }

  /** `timeoutMs` is for catching up with a node that is further. Resolves with false if a source that may have the key has not responded. */
  async #repairKey(
    key: Uint8Array,
    system: true | undefined,
    sources: readonly string[],
    timeoutMs: number = this.#node.timeoutMs,
  ): Promise<boolean> {
    const { replica, follower, tasks } = this.#node;
    // Owners first, since the others may have only a stub.
    const ranking = system === true ? [] : this.#shards.layout.placement.ranking(key);
    let isConclusive = true;
    for (const source of new Set([...ranking.filter((node) => sources.includes(node)), ...sources])) {
      const copy = await askForEntry(this.#node, source, key, system);
      if (copy === 'no response') isConclusive = false;
      if (typeof copy !== 'object') continue;
      const isCurrent =
        copy.index < replica.index
          ? await this.#isUnwrittenSince(copy.index, key, system)
          : await follower.reach(copy.index, tasks.now() + timeoutMs);
      if (!isCurrent) continue;
      tasks.throwIfStopped();
      if (!this.#isKeyDamaged(key, system)) return true;
      repairEntry(replica.engine, key, copy.entry, system);
      this.keysRepaired += 1;
      if (isStub(copy.entry.outside, copy.entry.value.length)) this.#balancer.recount();
      return true;
    }
    return isConclusive;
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

/** A delete with only `ifPresent`, as `clear` sends, leaves the key absent whatever it was. */
function needsOldEntry(command: SingleCommand): boolean {
  return command.type === 'set'
    ? mayBeRefused(command)
    : (command.ifVersion ?? command.version) !== undefined;
}
