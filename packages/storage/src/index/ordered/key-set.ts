/**
 * A set of keys in order. The leaves of its tree may still be in the file that they were saved in. Changes to
 * such leaves wait in two more trees, one for keys to add and one for keys to remove, so that following the
 * log loads no leaves. The changes are applied when the leaves are loaded, or when the set is saved again.
 */
import { compareBytes } from '@htkv/base';

import { EVERY_KEY, rangeAfter, rangeUpTo, type KeyRange } from './key-tree/key-range.ts';
import type { KeyLister, VisitLeaf } from './key-tree/key-lister.ts';
import { KeyTree, type SortedKeys } from './key-tree/key-tree.ts';
import type { NodeImage } from './key-tree/node-image.ts';
import type { PackedKeys } from './key-tree/packed-keys.ts';
import type { TreeNodes } from './key-tree/tree-nodes.ts';
import { MergedLeaves } from './merged-leaves.ts';

/** Pending changes that are applied in one step. Each may load a block of leaves: a few milliseconds. */
const KEYS_PER_STEP = 16;

export class KeySet {
  /** Number of trees in a set. */
  static readonly trees = 3;
  readonly #tree: KeyTree;
  readonly #added: KeyTree;
  readonly #removed: KeyTree;
  readonly #lister: KeyLister;

  /** Uses the {@link trees} trees of `nodes` from `index` on. */
  constructor(nodes: TreeNodes, index: number, images: readonly [NodeImage, NodeImage], lister: KeyLister) {
    this.#tree = new KeyTree(nodes, index, images);
    this.#added = new KeyTree(nodes, index + 1, images);
    this.#removed = new KeyTree(nodes, index + 2, images);
    this.#lister = lister;
  }

  /** See {@link KeyTree.take}. */
  take(node: number): void {
    this.#tree.take(node);
  }

  /** See {@link KeyTree.unload}. */
  unload(block: number, separator: Uint8Array): void {
    this.#tree.unload(block, separator);
  }

  insert(key: Uint8Array, length: number = key.length): void {
    if (this.#tree.insert(key, length, false) === undefined) this.#added.insert(key, length);
    this.#removed.remove(key, length);
  }

  /** Adds some of the sorted keys, and advances past them. */
  insertSorted(keys: SortedKeys): void {
    if (this.#removed.isEmpty) {
      if (this.#tree.insertSorted(keys) === undefined) this.#added.insertSorted(keys);
      return;
    }
    this.insert(keys.key, keys.length);
    keys.next();
  }

  remove(key: Uint8Array, length: number = key.length): void {
    if (this.#tree.remove(key, length, false) === undefined) this.#removed.insert(key, length);
    this.#added.remove(key, length);
  }

  /** Removes some of the sorted keys, and advances past them. */
  removeSorted(keys: SortedKeys): void {
    if (this.#added.isEmpty) {
      if (this.#tree.removeSorted(keys) === undefined) this.#removed.insertSorted(keys);
      return;
    }
    this.remove(keys.key, keys.length);
    keys.next();
  }

  /** Removes a key, unless its leaf is not in memory. */
  removeIfLoaded(key: Uint8Array, length: number): void {
    this.#tree.remove(key, length, false);
    this.#added.remove(key, length);
  }

  /** See {@link KeyLister.pack}. */
  pack(keys: PackedKeys, range: KeyRange, reverse: boolean, limit: number): void {
    const first = keys.count;
    // Pending changes have to be merged key by key.
    keys.maySkip &&= this.isSettled;
    if (this.#removed.isEmpty) this.#lister.pack(keys, this.#tree, range, reverse, limit);
    else for (const key of this.#listRest(range, reverse, limit)) keys.add(key);
    if (this.#added.isEmpty) return;
    const middle = keys.count;
    this.#lister.pack(keys, this.#added, range, reverse, limit);
    keys.merge(first, middle, reverse, limit);
  }

  /** Visits the leaves after `after` as they are once all pending changes are applied and `more` is added. */
  visitLeaves(after: Uint8Array | undefined, visit: VisitLeaf, more?: KeyTree): boolean {
    const [tree, removed] = [this.#tree, this.#removed];
    const added = [this.#added, more ?? []].flat().filter((keys) => !keys.isEmpty);
    if (added.length === 0 && removed.isEmpty) return this.#lister.visitLeaves(tree, after, visit);
    return new MergedLeaves(this.#lister, { tree, added, removed }, after, visit).visit();
  }

  /** Applies some of the pending changes, and returns whether none is left. */
  settle(): boolean {
    for (const key of this.#lister.list([this.#added], EVERY_KEY, false, KEYS_PER_STEP)) {
      this.#tree.insert(key);
      this.#added.remove(key);
    }
    for (const key of this.#lister.list([this.#removed], EVERY_KEY, false, KEYS_PER_STEP))
      this.#applyRemoval(key);
    return this.isSettled;
  }

  /** Whether no change is pending. */
  get isSettled(): boolean {
    return this.#added.isEmpty && this.#removed.isEmpty;
  }

  /**
   * The keys of the tree without those pending removal. If those are many, they are removed now, so that
   * later lists need not skip them again.
   */
  #listRest(range: KeyRange, reverse: boolean, limit: number): Uint8Array[] {
    const rest: Uint8Array[] = [];
    for (let from = range; ;) {
      const most = limit - rest.length;
      const keys = this.#lister.list([this.#tree], from, reverse, most);
      const last = keys.at(-1);
      if (last === undefined) break;
      const removed = this.#lister.list([this.#removed], rangeUpTo(from, last, reverse), reverse, Infinity);
      for (const key of withoutKeys(keys, removed, reverse ? -1 : 1)) rest.push(key);
      if (removed.length > keys.length / 2) for (const key of removed) this.#applyRemoval(key);
      if (keys.length < most || rest.length >= limit) break;
      from = rangeAfter(from, last, reverse);
    }
    return rest;
  }

  #applyRemoval(key: Uint8Array): void {
    this.#tree.remove(key);
    this.#removed.remove(key);
  }
}

/** The keys that are not among `others`. Both are in order; `direction` is -1 for reverse order. */
function withoutKeys(keys: Uint8Array[], others: readonly Uint8Array[], direction: 1 | -1): Uint8Array[] {
  let other = 0;
  return keys.filter((key) => {
    while (other < others.length && compareBytes(others[other]!, key) * direction < 0) other += 1;
    return other === others.length || compareBytes(others[other]!, key) !== 0;
  });
}
