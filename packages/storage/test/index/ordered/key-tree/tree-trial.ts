/** A tree beside a sorted list of the same keys: what is done is done to both, and has to come to the same. */
import { compareBytes } from '@htkv/base';
import { equalBytes } from '@htkv/base/internal';
import { expect } from 'vitest';

import type { KeyRange } from '../../../../src/index/ordered/key-tree/key-range.ts';
import { KeyList } from '../../../../src/index/ordered/key-tree/key-list.ts';
import { KeyLister } from '../../../../src/index/ordered/key-tree/key-lister.ts';
import { KeyTree } from '../../../../src/index/ordered/key-tree/key-tree.ts';
import { NodeImage } from '../../../../src/index/ordered/key-tree/node-image.ts';
import { TreeNodes } from '../../../../src/index/ordered/key-tree/tree-nodes.ts';

export const EVERYTHING: KeyRange = {
  lower: undefined,
  lowerInclusive: true,
  upper: undefined,
  upperInclusive: true,
};

function isInside(key: Uint8Array, range: KeyRange): boolean {
  const { lower, lowerInclusive, upper, upperInclusive } = range;
  const fromLower = lower === undefined ? 1 : compareBytes(key, lower);
  const toUpper = upper === undefined ? -1 : compareBytes(key, upper);
  const isAbove = fromLower > 0 || (fromLower === 0 && lowerInclusive);
  return isAbove && (toUpper < 0 || (toUpper === 0 && upperInclusive));
}

/** Faster than hexadecimal, for very long keys. */
function textOf(key: Uint8Array): string {
  return Buffer.from(key.buffer, key.byteOffset, key.length).toString('latin1');
}

export class TreeTrial {
  readonly nodes: TreeNodes;
  readonly tree: KeyTree;
  readonly #lister: KeyLister;
  readonly #model = new Map<string, Uint8Array>();

  /** The memory grows from `bytesFirst` up to `bytes`. */
  constructor(bytes = 2 ** 25, bytesFirst = 8192) {
    this.nodes = new TreeNodes(new Int32Array(bytesFirst / 4), bytes);
    this.nodes.clear();
    this.tree = new KeyTree(this.nodes, 0, [new NodeImage(), new NodeImage()]);
    this.#lister = new KeyLister(this.nodes);
  }

  get size(): number {
    return this.#model.size;
  }

  insert(key: Uint8Array): void {
    const isNew = !this.#model.has(textOf(key));
    requireSame(this.tree.insert(key), isNew);
    this.#model.set(textOf(key), key);
  }

  remove(key: Uint8Array): void {
    requireSame(this.tree.remove(key), this.#model.delete(textOf(key)));
  }

  /** Adds or removes keys in order, leaf by leaf. */
  changeSorted(keys: readonly Uint8Array[], change: 'insertSorted' | 'removeSorted'): void {
    const distinct = new Map(keys.map((key) => [textOf(key), key]));
    for (const list = new KeyList([...distinct.values()].sort(compareBytes)); !list.isAtEnd;) {
      this.tree[change](list);
    }
    for (const [text, key] of distinct) {
      if (change === 'insertSorted') this.#model.set(text, key);
      else this.#model.delete(text);
    }
  }

  range(range: KeyRange, reverse: boolean, limit: number): Uint8Array[] {
    return this.#lister.list([this.tree], range, reverse, limit);
  }

  check(range: KeyRange = EVERYTHING, reverse = false, limit = 100_000): void {
    const inside = [...this.#model.values()].filter((key) => isInside(key, range)).sort(compareBytes);
    const expected = (reverse ? inside.reverse() : inside).slice(0, limit);
    const found = this.range(range, reverse, limit);
    const isSame =
      found.length === expected.length && found.every((key, at) => equalBytes(key, expected[at]!));
    if (!isSame) requireSame(found.map(textOf), expected.map(textOf));
  }
}

function requireSame(actual: unknown, expected: unknown): void {
  expect(actual).toEqual(expected);
}
