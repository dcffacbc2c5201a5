/**
 * Every bit and every byte of every file, as far as the time allows, where the default run picks one bit of most bytes and a few bytes of values.
 */
import { sweep } from '@htkv/development/trials';
import { describe, expect, test } from 'vitest';

import { damageFixtures } from './damage-fixtures.ts';
import { DamageTrial } from './every-bit.ts';

const effort = { everyBit: true, valueStride: 1, every: 1 };

describe.for(damageFixtures())('a store that was $name', (fixture) => {
  test('survives or reports a flip of any bit and a truncation at any byte', async () => {
    const trial = new DamageTrial(fixture);
    await sweep(() => {
      for (const file of trial.files) {
        trial.flipBits(file, effort);
        trial.cut(file, effort);
      }
    });
    const bytesOfValues = Object.values(trial.table['cut of value']!).reduce((sum, count) => sum + count);
    // Each byte of a value that was taken has eight bits, and most of them are the value's own.
    expect(trial.table['flipped bit of value']?.unreadable).toBeGreaterThan(bytesOfValues * 4);
  });
});
