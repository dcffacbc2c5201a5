/**
 * Keys stay, values move. Every node applies every write, and so decides every condition itself. Afterwards it drops the long
 * values of shards that are not its own. When the member list changes, it first fetches the values of its new shards.
 */
import type { Entry } from '@htkv/engine';

import { inParallel } from '../base/in-parallel.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import type { MemberList } from '../peers/members.ts';
import { rollCall } from '../peers/roll-call.ts';
import type { ValueMove } from '../replica/replica.ts';
import type { Dropper } from './dropper.ts';
import { droppedKeys } from './header-pages.ts';
import { FETCHES_AT_ONCE, type RemoteValues } from './remote-values.ts';
import type { ShardLayout, ShardMap } from './shard-map.ts';
import { SpaceBudget } from './space-budget.ts';
import { askForValues } from './value-requests.ts';
import { isStub, isUnchanged, valueBytesOf } from './value-stub.ts';

export interface BalancerContext {
  readonly node: ClusterNode;
  readonly shards: ShardMap;
  readonly values: RemoteValues;
  readonly dropper: Dropper;
  readonly spareBytes: () => number;
}

/** Scans that are repeated take at most this share of the time. */
const SCAN_SHARE = 1 / 20;
/** A starting node waits so long for values that no running node holds. By then their holders are not ready either. */
const PATIENCE_MS = 30_000;
/** The bytes of a record besides its key and value, at most. */
const RECORD_BYTES = 128;
/** Values are fetched in groups of this size. */
const GROUP_BYTES = 512 * 1024;

type Stub = readonly [key: Uint8Array, dropped: Entry];

export class Balancer {
  /** The member list for which all values of this node's shards are on its disk. Later writes keep that true. */
  wholeFor: MemberList | undefined;
  /** The values of its shards that this node lacks, as last counted. */
  valuesMissing = 0;
  valuesFetched = 0;
  /** Whether fetching has stopped because the disk is nearly full. */
  isOutOfSpace = false;
  readonly #context: BalancerContext;
  /** The last scan for dropped values: how many it left, and the counter of drops and the position when it began. */
  #scan = { elsewhere: 0, dropped: 0, position: -1 };
  #scannedLayout: ShardLayout | undefined;
  #nextScanAt = 0;
  #hasBeenWhole = false;
  /** Since when no running node has had any of the missing values. */
  #stuckSince = Infinity;
  /** Why the last attempt has left values missing. It lasts until the next one. */
  #failure: Error | undefined;
  /** Counts the calls of {@link recount}, each of which voids the scan under way. */
  #recounts = 0;

  constructor(context: BalancerContext) {
    this.#context = context;
  }

  /** The number of dropped values. Those that were overwritten or deleted count until the next scan. */
  get valuesElsewhere(): number {
    return this.#scan.elsewhere + this.#context.dropper.valuesDropped - this.#scan.dropped;
  }

  /**
   * Whether the node has had all values of its shards since its start, or all that it can get. A later change of the member
   * list does not count: it makes all nodes fetch at once.
   */
  get isRestored(): boolean {
    return this.#hasBeenWhole || this.#context.node.tasks.now() - this.#stuckSince >= PATIENCE_MS;
  }

  async run(): Promise<void> {
    const { node, shards, dropper } = this.#context;
    const { layout } = shards;
    const { nodes, retired } = layout.list;
    // A node that was removed for its absence is about to add itself again, and needs its values then.
    if (![...nodes, ...retired].includes(node.name)) return;
    if (this.wholeFor !== layout.list) this.wholeFor = undefined;
    if (this.#isScanDue(layout) && (await this.count()) > 0) await this.#fetchMissing(layout);
    else if (this.#failure !== undefined && this.wholeFor === undefined) throw this.#failure;
    if (this.wholeFor === layout.list) await dropper.run(layout);
  }

  /** Must be called when a value was lost, and its key has a stub instead. */
  recount(): void {
    this.#recounts += 1;
    this.wholeFor = this.#scannedLayout = undefined;
  }

  /** Counts the dropped values, and returns how many are of this node's shards; 0 if the member list has changed meanwhile. */
  async count(): Promise<number> {
    const { node, shards, dropper } = this.#context;
    const { name, replica, tasks } = node;
    const { layout } = shards;
    const isCurrent = this.#guard(layout);
    const scan = { elsewhere: 0, dropped: dropper.valuesDropped, position: replica.mark.position };
    const beganAt = tasks.now();
    let missing = 0;
    for await (const keys of droppedKeys(replica.engine, tasks)) {
      if (!isCurrent()) return 0;
      scan.elsewhere += keys.length;
      missing += keys.filter((key) => layout.placement.isOwner(name, key)).length;
    }
    if (!isCurrent()) return 0;
    this.#nextScanAt = tasks.now() + (tasks.now() - beganAt) / SCAN_SHARE;
    this.#scan = scan;
    this.#scannedLayout = layout;
    this.valuesMissing = missing;
    if (missing === 0) await this.#becomeWhole(layout, isCurrent);
    else this.wholeFor = undefined;
    return missing;
  }

  #isScanDue(layout: ShardLayout): boolean {
    const { replica, tasks } = this.#context.node;
    if (layout !== this.#scannedLayout) return true;
    const isCountOld = this.valuesElsewhere > 0 && this.#scan.position !== replica.mark.position;
    return (this.wholeFor === undefined || isCountOld) && tasks.now() >= this.#nextScanAt;
  }

  /** Returns a function that says whether a scan which begins now still holds. */
  #guard(layout: ShardLayout): () => boolean {
    const recounts = this.#recounts;
    return () => this.#context.shards.layout === layout && this.#recounts === recounts;
  }

  async #becomeWhole({ list }: ShardLayout, isCurrent: () => boolean): Promise<void> {
    await this.#context.node.replica.engine.flush();
    if (!isCurrent()) return;
    this.wholeFor = list;
    this.valuesMissing = 0;
    this.isOutOfSpace = false;
    this.#hasBeenWhole = true;
    this.#failure = undefined;
  }

  /** Fetches the values of this node's shards, as far as they fit. Throws if some remain missing. */
  async #fetchMissing(layout: ShardLayout): Promise<void> {
    const { node, spareBytes } = this.#context;
    const { name, log, replica, tasks } = node;
    const isCurrent = this.#guard(layout);
    const budget = new SpaceBudget(replica.engine, spareBytes);
    // One roll call, so that no value waits for a node that is down.
    const reports = await rollCall(log, 0, [...layout.list.nodes, ...layout.list.retired]);
    const running = reports.map((report) => report.node);
    let [missing, isFull] = [0, false];
    for await (const keys of droppedKeys(replica.engine, tasks)) {
      const own = keys.filter((key) => layout.placement.isOwner(name, key));
      const sourceOf = (key: Uint8Array): string | undefined =>
        layout.placement.ranking(key).find((each) => each !== name && running.includes(each));
      for (const [source, ofSource] of Map.groupBy(own, sourceOf))
        if (source !== undefined) await this.#fetchGroups(source, ofSource, budget);
      // What the first owner lacks is looked for at all nodes. Half of the fetches are left to readers.
      await inParallel(own, FETCHES_AT_ONCE / 2, async (key) => {
        if (isFull || !isCurrent()) return;
        const result = await this.#fetch(key, running, budget);
        if (result === 'missing') missing += 1;
        if (result === 'no space') isFull = true;
      });
      if (!isCurrent()) return;
      if (isFull) break;
    }
    this.isOutOfSpace = isFull;
    if (!isFull && missing === 0) return this.#becomeWhole(layout, isCurrent);
    this.#stuckSince = isFull ? Infinity : Math.min(this.#stuckSince, tasks.now());
    const reason = isFull
      ? `the disk has no space for ${this.valuesMissing}`
      : `no running node holds ${missing}`;
    const remedy = isFull ? 'free disk space' : 'start the stopped nodes';
    throw (this.#failure = new Error(`${reason} values that this node should store; ${remedy}`));
  }

  /** Fetches what `source` has of these values, until it fails to respond or they do not fit. */
  async #fetchGroups(source: string, keys: readonly Uint8Array[], budget: SpaceBudget): Promise<void> {
    const { log, replica, tasks } = this.#context.node;
    const stubs = keys.flatMap((key): Stub[] => {
      const dropped = replica.engine.getHeld(key);
      return dropped !== undefined && isStub(dropped.outside, dropped.value.length) ? [[key, dropped]] : [];
    });
    for (const group of groupsOf(stubs)) {
      if (!(await budget.allows(group.reduce((sum, stub) => sum + bytesOf(stub), 0)))) return;
      const values = await tasks.unlessStopped(askForValues(log, source, group).catch(() => undefined));
      if (values === undefined) return;
      const moves = group.flatMap(([key, dropped], at) => {
        const value = values[at];
        const isNeeded = value !== undefined && isUnchanged(dropped, replica.engine.getHeld(key));
        return isNeeded ? [{ key, version: dropped.version, value }] : [];
      });
      if (moves.length > 0) await this.#store(moves, budget);
    }
  }

  async #store(moves: readonly ValueMove[], budget: SpaceBudget): Promise<void> {
    for (const { key, value } of moves) budget.spend(RECORD_BYTES + key.length + value.length);
    await this.#context.node.replica.move('inside', moves);
    this.valuesFetched += moves.length;
    this.valuesMissing -= moves.length;
    this.#scan.elsewhere -= moves.length;
    this.#stuckSince = Infinity;
  }

  async #fetch(
    key: Uint8Array,
    running: readonly string[],
    budget: SpaceBudget,
  ): Promise<'done' | 'missing' | 'no space'> {
    const { node, values } = this.#context;
    const { replica } = node;
    const dropped = replica.engine.getHeld(key);
    if (dropped === undefined || !isStub(dropped.outside, dropped.value.length)) return 'done';
    const bytes = bytesOf([key, dropped]);
    if (!(await budget.allows(bytes))) return 'no space';
    const isNeeded = (): boolean => isUnchanged(dropped, replica.engine.getHeld(key));
    const value = await values.fetch(key, dropped, isNeeded, running);
    if (!isNeeded()) return 'done';
    if (value === undefined) return 'missing';
    // Other fetches have spent meanwhile.
    if (!(await budget.allows(bytes))) return 'no space';
    await this.#store([{ key, version: dropped.version, value }], budget);
    return 'done';
  }
}

function bytesOf([key, { value }]: Stub): number {
  return RECORD_BYTES + key.length + valueBytesOf(value);
}

/** Leaves out the values that are too large for a group. */
function groupsOf(stubs: readonly Stub[]): Stub[][] {
  const groups: Stub[][] = [];
  let bytes = Infinity;
  for (const stub of stubs.filter((each) => bytesOf(each) <= GROUP_BYTES)) {
    if (bytes + bytesOf(stub) > GROUP_BYTES) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)!.push(stub);
    bytes += bytesOf(stub);
  }
  return groups;
}
