/** Proves that the checker accepts what a register can do, and finds each kind of anomaly. */
import { expect, test } from 'vitest';

import { EXAMPLES } from './examples.ts';
import { findViolation } from './linearizable.ts';

test.for(EXAMPLES)('$name', ({ history, isLinearizable }) => {
  expect(findViolation(history) === undefined).toBe(isLinearizable);
});
