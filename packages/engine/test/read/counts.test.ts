/** Proves that a count which passes over whole leaves of the ordered index equals the number of keys that the range lists. */
import { freshDirectory } from '@htkv/development/fresh-directory';
import { forSeeds, numberOf } from '@htkv/development/trials';
import { SingleNodeEngine } from '@htkv/engine';
import { expect, test } from 'vitest';

const KEYS = 40_000;
const keyOf = (number: number): string => `key/${100_000 + number}`;

test('counts are right for any bounds, also with changes to leaves that are still in their file', async () => {
  const options = {
    dataDir: freshDirectory(),
    memoryBudget: 2 ** 24,
    workerThreads: 0,
    durability: 'memory',
  } as const;
  const present = new Set(Array.from({ length: KEYS }, (_, number) => number));
  for (const life of ['first', 'second']) {
    await using engine = await SingleNodeEngine.open(options);
    if (life === 'first') await engine.putMany([...present].map((number) => [keyOf(number), '']));
    await forSeeds(`counts in the ${life} life`, 30, async (seed) => {
      const below = (name: string, end: number): number => numberOf(`${seed} ${name}`) % end;
      const [from, to, changed] = [below('from', KEYS), below('to', KEYS), below('changed', KEYS)];
      if (present.delete(changed)) await engine.delete(keyOf(changed));
      const [reverse, limit] = [below('reverse', 2) === 0, [300, 35_000, Infinity][below('limit', 3)]!];
      const inside = [...present].filter((number) => number > from && number <= to).length;
      expect(engine.count({ gt: keyOf(from), lte: keyOf(to), reverse, limit })).toBe(Math.min(inside, limit));
      expect(engine.count({ prefix: 'key/', reverse, limit })).toBe(Math.min(present.size, limit));
    });
  }
});
