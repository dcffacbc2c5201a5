/** Proves that a slot is used again as soon as its last batch is safe, so that the records of batches stay few. */
import { expect, test } from 'vitest';

import { BatchSlots } from '../../src/commit/batch-slots.ts';
import { LayoutBoard } from '../../src/placement/layout-board.ts';
import { Layout } from '../../src/placement/layout.ts';
import { Shards } from '../../src/shard/shards.ts';
import { enginesOf } from '../engines-of.ts';
import { freshDirectory } from '../fresh-directory.ts';

test('a slot is used again while another thread writes a batch to one of its shards', async () => {
  const shards = new Shards();
  for (const engine of await enginesOf(freshDirectory(), 1)) shards.add(engine);
  const shard = shards.at(0);
  const board = LayoutBoard.create(Layout.of(1, 1), 1);
  const slots = new BatchSlots(board);
  const { name } = slots.take();
  const { sequence } = await shard.apply([{ type: 'set', key: 'key', value: '' }]);
  slots.giveBack({ name, ends: [[shard, sequence]] });
  expect(slots.take().name).not.toBe(name);

  await shard.flush();
  // Another thread has another object over the same memory.
  new LayoutBoard(board.memory).beginBatch(shard.index);
  expect(slots.take().name).toBe(name);
});
