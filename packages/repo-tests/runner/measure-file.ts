/**
 * Runs before each test file, and records the CPU time that the file takes: in all threads of its process
 * and, on Linux, in the programs that it has started and waited for. `cpu-time-reporter.ts` prints it.
 */
import { afterAll } from 'vitest';

import { cpuSecondsOfChildren } from './cpu-time.ts';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + cpuSecondsOfChildren();
}

const before = cpuSeconds();

// oxlint-disable-next-line no-empty-pattern -- vitest reads the names of fixtures from this pattern
afterAll(({}, file) => {
  file.meta.cpuSeconds = cpuSeconds() - before;
});
