/** Proves that the node images, which the stores of a thread share, keep no tree in memory. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

import { utf8 } from '@htkv/base';
import { expect, test } from 'vitest';

import { KeyTree } from '../../../../src/index/ordered/key-tree/key-tree.ts';
import { NodeImage } from '../../../../src/index/ordered/key-tree/node-image.ts';
import { TreeNodes } from '../../../../src/index/ordered/key-tree/tree-nodes.ts';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;
const images = [new NodeImage(), new NodeImage()] as const;

/** Removes keys until the images have joined two leaves. */
function memoryOfUsedTree(): WeakRef<object> {
  const nodes = new TreeNodes(new Int32Array(2 ** 20), 2 ** 22);
  nodes.clear();
  const tree = new KeyTree(nodes, 0, images);
  const keys = Array.from({ length: 3000 }, (_, index) => utf8(`${index}`.padStart(4, '0').padEnd(20, 'k')));
  for (const key of keys) tree.insert(key);
  let hasJoined = false;
  images[0].join = (...parameters) => {
    hasJoined = true;
    NodeImage.prototype.join.apply(images[0], parameters);
  };
  for (const [index, key] of [...keys.entries()].toReversed())
    if (index % 10 !== 0 && !hasJoined) tree.remove(key);
  expect(hasJoined).toBe(true);
  Reflect.deleteProperty(images[0], 'join');
  return new WeakRef(nodes.bytes.buffer);
}

test('the memory of a tree is released after its leaves were joined', async () => {
  const memory = memoryOfUsedTree();
  // A weak reference keeps its target until the end of the turn.
  await setImmediate();
  collectGarbage();
  expect([memory.deref() === undefined, images.length]).toEqual([true, 2]);
});
