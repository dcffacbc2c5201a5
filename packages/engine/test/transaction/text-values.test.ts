/** Proves that a value which a transaction reads as text is a read like any other. */
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

test('getString shows own writes, and a change of what it has read is a conflict', async () => {
  const engine = new SimulatedMachine().open();
  engine.putSync('name', 'Åda');
  const seen: unknown[] = [];
  await engine.transaction((tx) => {
    tx.put('own', 'write');
    seen.push([tx.getString('name'), tx.getString('own'), tx.getString('absent')]);
    if (tx.attempt === 1) engine.putSync('name', 'Grace');
  });
  expect(seen).toEqual([
    ['Åda', 'write', undefined],
    ['Grace', 'write', undefined],
  ]);
});
