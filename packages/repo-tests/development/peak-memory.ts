/** The peak resident memory of this program. */
import { readFileSync } from 'node:fs';

/** On Linux, `maxRSS` starts at the size of the parent process, because it survives `fork` and `exec`. */
export function peakResidentBytes(): number {
  if (process.platform !== 'linux') return process.resourceUsage().maxRSS * 1024;
  const [, kibibytes] = /^VmHWM:\s*(\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8'))!;
  return Number(kibibytes) * 1024;
}
