/** An immutable, weight-balanced search tree. An insertion copies one path, so an iteration never sees later insertions. */
import { compareBytes } from '@htkv/state';

interface Keyed {
  readonly key: Uint8Array;
}

interface Branch<Item> {
  readonly left: SortedTree<Item>;
  readonly item: Item;
  readonly right: SortedTree<Item>;
  readonly size: number;
}

export type SortedTree<Item> = Branch<Item> | undefined;

/** Adds an item, or replaces the one with the same key. O(log size). */
export function withItem<Item extends Keyed>(tree: SortedTree<Item>, item: Item): SortedTree<Item> {
  if (tree === undefined) return branch(undefined, item, undefined);
  const order = compareBytes(item.key, tree.item.key);
  if (order === 0) return branch(tree.left, item, tree.right);
  return order < 0
    ? balanced(withItem(tree.left, item), tree.item, tree.right)
    : balanced(tree.left, tree.item, withItem(tree.right, item));
}

/** The number of items before `key`, including the one at `key` if `isInclusive`. */
export function rankOf(tree: SortedTree<Keyed>, key: Uint8Array, isInclusive: boolean): number {
  if (tree === undefined) return 0;
  return compareBytes(tree.item.key, key) < (isInclusive ? 1 : 0)
    ? weightOf(tree.left) + rankOf(tree.right, key, isInclusive)
    : rankOf(tree.left, key, isInclusive);
}

export function itemWith<Item extends Keyed>(tree: SortedTree<Item>, key: Uint8Array): Item | undefined {
  if (tree === undefined) return undefined;
  const order = compareBytes(key, tree.item.key);
  return order === 0 ? tree.item : itemWith(order < 0 ? tree.left : tree.right, key);
}

/** `index` must be less than the size. */
export function itemAt<Item>(tree: SortedTree<Item>, index: number): Item {
  const { left, item, right } = tree!;
  const before = left?.size ?? 0;
  if (index === before) return item;
  return index < before ? itemAt(left, index) : itemAt(right, index - before - 1);
}

function balanced<Item>(left: SortedTree<Item>, item: Item, right: SortedTree<Item>): Branch<Item> {
  if (weightOf(right) > 3 * weightOf(left)) {
    const { left: inner, item: top, right: outer } = right!;
    if (weightOf(inner) < 2 * weightOf(outer)) return branch(branch(left, item, inner), top, outer);
    return branch(branch(left, item, inner!.left), inner!.item, branch(inner!.right, top, outer));
  }
  if (weightOf(left) > 3 * weightOf(right)) {
    const { left: outer, item: top, right: inner } = left!;
    if (weightOf(inner) < 2 * weightOf(outer)) return branch(outer, top, branch(inner, item, right));
    return branch(branch(outer, top, inner!.left), inner!.item, branch(inner!.right, item, right));
  }
  return branch(left, item, right);
}

function branch<Item>(left: SortedTree<Item>, item: Item, right: SortedTree<Item>): Branch<Item> {
  return { left, item, right, size: weightOf(left) + weightOf(right) - 1 };
}

function weightOf(tree: SortedTree<unknown>): number {
  return (tree?.size ?? 0) + 1;
}
