/**
 * Reserving capacity for a batch could move the cells of the index, after the batch had looked up the first
 * key that it was to replace.
 */
import { expect, test } from 'vitest';

import { SimulatedMachine } from '../simulated-machine.ts';

const ROUNDS = 3000;

test('a batch replaces a key and adds others, however the index grows meanwhile', () => {
  const engine = new SimulatedMachine().open();
  engine.putSync('old', '0');
  let added = 0;
  for (let round = 1; round <= ROUNDS; round += 1) {
    const entries: [string, string][] = [['old', String(round)]];
    for (let more = round % 40; more > 0; more -= 1) entries.push([`new ${(added += 1)}`, '']);
    engine.putManySync(entries);
    expect(engine.getString('old')).toBe(String(round));
  }
  expect(engine.size).toBe(added + 1);
  engine.closeSync();
});
