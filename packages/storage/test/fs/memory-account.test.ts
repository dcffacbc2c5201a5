/** Proves that the account finds the limit at which the process is killed, and gives way in the documented order. */
import { totalmem } from 'node:os';

import { expect, test } from 'vitest';

import { MemoryAccount, type MemoryPurpose } from '../../src/fs/memory/memory-account.ts';
import { fatalLimit } from '../../src/fs/memory/node-memory-limits.ts';

const MEBIBYTE = 2 ** 20;
const LIMIT = 256 * MEBIBYTE;
const OWN = { '/proc/self/status': 'VmRSS:\t 153600 kB\nRssAnon:\t 102400 kB\nVmSwap:\t 10240 kB\n' };
const V2 = { '/proc/self/cgroup': '0::/pod/one\n', '/sys/fs/cgroup/pod/one/memory.max': `${LIMIT}\n` };
const V1 = {
  '/proc/self/cgroup': '5:cpu:/\n4:memory:/docker/one\n0::/\n',
  '/sys/fs/cgroup/memory/memory.limit_in_bytes': `${LIMIT}\n`,
};
const SWAP = { '/proc/meminfo': 'SwapTotal:\t 1048576 kB\n' };

test.for<[string, Record<string, string>, number, [limit: number, room: number] | undefined]>([
  ['no container', {}, totalmem(), undefined],
  ['a limit without a visible group', {}, LIMIT, [256, 156]],
  ['figures that lag', { ...V2, '/sys/fs/cgroup/pod/one/memory.stat': 'anon 0\n' }, LIMIT, [256, 156]],
  [
    'page tables',
    { ...V2, '/proc/self/status': 'RssAnon:\t 102400 kB\nVmPTE:\t 5120 kB\n' },
    LIMIT,
    [256, 146],
  ],
  [
    'other processes and files in memory, but not cached files',
    { ...V2, '/sys/fs/cgroup/pod/one/memory.stat': `anon ${LIMIT / 2}\nfile ${LIMIT}\nshmem ${LIMIT / 4}\n` },
    LIMIT,
    [256, 64],
  ],
  [
    'version 1, with the own group as the root',
    { ...V1, '/sys/fs/cgroup/memory/memory.stat': `rss 1\ntotal_rss ${LIMIT / 2}\n` },
    LIMIT,
    [256, 128],
  ],
  [
    'a lower soft limit',
    { ...V2, '/sys/fs/cgroup/pod/one/memory.high': `${LIMIT / 2}\n` },
    LIMIT / 2,
    [256, 156],
  ],
  [
    'only a soft limit',
    {
      ...V2,
      '/sys/fs/cgroup/pod/one/memory.max': 'max\n',
      '/sys/fs/cgroup/pod/one/memory.high': `${LIMIT}\n`,
    },
    LIMIT,
    undefined,
  ],
  [
    'swap space',
    { ...V2, ...SWAP, '/sys/fs/cgroup/pod/one/memory.swap.max': `${LIMIT}\n` },
    LIMIT,
    [256, 402],
  ],
  [
    'swap space that the group may not use',
    { ...V1, ...SWAP, '/sys/fs/cgroup/memory/memory.memsw.limit_in_bytes': `${LIMIT}\n` },
    LIMIT,
    [256, 156],
  ],
])('the limit and the room with %s', ([, files, reported, expected]) => {
  const all: Record<string, string> = { ...OWN, ...files };
  const limit = fatalLimit(reported, (path) => all[path] ?? '');
  expect(limit && [limit.bytes / MEBIBYTE, limit.roomBytes() / MEBIBYTE]).toEqual(expected);
});

/** A process with `state.room` mebibytes left of 256, and `state.garbage` more after a collection, which takes 10 ms. */
function limited(): {
  account: MemoryAccount;
  state: Record<'room' | 'garbage' | 'collections' | 'now', number>;
} {
  const state = { room: 0, garbage: 0, collections: 0, now: 0 };
  const account = new MemoryAccount({
    memoryLimit: () => LIMIT,
    fatalLimit: () => ({ bytes: LIMIT, roomBytes: () => state.room * MEBIBYTE }),
    addressSpaceLeft: () => Infinity,
    hasMachineRoom: () => true,
    collectGarbage: () => {
      state.room += state.garbage;
      Object.assign(state, { garbage: 0, collections: state.collections + 1, now: state.now + 10 });
    },
    now: () => state.now,
  });
  return { account, state };
}

test('caches stop first, then work that can wait, then keys, and opening last', () => {
  const { account, state } = limited();
  account.join(state).indexBytes = 8 * MEBIBYTE;
  const roomNeeded = (purpose: MemoryPurpose): number => {
    for (state.room = 0; !account.hasRoomFor(purpose, MEBIBYTE); state.room += 1) state.now += 1000;
    return state.room;
  };
  expect((['cache', 'budget', 'deferrable', 'keys', 'writes', 'opening'] as const).map(roomNeeded)).toEqual([
    65, 33, 25, 17, 9, 9,
  ]);
});

test('caches leave room for the next table of an index, unless there is none for it anyway', () => {
  const { account, state } = limited();
  const use = account.join(state);
  state.room = 100;
  const granted = [32, 64, 128].map((mebibytes) => {
    use.nextTableBytes = mebibytes * MEBIBYTE;
    return account.hasRoomFor('cache', MEBIBYTE);
  });
  expect(granted).toEqual([true, false, true]);
});

test('threads that start together are not each granted the same room', () => {
  const { account, state } = limited();
  state.room = 50;
  const start = (): boolean => {
    const isGranted = account.hasRoomFor('thread', 15 * MEBIBYTE);
    if (isGranted) account.take(15 * MEBIBYTE);
    return isGranted;
  };
  expect([start(), start(), start()]).toEqual([true, true, false]);
  state.now += 2000;
  expect(start()).toBe(true);
});

test('opening leaves 8 MiB free, also that of a small store', () => {
  const { account, state } = limited();
  state.room = 13;
  account.requireForOpening('store', 5 * MEBIBYTE);
  expect(() => account.requireForOpening('store', 6 * MEBIBYTE)).toThrow('too large for');
});

test('a store opens as soon as the limit is lifted', () => {
  const { account } = limited();
  expect(() => account.requireStore('store')).toThrow('so near');
  Object.assign(account.meter, { fatalLimit: () => undefined });
  expect(() => account.requireStore('store')).not.toThrow();
});

test('keys are not refused for small indexes or for garbage, and refusals do not each collect it', () => {
  const { account, state } = limited();
  const use = account.join(state);
  state.room = 10;
  expect([account.hasRoomFor('keys', MEBIBYTE), state.collections]).toEqual([true, 0]);
  use.indexBytes = 8 * MEBIBYTE;
  const refusals = Array.from({ length: 5 }, () => account.hasRoomFor('keys', MEBIBYTE));
  expect([refusals.includes(true), state.collections]).toEqual([false, 1]);
  Object.assign(state, { garbage: 50, now: 1000 });
  expect([account.hasRoomFor('keys', MEBIBYTE), state.collections]).toEqual([true, 2]);
});

test('a shortage gives one warning, and the next shortage another', () => {
  const { account, state } = limited();
  const warnings: string[] = [];
  const counts = [100, 60, 20, 70, 60, 200, 60].map((room) => {
    Object.assign(state, { room, now: state.now + 1000 });
    account.warnIfShort((message) => void warnings.push(message), 0);
    return warnings.length;
  });
  expect(counts).toEqual([0, 1, 1, 1, 1, 1, 2]);
  expect(warnings[0]).toContain('uses 196 MiB of its memory limit of 256 MiB');
});
