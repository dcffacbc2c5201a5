/**
 * Runs in test processes that take file after file. Stores that a file has dropped without closing them keep their shared memory
 * until V8 collects, for which it sees no reason. Linux starts no process from one with too much writable memory.
 */
import { readFileSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterAll } from 'vitest';

/** By how much the writable memory may grow between collections. Each costs as much as many tests. */
const GROWTH_KIB_MAX = 2 * 1024 * 1024;

/** Outlives this module, which may be loaded again for each file. */
const last = globalThis as { collectedAtKib?: number };

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
setFlagsFromString('--no-expose-gc');

afterAll(async () => {
  // Vitest kills this process, which would write the cache at its exit.
  flushCompileCache();
  if (process.platform !== 'linux') return;
  if (writableKib() <= (last.collectedAtKib ?? 0) + GROWTH_KIB_MAX) return;
  collect();
  // What the last test has used is garbage only in a later turn.
  await new Promise((resolve) => setImmediate(resolve));
  collect();
  last.collectedAtKib = writableKib();
});

/** Not `VmSize`: WebAssembly, with which Node strips types, reserves gigabytes that it never maps. */
function writableKib(): number {
  return Number(/^VmData:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
}
