/** Proves that segments grow with the log only if `maxSegmentSize` is not set. */
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test.for([
  { maxSegmentSize: undefined, segments: 2 },
  { maxSegmentSize: 64 * 2 ** 20, segments: 1 },
])(
  '5 MB take $segments segments with maxSegmentSize $maxSegmentSize',
  async ({ maxSegmentSize, segments }) => {
    const engine = new SimulatedMachine().open({ maxSegmentSize, memoryBudget: 2 ** 20 });
    for (let key = 0; key < 250; key += 1) engine.putSync(`key ${key}`, new Uint8Array(20_000));
    expect(engine.stats().segments).toHaveLength(segments);
    await engine.close();
  },
);
