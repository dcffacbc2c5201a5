/** Proves that the direct paths of `open` omit nothing: a program observes the same with them as without. */
import { isDeepStrictEqual } from 'node:util';

import { forSeeds } from '@htkv/development/trials';
import { expect, test } from 'vitest';

import { runProgram, type Run } from './program.ts';

test.for<[Run['location'], Run['general'], number]>([
  ['memory', 'without local commits', 15],
  ['memory', 'without a local store', 5],
  ['a directory', 'without local commits', 10],
  ['a directory', 'without a local store', 5],
])('in %s, a program observes the same as %s', async ([location, general, seeds]) => {
  await forSeeds(`${location} ${general}`, seeds, async (seed) => {
    const expected = await runProgram({ seed, location, general, isDirect: false });
    const actual = await runProgram({ seed, location, general, isDirect: true });
    expect(expected.directCalls).toEqual([0, general === 'without a local store' ? 0 : expect.any(Number)]);
    expect(actual.directCalls).not.toContain(0);
    expect(actual.observed['faults']).toEqual([]);
    for (const [name, items] of Object.entries(expected.observed)) {
      const others = actual.observed[name]!;
      // Only the first difference is of use.
      const at = items.findIndex((item, index) => !isDeepStrictEqual(item, others[index]));
      if (at >= 0) expect(others[at], `${name}[${at}]`).toStrictEqual(items[at]);
      expect(others.length, name).toBe(items.length);
    }
  });
});
