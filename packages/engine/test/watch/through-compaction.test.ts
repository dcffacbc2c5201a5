/** A watch that has caught up continues through a compaction that makes its next changes durable and then removes them. */
import { resultOf } from '@htkv/development/results';
import { expect, onTestFinished, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';
import { SharedEngine } from '../threads/shared-engine.ts';

async function count(changes: AsyncIterator<unknown>, wanted: number): Promise<number | string> {
  for (let seen = 0; seen < wanted; seen += 1) {
    const result = await resultOf(changes.next());
    if (typeof result === 'string') return result;
  }
  return wanted;
}

test.for([
  { bytes: 200, writes: 50 },
  { bytes: 2000, writes: 3000 },
  { bytes: 300_000, writes: 10 },
])('waiting streams get $writes undurable writes of $bytes bytes', async ({ bytes, writes }) => {
  const engine = new SimulatedMachine().open();
  const counts = [
    count(engine.watch(), writes),
    count(engine.watch({ key: 'busy' }), writes),
    count(engine.watch({ prefix: 'quiet', expiry: true }), 1),
    count(engine.system('notes').watch(), 1),
  ];
  for (let write = 0; write < writes; write += 1) engine.putSync('busy', new Uint8Array(bytes));
  await engine.runCompactionNow();
  expect(engine.commitLog.oldestSequence).toBeGreaterThanOrEqual(writes);
  await Promise.all([engine.put('quiet', ''), engine.system('notes').put('quiet', '')]);
  expect(await Promise.all(counts)).toEqual([writes, writes, 1, 1]);
});

test.for([
  { writes: 100, result: 100 },
  { writes: 3000, result: 'ENGINE_SEQUENCE_COMPACTED' },
])('a consumer that is busy during $writes writes gets $result', async ({ writes, result }) => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open();
  const watch = engine.watch();
  await machine.runUntil(Promise.all([watch.next(), engine.put('first', '')]));
  for (let write = 0; write < writes; write += 1) engine.putSync('busy', new Uint8Array(1000));
  await machine.runUntil(engine.runCompactionNow());
  expect([engine.commitLog.oldestSequence, watch.position]).toEqual([writes + 2, 1]);
  expect(await machine.runUntil(count(watch, writes))).toBe(result);
});

test('a watch in another thread continues too', async () => {
  const shared = await SharedEngine.start(1);
  onTestFinished(() => shared.end());
  const { engine } = shared;
  const ready = engine.watch({ key: 'ready' });
  const seen = shared.threads[0]!.run(async (attached) => {
    const next = attached.watch({ key: 'quiet' }).next();
    await attached.put('ready', '');
    return (await next).value?.sequence;
  }, undefined);
  await ready.next();
  for (let round = 0; round < 5; round += 1) {
    for (let write = 0; write < 500; write += 1) engine.putSync('busy', new Uint8Array(200));
    expect((await engine.runCompactionNow()).segmentsRemoved).toBeGreaterThan(0);
  }
  await engine.put('quiet', '');
  expect(await seen).toBe(engine.latestSequence());
});
