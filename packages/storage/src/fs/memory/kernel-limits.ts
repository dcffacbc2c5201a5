/** Finds the memory limits of a process in the files of the Linux kernel. It reads them only through the function that it is given. */

/** Returns the text of a file of the system, or an empty string. */
export type ReadText = (path: string) => string;

/** A limit at which the system ends the process, or stalls it. */
export interface FatalLimit {
  readonly bytes: number;
  /** Measures how much more memory the process can take. Cached files do not count, since the system reclaims them. */
  readonly roomBytes: () => number;
}

/** What the runtime knows without those files. */
export interface RuntimeFigures {
  readonly machineBytes: number;
  /** The limit that it reports, or infinity. That may be a mere reservation. */
  readonly reportedBytes: number;
  readonly residentBytes: () => number;
}

/** A limit that binds the process, and the folder of the group whose memory counts against it, if that is visible. */
interface Bound {
  readonly bytes: number;
  readonly folder?: string | undefined;
}

/** What the control groups of a process say. */
interface Groups {
  readonly bounds: readonly Bound[];
  /** Figures that a runtime may report as the limit, although they are none. */
  readonly hints: readonly number[];
  /** The lines of `memory.stat` with memory that the system cannot reclaim. */
  readonly unreclaimable: readonly string[];
  /** Measures how much more swap space they allow while `bound` is reached, if the process has `ownBytes` of it. */
  readonly swapLeft: (bound: Bound, ownBytes: number) => number;
}

/** A group pays for the page tables of a process, and with many stores about as much again for its mappings, files and sockets. */
const KERNEL_FACTOR = 2;
const NO_GROUPS: Groups = { bounds: [], hints: [], unreclaimable: [], swapLeft: () => 0 };

/** The lowest limit that binds the process; undefined if only the machine limits it. Its room is the least that any limit leaves. */
export function fatalLimitIn(read: ReadText, runtime: RuntimeFigures): FatalLimit | undefined {
  const { machineBytes, reportedBytes, residentBytes } = runtime;
  const groups = groupsOf(read);
  const isExplained = [...groups.bounds.map(({ bytes }) => bytes), ...groups.hints].includes(reportedBytes);
  const reported: Bound = { bytes: isExplained ? Infinity : reportedBytes };
  // A container may show its limit as the size of the machine.
  const bounds = [...groups.bounds, reported].filter(({ bytes }) => bytes <= machineBytes);
  if (bounds.length === 0) return undefined;
  const hasSwap = (kibibytesIn(read('/proc/meminfo'), 'SwapTotal') ?? 0) > 0;
  const roomBytes = (): number => {
    const status = read('/proc/self/status');
    const ownBytes = kibibytesIn(status, 'RssAnon') ?? residentBytes();
    const freeSwap = hasSwap ? freeSwapIn(read) : 0;
    const roomUnder = (bound: Bound): number => {
      if (bound.folder === undefined) return bound.bytes - ownBytes;
      // A group includes other processes, and files in memory. Its figures may lag.
      const figures = read(`${bound.folder}/memory.stat`);
      const groupBytes = groups.unreclaimable.reduce((sum, name) => sum + (figureIn(figures, name) ?? 0), 0);
      const swapBytes = freeSwap > 0 ? groups.swapLeft(bound, kibibytesIn(status, 'VmSwap') ?? 0) : 0;
      return bound.bytes - Math.max(groupBytes, ownBytes) + Math.max(0, Math.min(swapBytes, freeSwap));
    };
    return Math.min(...bounds.map(roomUnder)) - KERNEL_FACTOR * (kibibytesIn(status, 'VmPTE') ?? 0);
  };
  return { bytes: Math.min(...bounds.map(({ bytes }) => bytes)), roomBytes };
}

/** The address space that `ulimit -v` leaves; infinite without that limit. */
export function addressSpaceLeftIn(read: ReadText): number {
  return leftOf(read, 'Max address space', 'VmSize');
}

/** The writable memory that the process can still map, used or not, under `ulimit -v`, `ulimit -d` and strict overcommit. */
export function mappableBytesIn(read: ReadText): number {
  const ofProcess = Math.min(addressSpaceLeftIn(read), leftOf(read, 'Max data size', 'VmData'));
  if (numberIn(read('/proc/sys/vm/overcommit_memory')) !== 2) return ofProcess;
  const figures = read('/proc/meminfo');
  const left =
    (kibibytesIn(figures, 'CommitLimit') ?? Infinity) - (kibibytesIn(figures, 'Committed_AS') ?? 0);
  return Math.max(0, Math.min(ofProcess, left));
}

export function availableBytesIn(read: ReadText): number {
  return kibibytesIn(read('/proc/meminfo'), 'MemAvailable') ?? Infinity;
}

export function freeSwapIn(read: ReadText): number {
  return kibibytesIn(read('/proc/meminfo'), 'SwapFree') ?? 0;
}

/** A system with both versions has the memory controller in the first. */
function groupsOf(read: ReadText): Groups {
  const lines = read('/proc/self/cgroup');
  const first = /^\d+:(?:[^:]*,)?memory(?:,[^:]*)?:(.*)$/m.exec(lines)?.[1];
  if (first !== undefined)
    return groupsOfVersion1(read, foldersOf(read, '/sys/fs/cgroup/memory', first, 'memory.limit_in_bytes'));
  const second = /^0::(.*)$/m.exec(lines)?.[1];
  if (second === undefined) return NO_GROUPS;
  return groupsOfVersion2(read, foldersOf(read, '/sys/fs/cgroup', second, 'memory.max'));
}

/** The folders of the process's group and of its visible ancestors, upwards. Each group with the controller has the file `name`. */
function foldersOf(read: ReadText, root: string, path: string, name: string): string[] {
  const parts = path.split('/').filter((part) => part !== '');
  // The process has been moved out of its cgroup namespace.
  if (parts.includes('..')) return [];
  const folderOf = (from: number, to?: number): string => [root, ...parts.slice(from, to)].join('/');
  // Without a namespace, a container has its own group as the root, and sees the whole path.
  const found = parts.findIndex((_, from) => read(`${folderOf(from)}/${name}`) !== '');
  const hidden = Math.max(0, found);
  return Array.from({ length: parts.length - hidden + 1 }, (_, up) => folderOf(hidden, parts.length - up));
}

/** The soft limit is a reservation: above it, memory is only reclaimed first. */
function groupsOfVersion1(read: ReadText, all: readonly string[]): Groups {
  const visible = all
    .map((folder) => ({ folder, bytes: numberIn(read(`${folder}/memory.limit_in_bytes`)) }))
    .filter((group): group is { folder: string; bytes: number } => group.bytes !== undefined);
  const own = visible[0]?.folder;
  if (own === undefined) return NO_GROUPS;
  // It includes hidden ancestors, and omits those that do not bind their descendants.
  const lowest = figureIn(read(`${own}/memory.stat`), 'hierarchical_memory_limit');
  const bounds = visible.filter(({ bytes }) => bytes >= (lowest ?? 0));
  if (lowest !== undefined && bounds.every(({ bytes }) => bytes > lowest))
    bounds.push({ folder: visible.at(-1)!.folder, bytes: lowest });
  return {
    bounds,
    hints: visible.map(({ folder }) => limitIn(read, folder, 'memory.soft_limit_in_bytes')),
    unreclaimable: ['total_rss', 'total_shmem'],
    swapLeft: ({ bytes, folder }, ownBytes) => {
      if (numberIn(read(`${own}/memory.swappiness`)) === 0) return 0;
      const withMemory = Math.min(
        figureIn(read(`${own}/memory.stat`), 'hierarchical_memsw_limit') ?? Infinity,
        ...visible.map((group) => limitIn(read, group.folder, 'memory.memsw.limit_in_bytes')),
      );
      return (
        withMemory - bytes - Math.max(ownBytes, figureIn(read(`${folder}/memory.stat`), 'total_swap') ?? 0)
      );
    },
  };
}

/** Above `memory.high`, the kernel throttles the group until it has swapped enough, or for ever. */
function groupsOfVersion2(read: ReadText, folders: readonly string[]): Groups {
  const lowerOf = (folder: string, name: string): number =>
    Math.min(limitIn(read, folder, `${name}.max`), limitIn(read, folder, `${name}.high`));
  const swapLeftIn = (folder: string, ownBytes: number): number =>
    lowerOf(folder, 'memory.swap') - Math.max(ownBytes, numberIn(read(`${folder}/memory.swap.current`)) ?? 0);
  return {
    bounds: folders.map((folder) => ({ folder, bytes: lowerOf(folder, 'memory') })),
    // A runtime that ignores `memory.high` reports these.
    hints: folders.map((folder) => limitIn(read, folder, 'memory.max')),
    unreclaimable: ['anon', 'shmem'],
    swapLeft: (_, ownBytes) =>
      numberIn(read('/proc/sys/vm/swappiness')) === 0
        ? 0
        : Math.min(...folders.map((folder) => swapLeftIn(folder, ownBytes))),
  };
}

function leftOf(read: ReadText, limitName: string, usedName: string): number {
  const limit = figureIn(read('/proc/self/limits'), limitName);
  if (limit === undefined) return Infinity;
  return Math.max(0, limit - (kibibytesIn(read('/proc/self/status'), usedName) ?? 0));
}

/** Infinite for `max`, and without the file. */
function limitIn(read: ReadText, folder: string, name: string): number {
  return numberIn(read(`${folder}/${name}`)) ?? Infinity;
}

/** In bytes. */
function kibibytesIn(text: string, name: string): number | undefined {
  const count = figureIn(text, `${name}:`);
  return count === undefined ? undefined : count * 1024;
}

/** The number on the line that begins with `name`. */
function figureIn(text: string, name: string): number | undefined {
  return numberIn(new RegExp(String.raw`^${name}[ \t]+(.*)`, 'm').exec(text)?.[1] ?? '');
}

function numberIn(text: string): number | undefined {
  const digits = /^\d+/.exec(text);
  return digits === null ? undefined : Number(digits[0]);
}
