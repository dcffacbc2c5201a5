/** Proves that the lowest limit that binds a process is found in the layouts of control groups that systems have. */
import { expect, test } from 'vitest';

import { fatalLimitIn, mappableBytesIn } from '../../src/fs/memory/kernel-limits.ts';

type Files = Record<string, string>;
/** Mebibytes, as are all figures of the tables. */
type Figures = Record<string, number>;

const MEBIBYTE = 2 ** 20;
const UNLIMITED = '9223372036854771712';
const OWN = { '/proc/self/status': 'VmRSS:\t  153600 kB\nRssAnon:\t  102400 kB\nVmSwap:\t   10240 kB\n' };
const SWAP = swapOf(1024);
const SERVICE = { '/proc/self/cgroup': '0::/app.slice/web.service\n' };
const ROOT = { '/proc/self/cgroup': '0::/\n' };
const DOCKER = inVersion1('/docker/one');

function inVersion1(path: string): Files {
  return { '/proc/self/cgroup': `5:cpu,cpuacct:/\n4:memory:${path}\n1:name=systemd:${path}\n0::/\n` };
}

function swapOf(free: number): Files {
  return { '/proc/meminfo': `SwapCached: 0 kB\nSwapTotal:  1048576 kB\nSwapFree:   ${free * 1024} kB\n` };
}

function filesOf(folder: string, defaults: Files, limits: Figures, figures: Figures): Files {
  const given = Object.entries(limits).map(([name, value]) => [name, `${value * MEBIBYTE}`]);
  const stat = Object.entries(figures).map(([name, value]) => `${name} ${value * MEBIBYTE}`);
  const all = [...Object.entries(defaults), ...given, ['stat', stat.join('\n')]];
  return Object.fromEntries(all.map(([name, text]) => [`${folder}/memory.${name}`, `${text}\n`]));
}

function v2(path: string, limits: Figures = {}, figures: Figures = {}): Files {
  const defaults = { max: 'max', high: 'max', low: '0', 'swap.max': 'max', 'swap.current': '0' };
  return filesOf(`/sys/fs/cgroup${path}`, defaults, limits, { anon_thp: 7, anon: 0, file: 999, ...figures });
}

function v1(path: string, limits: Figures = {}, figures: Figures = {}): Files {
  const defaults = { limit_in_bytes: UNLIMITED, soft_limit_in_bytes: UNLIMITED, swappiness: '60' };
  return filesOf(`/sys/fs/cgroup/memory${path}`, defaults, limits, { rss: 1, total_cache: 999, ...figures });
}

/** A service below a slice. */
function service(own: Figures, ofSlice: Figures = {}): Files {
  return { ...SERVICE, ...v2('/app.slice', ofSlice), ...v2('/app.slice/web.service', own) };
}

interface Layout {
  readonly files: Files;
  readonly reported?: number;
  readonly machine?: number;
  /** The process itself uses 100. */
  readonly found?: readonly [limit: number, room: number];
}

const LAYOUTS: Readonly<Record<string, Layout>> = {
  'no control groups': { files: {} },
  'a limit that only the runtime sees': { files: {}, reported: 256, found: [256, 156] },
  'a lower ulimit': { files: service({ max: 256 }), reported: 200, found: [200, 100] },
  'v2, no limit': { files: service({}) },
  'v2, a reservation': { files: service({ low: 64, min: 64 }) },
  'v2, a limit above the machine': { files: service({ max: 32_768 }) },
  'v2, the own group': { files: service({ max: 256 }), reported: 256, found: [256, 156] },
  'v2, a cgroup namespace': { files: { ...ROOT, ...v2('', { max: 256 }) }, reported: 256, found: [256, 156] },
  'v2, lxcfs': { files: { ...ROOT, ...v2('', { max: 256 }) }, machine: 256, found: [256, 156] },
  'v2, a slice': { files: service({}, { max: 256 }), found: [256, 156] },
  'v2, a slice below the own limit': {
    files: service({ max: 512 }, { max: 256 }),
    reported: 512,
    found: [256, 156],
  },
  'v2, a slice whose other services use it up': {
    files: { ...service({ max: 256 }), ...v2('/app.slice', { max: 1024 }, { anon: 1000 }) },
    reported: 256,
    found: [256, 24],
  },
  'v2, an own group without the controller': {
    files: { ...SERVICE, ...v2('/app.slice', { max: 256 }) },
    found: [256, 156],
  },
  'v2, an init system in a container': {
    files: { ...service({}), ...v2('', { max: 256 }) },
    found: [256, 156],
  },
  'v2, a process outside its namespace': {
    files: { '/proc/self/cgroup': '0::/../other\n', ...v2('', { max: 256 }) },
  },
  'v2, other processes and files in memory': {
    files: { ...ROOT, ...v2('', { max: 256 }, { anon: 128, shmem: 64 }) },
    found: [256, 64],
  },
  'v2, page tables': {
    files: { ...service({ max: 256 }), '/proc/self/status': 'RssAnon:\t 102400 kB\nVmPTE:\t 5120 kB\n' },
    found: [256, 146],
  },
  'v2, memory.high alone': { files: service({ high: 256 }), reported: 256, found: [256, 156] },
  'v2, memory.high below memory.max': {
    files: service({ high: 128, max: 256 }),
    reported: 128,
    found: [128, 28],
  },
  'v2, memory.high of a slice': {
    files: service({ max: 256 }, { high: 128 }),
    reported: 256,
    found: [128, 28],
  },
  'v2, memory.high with swap': {
    files: { ...service({ high: 128, max: 256 }), ...SWAP },
    reported: 256,
    found: [128, 1052],
  },
  'v2, limited swap': {
    files: { ...service({ max: 256, 'swap.max': 256 }), ...SWAP },
    reported: 256,
    found: [256, 402],
  },
  'v2, swap that a slice forbids': {
    files: { ...service({ max: 256 }, { 'swap.max': 0 }), ...SWAP },
    found: [256, 156],
  },
  'v2, swap that other services of the slice use': {
    files: { ...service({ max: 256 }, { 'swap.max': 512, 'swap.current': 500 }), ...SWAP },
    found: [256, 168],
  },
  'v2, swap that the machine has used up': {
    files: { ...service({ max: 256 }), ...swapOf(4) },
    found: [256, 160],
  },
  'v2, no swappiness': {
    files: { ...service({ max: 256 }), ...SWAP, '/proc/sys/vm/swappiness': '0\n' },
    found: [256, 156],
  },
  'v1, no limit': { files: { ...DOCKER, ...v1(''), ...v1('/docker'), ...v1('/docker/one') } },
  'v1, a reservation': { files: { ...DOCKER, ...v1('', { soft_limit_in_bytes: 64 }) }, reported: 64 },
  'v1, a reservation below a limit': {
    files: { ...DOCKER, ...v1('', { soft_limit_in_bytes: 64, limit_in_bytes: 256 }) },
    reported: 64,
    found: [256, 156],
  },
  'v1, the own group as the root': {
    files: { ...DOCKER, ...v1('', { limit_in_bytes: 256 }, { total_rss: 128 }) },
    reported: 256,
    found: [256, 128],
  },
  'v1, a visible pod': {
    files: {
      ...DOCKER,
      ...v1('/docker', { limit_in_bytes: 256 }, { total_rss: 200 }),
      ...v1('/docker/one', {}, { hierarchical_memory_limit: 256 }),
    },
    found: [256, 56],
  },
  'v1, a hidden task': {
    files: {
      ...inVersion1('/ecs/task/one'),
      ...v1('', {}, { hierarchical_memory_limit: 256, total_rss: 128 }),
    },
    found: [256, 128],
  },
  'v1, a parent without use_hierarchy': {
    files: {
      ...DOCKER,
      ...v1('/docker', { limit_in_bytes: 256 }),
      ...v1('/docker/one', {}, { hierarchical_memory_limit: 2 ** 40 }),
    },
  },
  'v1, an init system in a container': {
    files: {
      ...inVersion1('/system.slice/one.scope/system.slice/web.service'),
      ...v1('', { limit_in_bytes: 512 }),
      ...v1('/system.slice'),
      ...v1('/system.slice/web.service', { limit_in_bytes: 256 }),
    },
    found: [256, 156],
  },
  'v1, gVisor': {
    files: { ...inVersion1('/'), '/sys/fs/cgroup/memory/memory.limit_in_bytes': `${256 * MEBIBYTE}\n` },
    machine: 256,
    found: [256, 156],
  },
  'v1, as much swap as memory': {
    files: { ...DOCKER, ...v1('', { limit_in_bytes: 256, 'memsw.limit_in_bytes': 512 }), ...SWAP },
    reported: 256,
    found: [256, 402],
  },
  'v1, swap that the group may not use': {
    files: { ...DOCKER, ...v1('', { limit_in_bytes: 256, 'memsw.limit_in_bytes': 256 }), ...SWAP },
    found: [256, 156],
  },
  'v1, swap that a hidden parent forbids': {
    files: { ...DOCKER, ...v1('', { limit_in_bytes: 256 }, { hierarchical_memsw_limit: 256 }), ...SWAP },
    found: [256, 156],
  },
  'v1, no swappiness': {
    files: { ...DOCKER, ...v1('', { limit_in_bytes: 256, swappiness: 0 }), ...SWAP },
    found: [256, 156],
  },
};

test.for(Object.entries(LAYOUTS))('%s', ([, { files, reported = Infinity, machine = 16_384, found }]) => {
  const all: Files = { ...OWN, ...files };
  const limit = fatalLimitIn((path) => all[path] ?? '', {
    machineBytes: machine * MEBIBYTE,
    reportedBytes: reported * MEBIBYTE,
    residentBytes: () => expect.unreachable('the status has it'),
  });
  expect(limit && [limit.bytes / MEBIBYTE, limit.roomBytes() / MEBIBYTE]).toEqual(found);
});

test.for<[string, Files, number]>([
  ['no limit', {}, Infinity],
  ['ulimit -v', { '/proc/self/limits': 'Max address space         2147483648   unlimited   bytes\n' }, 1024],
  ['ulimit -d', { '/proc/self/limits': 'Max data size             1073741824   unlimited   bytes\n' }, 768],
  ['strict overcommit', { '/proc/sys/vm/overcommit_memory': '2\n' }, 512],
])('the memory that can be mapped with %s', ([, files, expected]) => {
  const all: Files = {
    '/proc/self/limits':
      'Max data size   unlimited   unlimited   bytes\nMax stack size   8388608   unlimited\n',
    '/proc/self/status': 'VmSize:\t 1048576 kB\nVmData:\t  262144 kB\n',
    '/proc/meminfo': 'CommitLimit:     1048576 kB\nCommitted_AS:     524288 kB\n',
    '/proc/sys/vm/overcommit_memory': '0\n',
    ...files,
  };
  expect(mappableBytesIn((path) => all[path] ?? '') / MEBIBYTE).toBe(expected);
});
