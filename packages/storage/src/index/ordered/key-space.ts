/**
 * The keys of one key space in order, of users or of packages. Keys whose newest record is a delete are in two sets of
 * their own: `ordered-index.ts` says why.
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

export class KeySpace {
  /** Trees that it has. */
  static readonly trees: number = 2 * KeySet.trees + 1;
  /** The keys that exist, and those that were deleted: the sets that are saved. */
  readonly sets: readonly [live: KeySet, deleted: KeySet];
  readonly #live: KeySet;
  readonly #deleted: KeySet;
  /** The keys that were deleted recently. */
  readonly #recent: KeyTree;
  readonly #lister: KeyLister;

  /** As for {@link KeyTree}, but for {@link trees} trees from `index` on. */
  constructor(nodes: TreeNodes, index: number, images: readonly [NodeImage, NodeImage], lister: KeyLister) {
    this.#live = new KeySet(nodes, index, images, lister);
    this.#deleted = new KeySet(nodes, index + KeySet.trees, images, lister);
    this.#recent = new KeyTree(nodes, index + 2 * KeySet.trees, images);
    this.sets = [this.#live, this.#deleted];
    this.#lister = lister;
  }

  /** Adds the keys of a range that exist to `keys`, which is empty. */
  packLive(keys: PackedKeys, range: KeyRange, reverse: boolean, limit: number): void {
    this.#live.pack(keys, range, reverse, limit);
  }

  /** Merges those that may have been deleted after sequence `since` into the result of {@link packLive}. */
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

  /** As {@link add}, for the current group of `keys`. */
  addSorted(keys: NewestKeys): void {
    while (!keys.isAtEnd) this.#live.insertSorted(keys);
  }

  /** As {@link set} for deletes, for the current group of `keys`; they do not count as deleted recently. */
  deleteSorted(keys: NewestKeys): void {
    while (!keys.isAtEnd) this.#deleted.insertSorted(keys);
    keys.rewind();
    while (!keys.isAtEnd) this.#live.removeSorted(keys);
  }

  /**
   * Puts a key into the set where it belongs, and removes it from the others after that. Returns whether there is one
   * more that was deleted recently.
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

  /** Removes a key that exists again from those that were deleted. */
  forgetDeleted(key: Uint8Array, length: number): void {
    this.#recent.remove(key, length);
    // It may stay in a saved block: lists have each key once.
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

  /** Moves the keys that were deleted recently to the others. */
  settleRecent(): void {
    const keys = new KeyList(this.#lister.list([this.#recent], EVERY_KEY, false, Number.POSITIVE_INFINITY));
    while (!keys.isAtEnd) this.#deleted.insertSorted(keys);
    this.#recent.clear();
  }

  /** See {@link KeySet.settle}. */
  settle(): boolean {
    return this.#live.settle() && this.#deleted.settle();
  }
}
