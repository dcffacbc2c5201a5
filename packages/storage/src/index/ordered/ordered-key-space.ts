/**
 * The ordered keys of one key space: user keys or system keys. Keys whose newest record is a delete are in
 * two sets of their own: `ordered-index.ts` explains why.
 */
import { KeyList } from './key-tree/key-list.ts';
import type { KeyLister, VisitLeaf } from './key-tree/key-lister.ts';
import { EVERY_KEY, type KeyRange } from './key-tree/key-range.ts';
import { KeyTree } from './key-tree/key-tree.ts';
import type { NodeImage } from './key-tree/node-image.ts';
import type { PackedKeys } from './key-tree/packed-keys.ts';
import type { TreeNodes } from './key-tree/tree-nodes.ts';
import { KeySet } from './key-set.ts';
import type { NewestKeys } from './newest-keys.ts';
import type { OrderProgress } from './order-progress.ts';

export class OrderedKeySpace {
  /** Number of trees in a key space. */
  static readonly trees: number = 2 * KeySet.trees + 1;
  /** The keys that exist, and those that were deleted: the sets that are saved. */
  readonly sets: readonly [live: KeySet, deleted: KeySet];
  readonly #live: KeySet;
  readonly #deleted: KeySet;
  /** The keys that were deleted recently. */
  readonly #recent: KeyTree;
  readonly #lister: KeyLister;

  /** Uses the {@link trees} trees of `nodes` from `index` on. */
  constructor(nodes: TreeNodes, index: number, images: readonly [NodeImage, NodeImage], lister: KeyLister) {
    this.#live = new KeySet(nodes, index, images, lister);
    this.#deleted = new KeySet(nodes, index + KeySet.trees, images, lister);
    this.#recent = new KeyTree(nodes, index + 2 * KeySet.trees, images);
    this.sets = [this.#live, this.#deleted];
    this.#lister = lister;
  }

  /** Adds the live keys of a range to `keys`, which is empty. */
  packLive(keys: PackedKeys, range: KeyRange, reverse: boolean, limit: number): void {
    this.#live.pack(keys, range, reverse, limit);
  }

  /**
   * Merges the keys that may have been deleted after sequence `since` into the result of {@link packLive}.
   */
  packDeleted(
    keys: PackedKeys,
    range: KeyRange,
    reverse: boolean,
    limit: number,
    since: number,
    { deletedAt, recentFrom }: OrderProgress,
  ): void {
    const live = keys.count;
    if (since < deletedAt) this.#lister.pack(keys, this.#recent, range, reverse, limit);
    keys.merge(0, live, reverse, limit);
    const recent = keys.count;
    if (since < recentFrom) this.#deleted.pack(keys, range, reverse, limit);
    keys.merge(0, recent, reverse, limit);
  }

  /** Adds a key that was never deleted. */
  add(key: Uint8Array, length: number): void {
    this.#live.insert(key, length);
  }

  /** Adds the current group of `keys`, none of which was ever deleted. */
  addSorted(keys: NewestKeys): void {
    while (!keys.isAtEnd) this.#live.insertSorted(keys);
  }

  /** Moves the current group of `keys` to the deleted keys; they do not count as deleted recently. */
  deleteSorted(keys: NewestKeys): void {
    while (!keys.isAtEnd) this.#deleted.insertSorted(keys);
    keys.rewind();
    while (!keys.isAtEnd) this.#live.removeSorted(keys);
  }

  /**
   * Puts a key into the set where it belongs, and removes it from the others after that. Returns whether that
   * added a recently deleted key.
   */
  set(key: Uint8Array, length: number, isDelete: boolean): boolean {
    if (isDelete) {
      const isNew = this.#recent.insert(key, length) === true;
      this.#live.remove(key, length);
      return isNew;
    }
    this.#live.insert(key, length);
    this.forgetDeleted(key, length);
    return false;
  }

  /** Removes a key that exists again from the deleted keys. */
  forgetDeleted(key: Uint8Array, length: number): void {
    this.#recent.remove(key, length);
    // The key may stay in a saved block: merging lists removes duplicates.
    this.#deleted.removeIfLoaded(key, length);
  }

  /** Removes a key from all sets, and returns true. */
  remove(key: Uint8Array): true {
    for (const keys of [this.#live, this.#recent, this.#deleted]) keys.remove(key);
    return true;
  }

  /** {@link KeySet.visitLeaves} for the live keys, or for the deleted ones including those that were deleted recently. */
  visitLeaves(areDeleted: boolean, after: Uint8Array | undefined, visit: VisitLeaf): boolean {
    return areDeleted
      ? this.#deleted.visitLeaves(after, visit, this.#recent)
      : this.#live.visitLeaves(after, visit);
  }

  /** Merges the recently deleted keys into the other deleted keys. */
  mergeRecent(): void {
    const keys = new KeyList(this.#lister.list([this.#recent], EVERY_KEY, false, Number.POSITIVE_INFINITY));
    while (!keys.isAtEnd) this.#deleted.insertSorted(keys);
    this.#recent.clear();
  }

  /** Applies some pending changes of both sets, and returns whether none is left. */
  settle(): boolean {
    return this.#live.settle() && this.#deleted.settle();
  }
}
