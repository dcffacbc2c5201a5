/** Reads entries from the replica, and fetches the values that it has dropped from the nodes that hold them, or from the cold tier. */
import type { Entry, RangeOptions } from '@htkv/engine';
import type { EngineState } from '@htkv/engine/internal';
import { stateLost } from '@htkv/store/internal';

import { clusterFailure } from '../base/failure.ts';
import { inParallel } from '../base/in-parallel.ts';
import type { ClusterNode } from '../node/cluster-node.ts';
import { rollCall } from '../peers/roll-call.ts';
import type { Dropper } from './dropper.ts';
import type { OffloadedValues } from './offloaded-values.ts';
import type { ShardMap } from './shard-map.ts';
import { askForValue, type ValueResponse } from './value-requests.ts';
import { isStub, isUnchanged, valueBytesOf } from './value-stub.ts';

/** Limits the bytes on their way to this node. */
export const FETCHES_AT_ONCE = 16;
/** For so long a node that has not responded is asked last. */
const SUSPECT_MS = 10_000;

export class RemoteValues {
  readonly #node: ClusterNode;
  readonly #shards: ShardMap;
  readonly #offloaded: OffloadedValues;
  readonly #dropper: Dropper;
  readonly #suspectUntil = new Map<string, number>();
  readonly #waiting: (() => void)[] = [];
  #fetches = 0;

  constructor(node: ClusterNode, shards: ShardMap, offloaded: OffloadedValues, dropper: Dropper) {
    this.#dropper = dropper;
    this.#node = node;
    this.#offloaded = offloaded;
    this.#shards = shards;
  }

  /**
   * The entry with its value, fetched if necessary. Rejects with `CLUSTER_VALUE_UNAVAILABLE`, and with the
   * errors of the cold tier. In a `held` state, it rejects as a lost one if the value has been replaced and is gone.
   */
  getEntry(key: Uint8Array, held?: EngineState): Entry | undefined | Promise<Entry | undefined> {
    const stored = (held?.reader ?? this.#node.replica.engine).getHeld(key);
    if (stored?.outside === true) return this.#fetchEntry(key, stored, true, held);
    if (stored !== undefined) this.#offloaded.reader?.onRead(key, stored);
    return stored;
  }

  /**
   * The entries of one moment. The owners keep no older values, so if one is overwritten before it is fetched, all keys are
   * read again. This node then has the new values itself, and keeps them until the read ends.
   */
  async getEntries(
    keys: readonly Uint8Array[],
    onBytes?: (bytes: number) => void,
  ): Promise<(Entry | undefined)[]> {
    const { engine } = this.#node.replica;
    const fetched = new Map<number, { readonly stored: Entry; readonly value: Uint8Array }>();
    let endHold: (() => void) | undefined;
    try {
      for (;;) {
        const lacking: number[] = [];
        let bytes = 0;
        const entries = keys.map((key, at) => {
          const stored = engine.getHeld(key);
          const known = fetched.get(at);
          if (known !== undefined && !isUnchanged(known.stored, stored)) fetched.delete(at);
          if (stored === undefined) return undefined;
          if (stored.outside !== true) this.#offloaded.reader?.onRead(key, stored);
          else if (!fetched.has(at)) lacking.push(at);
          bytes += fetched.get(at)?.value.length ?? knownBytesOf(stored);
          onBytes?.(bytes);
          return stored;
        });
        let isOutdated = false;
        await inParallel(lacking, FETCHES_AT_ONCE, async (at) => {
          if (isOutdated) return;
          const stored = entries[at]!;
          const value = await this.#valueOf(keys[at]!, stored, true);
          isOutdated ||= value === undefined;
          if (value === undefined) return;
          fetched.set(at, { stored, value });
          bytes += value.length - knownBytesOf(stored);
          onBytes?.(bytes);
        });
        if (!isOutdated)
          return entries.map((entry, at) =>
            fetched.has(at) ? withValue(entry!, fetched.get(at)!.value) : entry,
          );
        endHold ??= this.#dropper.hold();
      }
    } finally {
      endHold?.();
    }
  }

  /** The entries of a range. Values are fetched ahead of the reader. */
  async *fullEntries(
    range: RangeOptions | undefined,
    held?: EngineState,
  ): AsyncGenerator<[Uint8Array, Entry], void, undefined> {
    const ahead: Promise<[Uint8Array, Entry | undefined]>[] = [];
    const complete = async (key: Uint8Array, stored: Entry): Promise<[Uint8Array, Entry | undefined]> => [
      key,
      stored.outside === true ? await this.#fetchEntry(key, stored, false, held) : stored,
    ];
    async function* release(keep: number): AsyncGenerator<[Uint8Array, Entry], void, undefined> {
      while (ahead.length > keep) {
        const [key, entry] = await ahead.shift()!;
        if (entry !== undefined) yield [key, entry];
      }
    }
    for await (const [key, stored] of (held?.reader ?? this.#node.replica.engine).heldEntries(range)) {
      if (ahead.length === 0 && stored.outside !== true) {
        yield [key, stored];
        continue;
      }
      const completed = complete(key, stored);
      // The reader may stop before it comes to this one.
      completed.catch(() => {});
      ahead.push(completed);
      yield* release(FETCHES_AT_ONCE - 1);
    }
    yield* release(0);
  }

  /**
   * The value of which `dropped` is the stub; undefined if no node has it, or once `isNeeded` says that this replica has
   * applied a later write. A caller that knows which nodes are `running` saves a roll call.
   */
  async fetch(
    key: Uint8Array,
    dropped: Entry,
    isNeeded: () => boolean,
    running?: readonly string[],
  ): Promise<Uint8Array | undefined> {
    const { log, tasks, follower, timeoutMs } = this.#node;
    const deadline = tasks.now() + timeoutMs;
    if (this.#fetches < FETCHES_AT_ONCE) this.#fetches += 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      const { placement, list } = this.#shards.layout;
      // While shards move, the value may be with a node that is no longer a member. A roll call takes a
      // second, so it comes last.
      const known = [...placement.ranking(key), ...list.retired.toReversed()];
      const rounds: (() => string[] | Promise<string[]>)[] =
        running === undefined
          ? [() => known, async () => (await rollCall(log, 0)).map(({ node }) => node)]
          : [() => [...new Set([...known, ...running])].filter((node) => running.includes(node))];
      for (const listNodes of rounds) {
        if (tasks.now() >= deadline) break;
        for (const node of this.#inOrderOfAsking(await listNodes())) {
          const response = await this.#ask(node, key, dropped);
          if (response !== undefined && 'value' in response) return response.value;
          // The other node may have applied a later write, which this node then waits for.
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

  async #fetchEntry(
    key: Uint8Array,
    stored: Entry,
    isByKey: boolean,
    held: EngineState | undefined,
  ): Promise<Entry | undefined> {
    const value = await this.#valueOf(key, stored, isByKey);
    if (value !== undefined) return withValue(stored, value);
    const present = await this.getEntry(key);
    // A value that has only moved keeps its version.
    const isSame = present?.version === stored.version && present.timestamp === stored.timestamp;
    if (held !== undefined && !isSame) throw stateLost();
    return present;
  }

  /**
   * The value of a stub or pointer; undefined if the key has changed since. A read of a range does not count as a use of an
   * offloaded value.
   */
  async #valueOf(key: Uint8Array, stored: Entry, isByKey: boolean): Promise<Uint8Array | undefined> {
    if (!isStub(stored.outside, stored.value.length)) {
      const value = await this.#offloaded.readCurrent(key, stored);
      if (isByKey && value !== undefined) this.#offloaded.reader?.onRead(key, stored, value);
      return value;
    }
    const isCurrent = (): boolean => isUnchanged(stored, this.#node.replica.engine.getHeld(key));
    const value = await this.fetch(key, stored, isCurrent);
    if (value === undefined && isCurrent()) throw clusterFailure('CLUSTER_VALUE_UNAVAILABLE');
    return value;
  }

  /** Asks one node for the value; undefined if it does not respond. */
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

function withValue(stored: Entry, value: Uint8Array): Entry {
  const { outside: _, ...entry } = stored;
  return { ...entry, value };
}

/** The length of the value, or of the pointer of a tier, which only the tier can read. */
function knownBytesOf({ outside, value }: Entry): number {
  return isStub(outside, value.length) ? valueBytesOf(value) : value.length;
}
