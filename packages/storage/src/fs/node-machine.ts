/** Node's clocks and randomness, for a store that is opened without an engine. */
import { randomBytes } from 'node:crypto';

export const NODE_MACHINE = {
  now: (): number => Date.now(),
  monotonicTime: (): number => performance.now(),
  randomBytes: (count: number): Uint8Array => new Uint8Array(randomBytes(count)),
} as const;
