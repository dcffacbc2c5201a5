/** Proves that a store without its manifest keeps its last commit if compaction has removed one of its values. */
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { maxSegmentSize: 256 * 1024, memoryBudget: 2 ** 20, ballastBytes: 0, historyMs: 0 };

test('the last commit is not mistaken for a torn write', async () => {
  const machine = new SimulatedMachine();
  const filesOf = (kind: string): string[] =>
    machine.disk.list(DIRECTORY).filter((name) => name.startsWith(kind));
  const engine = machine.open(CONFIG);
  engine.putSync('deleted', 'old', { durability: 'disk' });
  engine.putSync('large', new Uint8Array(50_000));
  engine.putSync('large', 'replaced');
  engine.deleteSync('deleted', { durability: 'disk' });
  engine.closeSync();
  expect(filesOf('value-')).not.toEqual([]);
  // Compaction may remove the obsolete value now, because the manifest records the commit.
  for (const name of [...filesOf('value-'), ...filesOf('manifest-')])
    machine.disk.remove(`${DIRECTORY}/${name}`);

  await using damaged = machine.open({ ...CONFIG, tolerateDamage: true });
  expect([damaged.getString('deleted'), damaged.getString('large')]).toEqual([undefined, 'replaced']);
  expect(damaged.stats().recovery.tornBytes).toBe(0);
});
