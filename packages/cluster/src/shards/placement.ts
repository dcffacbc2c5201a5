/**
 * Which nodes hold which values: a pure function of the member list, by rendezvous hashing. A new member takes its share from
 * the others, and nothing moves between those. Every release has to compute the same; `docs/internals/format.md` has the rule.
 */
import { crc32 } from 'node:zlib';

import { startsWith, utf8 } from '@htkv/state';
import { AUTH_KEYS } from '@htkv/store/internal';

import { COMMIT_BYTES_MAX } from '../replica/check-commit.ts';

const SHARDS = 1_024;
/** A shorter value stays on every node: a stub would save too little. */
const VALUE_BYTES_MIN = 256;
/** Users and API keys are read synchronously, from the replica. */
const EVERYWHERE = utf8(AUTH_KEYS.prefix);

/** Whether only its owners keep a user's value. One that is too long for a message comes from a plain store, and stays. */
export function isSharded(key: Uint8Array, valueBytes: number): boolean {
  return valueBytes >= VALUE_BYTES_MIN && valueBytes <= COMMIT_BYTES_MAX && !startsWith(key, EVERYWHERE);
}

export class Placement {
  readonly #nodes: readonly string[];
  readonly #copies: number;
  readonly #rankings: (readonly string[] | undefined)[] = [];

  constructor(nodes: readonly string[], copies: number) {
    this.#nodes = nodes;
    this.#copies = copies;
  }

  /** All members in the order of the key's shard. The first `copies` are its owners. */
  ranking(key: Uint8Array): readonly string[] {
    const shard = crc32(key) % SHARDS;
    return (this.#rankings[shard] ??= this.#nodes
      .map((node) => ({ node, weight: weightOf(node, shard) }))
      .sort((left, right) => right.weight - left.weight || (left.node < right.node ? -1 : 1))
      .map(({ node }) => node));
  }

  isOwner(node: string, key: Uint8Array): boolean {
    const rank = this.ranking(key).indexOf(node);
    return rank >= 0 && rank < this.#copies;
  }

  /** Whether some values are not the node's own, and have `copies` owners. */
  hasForeignShards(node: string): boolean {
    return this.#nodes.filter((each) => each !== node).length >= this.#copies;
  }
}

/** The finalizer of MurmurHash3: CRC-32 alone is linear, and would rank similar names alike. */
function weightOf(node: string, shard: number): number {
  let hash = crc32(node) ^ Math.imul(shard, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
