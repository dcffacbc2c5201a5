/** Memory that the process holds, without what is garbage. */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

setFlagsFromString('--expose-gc');
export const collectGarbage: () => void = runInNewContext('gc') as () => void;

/** Bytes of objects and of the memory behind arrays, shared memory included as far as Node counts it. */
export function heldBytes(): number {
  collectGarbage();
  // Array buffers are swept in the background, and counted until then. The next collection waits for that sweep.
  collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}
