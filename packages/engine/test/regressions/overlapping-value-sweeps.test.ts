/** A sweep of value files that another had overtaken subtracted their garbage again, so later garbage was not collected. */
import { shortageOf } from '@htkv/storage/internal';
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test('new garbage is noticed after two sweeps have overlapped', () => {
  const engine = new SimulatedMachine({ isManual: true }).open({ memoryBudget: 2 ** 20, historyMs: 0 });
  const { store } = engine.parts;
  const put = (): unknown => engine.putSync('key', new Uint8Array(40_000), { durability: 'disk' });
  for (let count = 0; count < 5; count += 1) put();
  const [first, second] = [store.compactor.begin(true), store.compactor.begin(true)];
  first.step();
  while (second.step());
  while (first.step());
  put();
  expect(shortageOf(store.space).garbageBytes).toBeGreaterThanOrEqual(40_000);
  engine.closeSync();
});
