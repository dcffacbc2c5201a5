/** Seeded choices for the tests of the cache. */
import { numberOf } from '@htkv/development/trials';

/** Returns a source of integers from 0 to below a bound. */
export function randomNumbers(seed: string): (bound: number) => number {
  let count = 0;
  return (bound) => numberOf(`${seed} ${(count += 1)}`) % bound;
}
