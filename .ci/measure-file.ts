/**
 * Runs before each test file, and notes the CPU time that the file takes: in all threads of its process and, on Linux, in the
 * programs that it has started and waited for. `cpu-time-reporter.ts` prints it.
 */
import { readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

/** The unit of `/proc/self/stat`, on every machine that Node runs on. */
const TICKS_PER_SECOND = 100;

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1e6;
  if (process.platform !== 'linux') return own;
  // `cutime` and `cstime`, counted from behind the name of the program, which can hold spaces.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return own + (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

const before = cpuSeconds();

// oxlint-disable-next-line no-empty-pattern -- vitest reads the names of fixtures from this pattern
afterAll(({}, file) => {
  file.meta.cpuSeconds = cpuSeconds() - before;
});
