/**
 * How much memory and address space this process may use. Containers and `ulimit -v` limit it, and the system
 * enforces that by refusing memory or ending the process, so the limits are read before memory is planned.
 */
import { readFileSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';

/** A limit at which the system ends the process. */
export interface FatalLimit {
  readonly bytes: number;
  /** Measures how much more memory the process can take. Cached files do not count, since the system reclaims them. */
  readonly roomBytes: () => number;
}

/** Returns the text of a file of the system, or an empty string. */
type ReadText = (path: string) => string;

/** A group pays for the page tables of a process, and with many stores about as much again for its mappings, files and sockets. */
const KERNEL_FACTOR = 2;

/** The files of a control group. At its soft limit, memory is only reclaimed. */
const GROUP_VERSIONS = [
  {
    line: /^\d+:(?:.*,)?memory(?:,.*)?:(.*)$/m,
    root: '/sys/fs/cgroup/memory',
    hard: 'memory.limit_in_bytes',
    soft: 'memory.soft_limit_in_bytes',
    swap: 'memory.memsw.limit_in_bytes',
    swapIncludesMemory: true,
    used: [/^total_rss (\d+)/m, /^total_shmem (\d+)/m],
  },
  {
    line: /^0::(.*)$/m,
    root: '/sys/fs/cgroup',
    hard: 'memory.max',
    soft: 'memory.high',
    swap: 'memory.swap.max',
    swapIncludesMemory: false,
    used: [/^anon (\d+)/m, /^shmem (\d+)/m],
  },
] as const;

/** Bytes of memory that this process should use at most: the limit of the container, or the machine's memory. */
export function memoryLimit(): number {
  const constrained = process.constrainedMemory();
  // 0, or more than the machine has, means that no container limits it.
  return constrained > 0 ? Math.min(constrained, totalmem()) : totalmem();
}

/** Undefined unless a container limits the process. Node reports the lower of the soft and the hard limit. */
export function fatalLimit(
  reported: number = memoryLimit(),
  read: ReadText = textOf,
): FatalLimit | undefined {
  if (reported >= totalmem()) return undefined;
  const own = (): { bytes: number; swappedBytes: number; kernelBytes: number } => {
    const status = read('/proc/self/status');
    const bytes = kibibytesIn(status, /^RssAnon:\s+(\d+)/m) ?? process.memoryUsage.rss();
    const kernelBytes = KERNEL_FACTOR * (kibibytesIn(status, /^VmPTE:\s+(\d+)/m) ?? 0);
    return { bytes, kernelBytes, swappedBytes: kibibytesIn(status, /^VmSwap:\s+(\d+)/m) ?? 0 };
  };
  const groups = read('/proc/self/cgroup');
  for (const { line, root, hard, soft, swap, swapIncludesMemory, used } of GROUP_VERSIONS) {
    const path = line.exec(groups)?.[1];
    // A container may see its own group as the root.
    for (const folder of path === undefined ? [] : [root + path, root]) {
      const limitIn = (name: string): number => numberIn(read(`${folder}/${name}`), /^(\d+)/) ?? Infinity;
      const bytes = limitIn(hard);
      if (bytes !== reported && limitIn(soft) !== reported) continue;
      if (bytes >= totalmem()) return undefined;
      const swapBytes = Math.min(
        limitIn(swap) - (swapIncludesMemory ? bytes : 0),
        kibibytesIn(read('/proc/meminfo'), /^SwapTotal:\s+(\d+)/m) ?? 0,
      );
      const roomBytes = (): number => {
        // The group includes the other processes of the container, and files in memory. Its figures may lag.
        const figures = read(`${folder}/memory.stat`);
        const groupBytes = used.reduce((sum, pattern) => sum + (numberIn(figures, pattern) ?? 0), 0);
        const { bytes: ownBytes, swappedBytes, kernelBytes } = own();
        return bytes - Math.max(groupBytes, ownBytes) - kernelBytes + Math.max(0, swapBytes - swappedBytes);
      };
      return { bytes, roomBytes };
    }
  }
  return { bytes: reported, roomBytes: () => reported - own().bytes };
}

/** Whether a quarter of the machine's memory is available. macOS counts cached files as used, so it cannot tell. */
export function hasMachineRoom(): boolean {
  return process.platform === 'darwin' || freemem() > totalmem() / 4;
}

/** Bytes of memory of the machine. */
export function machineMemory(): number {
  return totalmem();
}

/**
 * Bytes of address space that this process may still use; `Infinity` if there is no limit, or none is known.
 */
export function addressSpaceLeft(): number {
  const limit = numberIn(textOf('/proc/self/limits'), /^Max address space +(\d+)/m);
  if (limit === undefined) return Number.POSITIVE_INFINITY;
  return Math.max(0, limit - (kibibytesIn(textOf('/proc/self/status'), /^VmSize:\s+(\d+)/m) ?? 0));
}

/** In bytes. */
function kibibytesIn(text: string, pattern: RegExp): number | undefined {
  const count = numberIn(text, pattern);
  return count === undefined ? undefined : count * 1024;
}

function numberIn(text: string, pattern: RegExp): number | undefined {
  const found = pattern.exec(text);
  return found === null ? undefined : Number(found[1]);
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Other systems have no such file, and this process may not be allowed to read it.
    return '';
  }
}
