/**
 * Runs in test processes that take file after file. Stores that a file has dropped without closing them keep their shared memory
 * until V8 collects, for which it sees no reason. Linux starts no process from one whose address space is too large.
 */
import { readFileSync } from 'node:fs';
import { flushCompileCache } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { afterAll } from 'vitest';

const KIB_MAX = 3 * 1024 * 1024;

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc') as () => void;
setFlagsFromString('--no-expose-gc');

afterAll(async () => {
  // Vitest kills this process, which would write the cache at its exit.
  flushCompileCache();
  if (process.platform !== 'linux') return;
  const addressSpace = /^VmSize:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1];
  if (Number(addressSpace) <= KIB_MAX) return;
  collect();
  // What the last test has used is garbage only in a later turn.
  await new Promise((resolve) => setImmediate(resolve));
  collect();
});
