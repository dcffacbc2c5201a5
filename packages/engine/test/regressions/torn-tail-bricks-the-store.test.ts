/**
 * In an earlier system a record whose end was cut off made the store unopenable, a few stray bytes after the
 * last one made the next acknowledged write unreadable, and a flipped bit of a value was served. Here a torn
 * tail is dropped, reported and not written over, and a flipped bit of what was proven is refused.
 */

import { errorOf } from '@htkv/development/results';
import { text, texts } from '@htkv/development/text';
import { someNumbers } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

/** The group of the write of `b`. */
const LAST_GROUP_BYTES = 128;

function stopped(): { machine: SimulatedMachine; segment: string; length: number } {
  const machine = new SimulatedMachine();
  const engine = machine.open();
  engine.putSync('a', 'first', { durability: 'disk' });
  engine.putSync('b', 'second', { durability: 'disk' });
  const after = machine.afterKill();
  const segment = `${DIRECTORY}/${after.disk.list(DIRECTORY).find((name) => name.startsWith('segment'))!}`;
  return { machine: after, segment, length: after.disk.bytesOf(segment).length };
}

test('a last group that is cut anywhere is dropped, and the store stays usable', () => {
  const { length } = stopped();
  for (const cut of someNumbers('torn tails', 1)) {
    if (cut >= LAST_GROUP_BYTES) break;
    const { machine, segment } = stopped();
    machine.disk.truncateDurable(segment, length - cut);
    const engine = machine.open();
    expect(text(engine.get('a'))).toBe('first');
    expect(engine.has('b'), `${cut} bytes cut`).toBe(false);
    expect(engine.stats().recovery.tornBytes).toBe(LAST_GROUP_BYTES - cut);
    engine.putSync('c', 'third', { durability: 'disk' });
    const again = machine.afterPowerLoss().open();
    expect(texts(again.keys())).toContain('c');
    expect(text(again.get('c'))).toBe('third');
  }
});

test('stray bytes after the last group do not cost the next write', () => {
  for (const strayBytes of [1, 2, 3, 15, 16, 100, 5_000]) {
    const { machine, segment } = stopped();
    const bytes = machine.disk.bytesOf(segment);
    const longer = new Uint8Array(bytes.length + strayBytes).fill(0x5a);
    longer.set(bytes);
    machine.disk.replaceDurable(segment, longer);
    const engine = machine.open();
    expect(engine.stats().recovery.tornBytes).toBe(strayBytes);
    engine.putSync('c', 'third', { durability: 'disk' });
    const again = machine.afterPowerLoss().open();
    expect(texts(again.keys())).toEqual(['a', 'b', 'c']);
  }
});

test('a flipped bit is never served', () => {
  const machine = new SimulatedMachine();
  const engine = machine.open();
  engine.putSync('k', 'the value', { durability: 'disk' });
  engine.closeSync();
  const segment = `${DIRECTORY}/${machine.disk.list(DIRECTORY).find((name) => name.startsWith('segment'))!}`;
  const at = Buffer.from(machine.disk.bytesOf(segment)).indexOf('the value');
  expect(at).toBeGreaterThan(0);
  machine.disk.corrupt(segment, at + 2, 4);
  expect(errorOf(() => machine.open())).toMatchObject({
    code: 'STORAGE_CORRUPT',
    details: { path: segment },
  });
});
