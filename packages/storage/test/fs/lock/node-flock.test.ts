/** Proves that the lock on a directory only counts where the system enforces it, and leaves no descriptor open. */
import { expect, test } from 'vitest';

import { acquireFlock, type FlockCalls } from '../../../src/fs/lock/node-kernel-lock.ts';

/** A system whose `open` fails with `code` while a descriptor is open, or always; without a code it never fails. */
function system(
  code: string | undefined,
  isAlways = false,
): FlockCalls & { readonly descriptors: Set<number> } {
  const descriptors = new Set<number>();
  return {
    descriptors,
    open: () => {
      if (code !== undefined && (isAlways || descriptors.size > 0))
        throw Object.assign(new Error(code), { code });
      descriptors.add(descriptors.size + 3);
      return descriptors.size + 2;
    },
    close: (descriptor) => void descriptors.delete(descriptor),
  };
}

test('one holder at a time has it', () => {
  const calls = system('EAGAIN');
  const lock = acquireFlock('/data', calls);
  expect([typeof lock, acquireFlock('/data', calls)]).toEqual(['object', 'unavailable']);
  if (typeof lock === 'object') lock.release();
  expect(calls.descriptors.size).toBe(0);
});

test.for([
  ['ignores the flag', system(undefined)],
  ['has no such locks', system('ENOTSUP', true)],
  ['runs out of descriptors', system('EMFILE')],
] as const)('there is none where the system %s', ([, calls]) => {
  expect([acquireFlock('/data', calls), calls.descriptors.size]).toEqual(['unavailable', 0]);
});
