/**
 * Digests of a replica's contents, which nodes compare in their roll call. The chain shows that they have decided alike; a
 * digest shows that they still store the same. All take it at the first mark of each hour of the log's time, so they need
 * no message to agree on a state.
 */
import { crc32 } from 'node:zlib';

import type { KvSnapshot, SingleNodeEngine } from '@htkv/engine';
import { pagesOf, TIER_KEYS } from '@htkv/store/internal';

import type { ClusterNode } from '../node/cluster-node.ts';
import type { Digest } from '../peers/roll-call.ts';
import type { Mark } from '../replica/system-records.ts';
import { isStub, stubOf } from './value-stub.ts';

/** An engine's snapshot has all of its reading calls. */
type ReplicaSnapshot = KvSnapshot & Pick<SingleNodeEngine, 'getHeld' | 'heads'>;

const PERIOD_MS = 3_600_000;
/** Each digest covers all keys, and one of so many parts of the values. */
const PARTS = 24;
const KEYS_PER_STEP = 256;
/** The share of the time that digesting takes while it runs. */
const TIME_SHARE = 1 / 10;

export class Digests {
  /** The last digest that is complete. */
  latest: Digest | undefined;
  readonly #node: ClusterNode;
  readonly #isShortOfSpace: () => boolean;
  /** The index of the digest under way. A later one replaces it. */
  #index = 0;

  constructor(node: ClusterNode, isShortOfSpace: () => boolean) {
    this.#node = node;
    this.#isShortOfSpace = isShortOfSpace;
    node.replica.onMark = (before, mark) => {
      // The engine reports damage by itself, and a node that stops needs no digest.
      if (periodOf(mark) > periodOf(before)) this.#take(mark).catch(() => {});
    };
  }

  async #take(mark: Mark): Promise<void> {
    const { replica } = this.#node;
    this.#index = mark.index;
    const snapshots: ReplicaSnapshot[] = [];
    try {
      for (const system of [undefined, true] as const)
        snapshots.push(replica.keySpace(system).snapshot() as ReplicaSnapshot);
      // While it replays the log, an engine may know a later time, by which more has expired.
      if (snapshots.some(({ timestamp }) => timestamp !== mark.time)) return;
      // A tier's moves take no sequence, so a snapshot does not fix whether a key has its value or a pointer.
      const hasTier = replica.engine.system(TIER_KEYS.system).count({ limit: 1 }) > 0;
      const part = hasTier ? undefined : periodOf(mark) % PARTS;
      let checksum: number | undefined = 0;
      for (const snapshot of snapshots) {
        checksum = await this.#digest(snapshot, mark.index, part, checksum);
        if (checksum === undefined) return;
      }
      this.latest = { index: mark.index, checksum };
    } finally {
      for (const snapshot of snapshots) snapshot[Symbol.dispose]();
    }
  }

  /** Continues `checksum` over a snapshot; undefined if it had to give up. */
  async #digest(
    snapshot: ReplicaSnapshot,
    index: number,
    part: number | undefined,
    checksum: number,
  ): Promise<number | undefined> {
    const { tasks } = this.#node;
    let beganAt = tasks.now();
    const afterStep = async (): Promise<void> => {
      await tasks.sleep((tasks.now() - beganAt) / TIME_SHARE);
      beganAt = tasks.now();
    };
    await afterStep();
    for await (const page of pagesOf({}, KEYS_PER_STEP, (rest) => snapshot.heads(rest).toArray(), {
      afterStep,
    })) {
      // A snapshot keeps the space of what is deleted meanwhile.
      if (this.#index !== index || this.#isShortOfSpace()) return undefined;
      for (const [key, { version, timestamp, expiresAt }] of page) {
        checksum = crc32(key, crc32(`${key.length} ${version} ${timestamp} ${expiresAt}`, checksum));
        if (crc32(key) % PARTS !== part) continue;
        const { outside, value } = snapshot.getHeld(key)!;
        if (outside === true && !isStub(outside, value.length)) return undefined;
        checksum = crc32(outside === true ? value : stubOf(value), checksum);
      }
    }
    return checksum;
  }
}

function periodOf({ time }: Mark): number {
  return Math.floor(time / PERIOD_MS);
}
