/**
 * Clients that read, write and swap at random nodes, and record their results. For simulated nodes and real
 * ones.
 */
import { equal, ok } from 'node:assert/strict';

import type { ClusterCommitOptions } from '@htkv/cluster';
import { errorCode, type Commit, type Entry, type SingleInput } from '@htkv/engine';
import type { SeededRandom } from '@htkv/storage/testing';

import type { Operation } from './linearizable.ts';

/** A node as a client reaches it. A call that its death interrupts rejects with `CLUSTER_OUTCOME_UNKNOWN`. */
export interface ReachedNode {
  getEntry(key: string): Promise<Entry | undefined>;
  commit(commands: readonly SingleInput[], options: ClusterCommitOptions): Promise<Commit<number>>;
}

export interface ClientSetting {
  readonly random: SeededRandom;
  readonly nodes: () => readonly ReachedNode[];
  readonly sleep: (delayMs: number) => Promise<void>;
  readonly pauseMsMax: number;
  readonly valueBytesMax: number;
}

const HOT_KEYS = 3;
/** The number of keys that are seldom written, so that their values have time to move. */
const COLD_KEYS = 40;
/** The limit on writes of unknown outcome for one key: each one doubles the work of the checker. */
const UNKNOWN_PER_KEY = 3;
const NOT_WRITTEN = ['CLUSTER_UNAVAILABLE', 'CLUSTER_CLOSED', 'CLUSTER_NO_SPACE'];

export class Clients {
  readonly history: Operation[] = [];
  readonly keys: readonly string[] = Array.from({ length: HOT_KEYS + COLD_KEYS }, (_, index) => `k${index}`);
  readonly #setting: ClientSetting;
  /** The version of each value that was written. A second version means that its write was applied twice. */
  readonly #versions = new Map<string, number>();
  readonly #lastRead = new Map<string, string>();
  /** Writes without a request id that are under way or unknown. */
  readonly #unsure = new Map<string, number>();
  #clock = 0;

  constructor(setting: ClientSetting) {
    this.#setting = setting;
  }

  async writeAll(): Promise<void> {
    await Promise.all(this.keys.map((key) => this.#write(key, 'write')));
  }

  /** Rejects if a read fails. */
  async readAll(node: ReachedNode): Promise<void> {
    await Promise.all(this.keys.map((key) => this.#read(node, key)));
  }

  /** One client that only reads, and stays with its node also while that is cut off. It keeps a lease there. */
  async readAt(node: () => ReachedNode | undefined, pauseMs: number, isOver: () => boolean): Promise<void> {
    const { random, sleep } = this.#setting;
    for (; !isOver(); await sleep(pauseMs)) {
      const reached = node();
      if (reached !== undefined) await this.#tryRead(reached, this.keys[random.below(HOT_KEYS)]!);
    }
  }

  /** One client. */
  async run(isOver: () => boolean): Promise<void> {
    const { random, sleep, pauseMsMax } = this.#setting;
    while (!isOver()) {
      await sleep(random.chance(0.5) ? 0 : random.below(pauseMsMax));
      const key = this.keys[random.below(random.chance(0.85) ? HOT_KEYS : this.keys.length)]!;
      if (random.chance(0.5)) {
        await this.#write(key, random.pick(['write', 'write', 'write', 'swap', 'swap', 'delete']));
      }
      await this.#tryRead(await this.#anyNode(), key);
    }
  }

  async #tryRead(node: ReachedNode, key: string): Promise<void> {
    await this.#read(node, key).catch((error: unknown) => {
      codeOf(error, [...NOT_WRITTEN, 'CLUSTER_VALUE_UNAVAILABLE', 'CLUSTER_OUTCOME_UNKNOWN']);
    });
  }

  async #read(node: ReachedNode, key: string): Promise<void> {
    const invokedAt = (this.#clock += 1);
    const entry = await node.getEntry(key);
    const stored = entry === undefined ? '' : new TextDecoder().decode(entry.value);
    const value = stored.split('.', 1)[0]!;
    this.history.push({
      key,
      kind: 'read',
      value,
      result: 'done',
      invokedAt,
      returnedAt: (this.#clock += 1),
    });
    if (entry === undefined) return;
    equal(stored, padded(value), 'a value is read as it was written');
    this.#noteVersion(value, entry.version);
    this.#lastRead.set(key, value);
  }

  async #write(key: string, how: 'write' | 'swap' | 'delete'): Promise<void> {
    const { random, valueBytesMax } = this.#setting;
    const invokedAt = (this.#clock += 1);
    const value =
      how === 'delete' ? '' : `${invokedAt}:${random.chance(0.3) ? 0 : random.between(256, valueBytesMax)}`;
    const expected = how === 'swap' ? this.#lastRead.get(key) : undefined;
    const ifVersion = expected === undefined ? undefined : this.#versions.get(expected);
    const command: SingleInput =
      how === 'delete' ? { type: 'delete', key } : { type: 'set', key, value: padded(value), ifVersion };
    const isSentOnce = random.chance(0.6) && (this.#unsure.get(key) ?? 0) < UNKNOWN_PER_KEY;
    const commit = await (isSentOnce
      ? this.#sendOnce(key, command)
      : this.#sendUntilKnown(command, `r${invokedAt}`));
    if (commit === 'refused') return;
    const result = commit === 'unknown' ? commit : commit.applied ? 'done' : 'conflict';
    const kind =
      expected === undefined ? ({ kind: 'write' } as const) : ({ kind: 'swap', expected } as const);
    this.history.push({ key, ...kind, value, result, invokedAt, returnedAt: (this.#clock += 1) });
    if (commit !== 'unknown' && commit.applied && value !== '') this.#noteVersion(value, commit.versions[0]!);
  }

  async #sendOnce(key: string, command: SingleInput): Promise<Commit<number> | 'refused' | 'unknown'> {
    this.#unsure.set(key, (this.#unsure.get(key) ?? 0) + 1);
    const result = await this.#send(command, undefined);
    if (result !== 'unknown') this.#unsure.set(key, this.#unsure.get(key)! - 1);
    return result;
  }

  async #sendUntilKnown(command: SingleInput, requestId: string): Promise<Commit<number>> {
    for (;;) {
      const result = await this.#send(command, requestId);
      if (typeof result !== 'string') return result;
      await this.#setting.sleep(100);
    }
  }

  async #send(
    command: SingleInput,
    requestId: string | undefined,
  ): Promise<Commit<number> | 'refused' | 'unknown'> {
    try {
      return await (await this.#anyNode()).commit([command], { requestId });
    } catch (error) {
      return NOT_WRITTEN.includes(codeOf(error, [...NOT_WRITTEN, 'CLUSTER_OUTCOME_UNKNOWN']))
        ? 'refused'
        : 'unknown';
    }
  }

  async #anyNode(): Promise<ReachedNode> {
    const { random, nodes, sleep } = this.#setting;
    while (nodes().length === 0) await sleep(100);
    return random.pick(nodes());
  }

  #noteVersion(value: string, version: number): void {
    equal(version, this.#versions.get(value) ?? version, `the write of ${value} is applied once`);
    this.#versions.set(value, version);
  }
}

/** A value is `<its number>:<its length>`, and dots up to that length. */
function padded(value: string): string {
  return value.padEnd(Number(value.split(':')[1]), '.');
}

function codeOf(error: unknown, allowed: readonly string[]): string {
  const code = errorCode(error) ?? '';
  ok(allowed.includes(code), error as Error);
  return code;
}
