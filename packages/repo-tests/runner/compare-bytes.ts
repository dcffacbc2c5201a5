/** Runs before each test file: `toEqual` walks through bytes one by one, at a microsecond each, unless they are found equal here. */
import { expect } from 'vitest';

function areSameBytes(left: unknown, right: unknown): true | undefined {
  const areBytes =
    left instanceof Uint8Array && right instanceof Uint8Array && left.constructor === right.constructor;
  return areBytes && Buffer.compare(left, right) === 0 ? true : undefined;
}

// Equality testers persist across the files of a process, so this one is added only once.
const noted = globalThis as { comparesBytes?: true };
if (noted.comparesBytes === undefined) expect.addEqualityTesters([areSameBytes]);
noted.comparesBytes = true;
