/** Proves that the ordered index is built correctly from segments whose keys have left the hash index. */
import { text } from '@htkv/development/text';
import { expect, test } from 'vitest';

import { collidingKeys } from '../../colliding-keys.ts';
import { ColdTrial } from './cold-trial.ts';

const newTrial = (): ColdTrial =>
  new ColdTrial('evicted records', {
    orderedBytesMax: 2 ** 20,
    compaction: { garbageRatio: 0.9, tombstoneGraceMs: 2 ** 50 },
  });
const PAIRS = collidingKeys(newTrial().store, 4).map((pair) => pair.map((key) => text(key)));

/** Each round spans several segments, and overwrites or deletes keys of the earlier rounds. */
function loaded(): ColdTrial {
  const trial = newTrial();
  for (let round = 0; round < 6; round += 1) {
    for (const [index, pair] of PAIRS.entries()) {
      if (round < 2) trial.apply(trial.set(pair[round]!));
      else if (round === 2 && index < 2) trial.apply(trial.remove(pair[index]!));
    }
    for (let step = 0; step < 800; step += 1) {
      const name = `key ${trial.random.below(6000)}`;
      trial.apply(trial.random.chance(0.3) ? trial.remove(name) : trial.set(name));
    }
  }
  trial.apply(trial.remove(PAIRS[2]![1]!));
  trial.commit();
  expect(trial.store.stats().coldIndex!.coldKeys).toBeGreaterThan(1000);
  // So the keys are collected and sorted, not applied one by one.
  expect(trial.store.context.walk.isFarBehind({ segmentId: 0, offset: 0 })).toBe(true);
  return trial;
}

test('it has exactly the live keys, colliding ones included, and loads none into the hash index', () => {
  const trial = loaded();
  const { coldKeys } = trial.store.stats().coldIndex!;
  trial.orderedKeys();
  expect(trial.store.stats().coldIndex!.coldKeys).toBeGreaterThanOrEqual(coldKeys);
  trial.checkAll();
});

test('writes, evictions and compaction between its steps change nothing', () => {
  const trial = loaded();
  for (let step = 0; step < 400; step += 1) {
    trial.store.withLock(() => trial.store.context.index.ordered.advance(20));
    const name = `key ${trial.random.below(7000)}`;
    trial.apply(step % 3 === 0 ? trial.remove(name) : trial.set(name));
    if (step === 380) trial.compact();
  }
  trial.checkAll();
});

test('a damaged footer hides no key', () => {
  const trial = loaded();
  for (const { path } of trial.store.stats().segments.filter(({ state }) => state === 'sealed')) {
    const bytes = trial.disk.bytesOf(path).slice();
    bytes[bytes.length - 400]! ^= 0x10;
    trial.disk.replaceDurable(path, bytes);
  }
  trial.checkAll();
});
