/**
 * Proves that sharing a store allocates no more than its indexes use, since Windows charges untouched memory too, and that every
 * thread finds the keys in memory that another one has added.
 */
import { expect, onTestFinished, test } from 'vitest';

import { SharedEngine } from './shared-engine.ts';

const KEYS = 6000;

function indexBytes({ handle }: SharedEngine): number[] {
  const { indexTables, ordered } = handle.store.memory;
  return [indexTables.first, indexTables.second, ordered.buffer].map(({ byteLength }) => byteLength);
}

test('both indexes grow in whichever thread needs it', async () => {
  const shared = await SharedEngine.start(2, { durability: 'os' });
  onTestFinished(() => shared.end());
  const before = indexBytes(shared);
  expect(Math.max(...before)).toBeLessThanOrEqual(2 ** 20);

  for (const [round, writer] of shared.threads.entries()) {
    const count = KEYS * 8 ** round;
    await writer.run((engine, keys) => {
      for (let index = 0; index < keys; index += 1) engine.putSync(`key ${index} ${'x'.repeat(40)}`, 'v');
      engine.keys({ limit: 1 }).toArray();
    }, count);
    const read = (engine: SharedEngine['engine']): number =>
      engine
        .keys()
        .toArray()
        .filter((key) => engine.has(key)).length;
    expect([await shared.threads[1 - round]!.run(read, undefined), read(shared.engine)]).toEqual([
      count,
      count,
    ]);
  }
  for (const [index, bytes] of indexBytes(shared).entries()) {
    expect(bytes).toBeGreaterThan(before[index]!);
    expect(bytes).toBeLessThanOrEqual(64 * 2 ** 20);
  }
});
