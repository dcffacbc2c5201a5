/**
 * Proves that a set whose leaves are loaded when they are needed, and dropped again, holds what a sorted list
 * of the same keys holds, through every change: blocks of one leaf are beside blocks of several, and keys are
 * added and removed on either side of what is not loaded. What would be saved of it is the same.
 */
import { compareBytes } from '@htkv/base';
import { toHex } from '@htkv/base/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { expect, test } from 'vitest';

import { EntryReader, EntrySearch } from '../../../src/index/ordered/key-tree/key-entries.ts';
import { KeyList } from '../../../src/index/ordered/key-tree/key-list.ts';
import type { KeyRange } from '../../../src/index/ordered/key-tree/key-range.ts';
import { PackedKeys } from '../../../src/index/ordered/key-tree/packed-keys.ts';
import { KeyLister } from '../../../src/index/ordered/key-tree/key-lister.ts';
import { NodeImage } from '../../../src/index/ordered/key-tree/node-image.ts';
import { NODE_BYTES, TreeNodes } from '../../../src/index/ordered/key-tree/tree-nodes.ts';
import { KeySet } from '../../../src/index/ordered/key-set.ts';
import { OrderLoader, type SavedLeaf, type SavedOrder } from '../../../src/index/ordered/order-loader.ts';
import { ProgressRecord } from '../../../src/index/ordered/order-progress.ts';
import { EVERYTHING } from './key-tree/tree-trial.ts';

interface Block {
  readonly separator: Uint8Array;
  readonly leaves: readonly SavedLeaf[];
}

/** A leaf with `keys`, after the key `before`. */
function leafOf(keys: readonly Uint8Array[], before: Uint8Array | undefined): SavedLeaf {
  const image = new NodeImage();
  const search = new EntrySearch();
  image.clear();
  for (const key of keys) {
    search.find(image.bytes, 0, image.used, key, key.length);
    image.insert(search, key, key.length);
  }
  const separatorBytes = before === undefined ? 0 : image.separatorBytes(before);
  return { entries: image.bytes.slice(0, image.used), keys: keys.length, separatorBytes };
}

/** Divides keys in order into blocks of a few leaves, and those into few keys. */
function saved(keys: readonly Uint8Array[], random: SeededRandom): SavedOrder {
  const blocks: Block[] = [];
  for (let from = 0; from < keys.length;) {
    const separator = from === 0 ? new Uint8Array() : keys[from]!;
    const leaves: SavedLeaf[] = [];
    for (let count = random.pick([1, 1, 2, 30]); count > 0 && from < keys.length; count -= 1) {
      const end = from + 1 + random.below(25);
      leaves.push(leafOf(keys.slice(from, end), keys[from - 1]));
      from = end;
    }
    blocks.push({ separator, leaves });
  }
  return {
    checkpointId: 1,
    header: {
      segmentId: 0,
      offset: 0,
      sequence: 0,
      liveBlocks: blocks.length,
      deletedBlocks: 0,
      systemBlocks: 0,
      deletedSystemBlocks: 0,
    },
    blocks,
    read: (block, visit) => blocks[block]!.leaves.every(visit),
    close: () => undefined,
  };
}

test.for([1, 2, 3, 4])('with seed %s', (seed) => {
  const random = new SeededRandom(`order loader, ${seed}`);
  const make = (): Uint8Array => random.bytes(1 + random.below(12));
  const model = new Map(Array.from({ length: 3000 }, make).map((key) => [toHex(key), key]));
  const sorted = (): Uint8Array[] => [...model.values()].sort(compareBytes);
  // Half of the memory is too little for all of them.
  const nodes = new TreeNodes(new Int32Array(2048), 3 * 2 ** 16);
  const order = saved(sorted(), random);
  const loader = new OrderLoader(nodes, new ProgressRecord(nodes), () => order);
  const keys = new KeySet(nodes, 0, [new NodeImage(), new NodeImage()], new KeyLister(nodes));
  expect(loader.begin()).toBeUndefined();
  loader.restore(1);
  keys.take(loader.begin()!.roots[0]!);
  for (let step = 0; step < 400; step += 1) {
    const all = sorted();
    // Whole stretches go, so that leaves are joined with what is beside them, and blocks become empty.
    const from = random.below(all.length);
    const gone = all.slice(from, from + random.pick([0, 0, 1, 30]));
    if (step % 2 === 0) for (const key of gone) keys.remove(key);
    else for (const list = new KeyList(gone); !list.isAtEnd;) keys.removeSorted(list);
    for (const key of gone) model.delete(toHex(key));
    for (let count = random.below(12); count > 0; count -= 1) {
      const key = make();
      keys.insert(key, key.length);
      model.set(toHex(key), key);
    }
    if (random.chance(0.1)) keys.settle();
    if (random.chance(0.3)) loader.dropBlocks([keys], random.chance(0.5));
    const left = sorted();
    const at = random.below(left.length);
    const [reverse, limit] = [random.chance(0.5), 1 + random.below(60)];
    const range = { ...EVERYTHING, [reverse ? 'upper' : 'lower']: left[at] };
    const expected = reverse ? left.slice(0, at + 1).reverse() : left.slice(at);
    expect(listed(keys, range, reverse, limit).toArray()).toEqual(expected.slice(0, limit));
    const first = random.below(255);
    const alike = {
      ...EVERYTHING,
      lower: Uint8Array.of(first),
      upper: Uint8Array.of(first + 1),
      upperInclusive: false,
    };
    const rests = left.filter((key) => key[0] === first).map((key) => key.slice(1));
    expect(listed(keys, alike, false, 1000).toArray(1)).toEqual(rests);
  }
  expect(savedKeys(keys, random)).toEqual(sorted());
  while (!keys.settle());
  expect(listed(keys, EVERYTHING, false, Infinity).toArray()).toEqual(sorted());
  expect(savedKeys(keys, random)).toEqual(sorted());
});

/** The keys in the leaves that are visited, some at a time. */
function listed(set: KeySet, range: KeyRange, reverse: boolean, limit: number): PackedKeys {
  const keys = new PackedKeys();
  set.pack(keys, range, reverse, limit);
  return keys;
}

function savedKeys(keys: KeySet, random: SeededRandom): Uint8Array[] {
  const found: Uint8Array[] = [];
  const reader = new EntryReader();
  for (let isWhole = false; !isWhole;) {
    let leaves = random.below(20);
    isWhole = keys.visitLeaves(found.at(-1), (leaf) => {
      if (leaves === 0) return false;
      leaves -= 1;
      expect(leaf.nodeBytes).toBeLessThanOrEqual(NODE_BYTES);
      reader.begin(leaf.bytes, 0, leaf.used);
      while (reader.next()) found.push(reader.key.slice(0, reader.length));
      return true;
    });
  }
  return found;
}
