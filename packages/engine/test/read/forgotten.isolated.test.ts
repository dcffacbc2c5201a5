/**
 * Proves that a snapshot which is garbage collected is released. It has a process to itself: what is collected, and when,
 * depends on the code that ran before.
 */
import { texts } from '@htkv/development/text';
import { expect, test } from 'vitest';

import { collectGarbage } from '../regressions/memory-of-the-process.ts';
import { SimulatedMachine } from '../simulated-machine.ts';

test('a snapshot that is forgotten is released, and one that is read from is not', async () => {
  const engine = new SimulatedMachine({ now: 1_000 }).open();
  engine.putSync('a', '1');
  engine.putSync('b', '2');
  const values = engine.snapshot().values();
  (() => {
    for (let count = 0; count < 5; count += 1) engine.snapshot().get('a');
    engine.snapshot()[Symbol.dispose]();
  })();
  expect(engine.stats()).toMatchObject({ openSnapshots: 6, forgottenSnapshots: 0 });
  engine.deleteSync('a');
  while (engine.stats().openSnapshots > 1) {
    collectGarbage();
    await new Promise(setImmediate);
  }
  expect(engine.stats().forgottenSnapshots).toBe(5);
  expect(texts(values)).toEqual(['1', '2']);
});
