/**
 * CPU time of the programs that this process has started and waited for, with all of theirs. Only Linux
 * reports it; elsewhere it is 0.
 */
import { readFileSync } from 'node:fs';

/** The unit of `/proc/self/stat`, on every machine that Node runs on. */
const TICKS_PER_SECOND = 100;

export function cpuSecondsOfChildren(): number {
  if (process.platform !== 'linux') return 0;
  // `cutime` and `cstime`, counted from after the name of the program, which can hold spaces.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}
