/**
 * Proves how an engine manages disk space: it keeps a reserve, gives it up for compaction and deletions when
 * the device is full, refuses everything else at once, and takes writes again by itself. The device is
 * simulated and holds so many bytes.
 */

import { resultOf, resultOfSync } from '@htkv/development/results';
import { beforeEach, describe, expect, test } from 'vitest';
import type { SingleNodeEngine, StoreConfig } from '@htkv/engine';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const SMALL: StoreConfig = { maxSegmentSize: 4096, memoryBudget: 2 ** 20, tombstoneGraceMs: 0 };
const BALLAST = `${DIRECTORY}/BALLAST`;
/** For segments of that size: one of them, a sixteenth more, and 64 KiB. */
const BALLAST_BYTES = 4096 + 256 + 65_536;

let machine: SimulatedMachine;

beforeEach(() => {
  machine = new SimulatedMachine({ isManual: true });
});

function put(engine: SingleNodeEngine, key: string, bytes = 900): string {
  return resultOfSync(() => engine.putSync(key, new Uint8Array(bytes), { durability: 'disk' }));
}

function remove(engine: SingleNodeEngine, key: string): string {
  return resultOfSync(() => engine.deleteSync(key, { durability: 'disk' }));
}

/** Lets other programs take all free space except `bytes`. */
function leave(bytes: number): void {
  machine.disk.capacity = machine.disk.usedBytes + bytes;
}

function names(): string[] {
  return machine.disk.list(DIRECTORY);
}

/** Lets time pass until writes are taken again, or a minute. */
async function wait(engine: SingleNodeEngine): Promise<void> {
  for (let seconds = 0; seconds < 60 && engine.stats().readOnlyReason !== undefined; seconds += 1) {
    machine.advance(1000);
    await machine.settle();
  }
}

describe('the ballast', () => {
  test('is made when the store is created, written and synced, and stays when it is closed', async () => {
    const engine = machine.open(SMALL);
    expect(machine.disk.bytesOf(BALLAST, 'durable')).toHaveLength(BALLAST_BYTES);
    expect(new Set(machine.disk.bytesOf(BALLAST)).size).toBe(256);
    expect(engine.stats().space).toEqual({
      noSpaceSince: undefined,
      timesFull: 0,
      ballastBytes: BALLAST_BYTES,
      ballastBytesWanted: BALLAST_BYTES,
      ballastFailure: undefined,
    });
    await engine.close();
    expect(machine.disk.bytesOf(BALLAST)).toHaveLength(BALLAST_BYTES);
    const before = machine.calls('write');
    await machine.open(SMALL).close();
    expect(machine.calls('write')).toBe(before);
  });

  test('grows with the log up to a segment, a slice at a time and beside everything else', async () => {
    const engine = machine.open({ maxSegmentSize: 2 ** 22, memoryBudget: 2 ** 22 });
    expect(engine.stats().space.ballastBytes).toBe(264 * 1024);
    for (let index = 0; index < 300; index += 1) put(engine, `key ${index}`, 20_000);
    const sizes = new Set<number>();
    for (let round = 0; round < 20; round += 1) {
      machine.advance(100);
      sizes.add(engine.stats().space.ballastBytes);
    }
    const { ballastBytes, ballastBytesWanted } = engine.stats().space;
    expect(ballastBytes).toBe(ballastBytesWanted);
    // What emptying a segment takes; and for deletions, their files and a 32nd of the log, up to a power of two.
    expect(ballastBytes).toBe(2 ** 22 + 2 ** 18 + 2 ** 16 + (2 ** 16 + 2 ** 18));
    expect(sizes.size).toBeGreaterThan(3);
    await engine.close();
  });

  test('is not synced again for each write', () => {
    const engine = machine.open({ maxSegmentSize: 2 ** 20 });
    const sizes = new Set<number>();
    for (let index = 0; index < 100; index += 1) {
      put(engine, `key ${index}`);
      machine.advance(100);
      sizes.add(engine.stats().space.ballastBytes);
    }
    expect(sizes.size).toBeLessThan(10);
  });

  test.for(['while the store is open', 'when it is closed'])(
    'gets shorter with the log, %s',
    async (when) => {
      const free = new SimulatedMachine();
      const engine = free.open({ maxSegmentSize: 2 ** 20, memoryBudget: 2 ** 22, tombstoneGraceMs: 0 });
      for (let index = 0; index < 300; index += 1) put(engine, `key ${index}`, 20_000);
      for (let round = 0; round < 20; round += 1) free.advance(100);
      const before = engine.stats().space.ballastBytes;
      engine.clearSync();
      await engine.runCompactionNow();
      if (when === 'when it is closed') await engine.close();
      else for (let round = 0; round < 20; round += 1) free.advance(1000);
      expect(free.disk.bytesOf(BALLAST).length).toBeLessThan(before / 2);
      await engine.close();
    },
  );

  test('that cannot be made is no reason to refuse the store; stats say why', () => {
    machine.disk.capacity = 5000;
    const engine = machine.open(SMALL);
    expect(engine.stats().space).toMatchObject({ ballastBytes: 0, ballastFailure: 'ENOSPC' });
    expect(engine.stats().readOnlyReason).toBeUndefined();
    expect(put(engine, 'a')).toBe('applied');
    machine.disk.capacity = Infinity;
    for (let round = 0; round < 3; round += 1) machine.advance(5000);
    const { ballastBytes, ballastBytesWanted, ballastFailure } = engine.stats().space;
    expect([ballastBytes, ballastFailure]).toEqual([ballastBytesWanted, undefined]);
  });

  test.for([
    ['too short', 1000],
    ['too long', 500_000],
  ] as const)('that is %s is brought to its length by the next opening', async ([, bytes]) => {
    await machine.open(SMALL).close();
    machine.disk.replaceDurable(BALLAST, new Uint8Array(bytes));
    const engine = machine.open(SMALL);
    expect(engine.stats().space.ballastBytes).toBe(BALLAST_BYTES);
    expect(machine.disk.bytesOf(BALLAST)).toHaveLength(BALLAST_BYTES);
  });

  test('is not made where none is wanted, removed where one is left, and writes probe for space themselves', async () => {
    await machine.open(SMALL).close();
    const engine = machine.open({ ...SMALL, ballastBytes: 0 });
    expect(names()).not.toContain('BALLAST');
    leave(500);
    expect(put(engine, 'a')).toBe('STORAGE_NO_SPACE');
    expect(engine.stats()).toMatchObject({ readOnlyReason: 'noSpace', space: { noSpaceSince: undefined } });
    machine.disk.capacity = Infinity;
    expect([put(engine, 'a'), engine.stats().readOnlyReason]).toEqual(['applied', undefined]);
  });

  test('is not touched by a read-only engine', async () => {
    const writer = machine.open(SMALL);
    put(writer, 'a');
    await writer.close();
    machine.disk.truncateDurable(BALLAST, 10);
    const reader = machine.open({ ...SMALL, readOnly: true });
    expect(reader.stats()).toMatchObject({ readOnlyReason: 'openedReadOnly', space: { ballastBytes: 0 } });
    await reader.close();
    expect(machine.disk.bytesOf(BALLAST)).toHaveLength(10);
  });

  test('of a limit of its own takes no more than that', () => {
    machine.open({ ...SMALL, ballastBytes: 10_000 });
    expect(machine.disk.bytesOf(BALLAST)).toHaveLength(10_000);
  });
});

test.for([
  { lostBy: 'the commit after the last copy', keys: 20 },
  { lostBy: 'a commit between two steps', keys: 700 },
])('without a ballast, a compaction ends whose copies are lost by $lostBy', async ({ keys }) => {
  for (const freeBytes of [0, 500, 8000]) {
    for (const hasOpenWrite of [false, true]) {
      let writesLeft = Infinity;
      // A pass that went on for ever gets space after a while, and so succeeds.
      const onCall = (kind: string): void =>
        void (kind === 'write' && (writesLeft -= 1) < 0 && leave(Infinity));
      machine = new SimulatedMachine({ isManual: true, hasLanded: () => true, onCall });
      await using engine = machine.open({ ballastBytes: 0 });
      for (let index = 0; index < 1.5 * keys; index += 1) put(engine, `key ${index % keys}`, 8000);
      while (machine.runner?.isUp !== true) await machine.runUntil(engine.put('key 0', new Uint8Array(8000)));
      leave(freeBytes);
      if (hasOpenWrite) engine.putSync('key 0', new Uint8Array(8000), { durability: 'memory' });
      writesLeft = 100;
      expect(await resultOf(machine.runUntil(engine.runCompactionNow()))).toBe('STORAGE_NO_SPACE');
      leave(Infinity);
      expect((await machine.runUntil(engine.runCompactionNow())).segmentsRemoved).toBeGreaterThan(0);
      expect([engine.size, engine.get('key 0')?.length]).toEqual([keys, 8000]);
      await resultOf(machine.runUntil(engine.flush()));
    }
  }
});

test('a full device is reported with its time, and writes are refused without being tried', () => {
  const engine = machine.open(SMALL);
  put(engine, 'a');
  leave(2000);
  expect([1, 2, 3].map((index) => put(engine, `key ${index}`))).toContain('STORAGE_NO_SPACE');
  const { readOnlyReason, space } = engine.stats();
  expect([readOnlyReason, space.noSpaceSince]).toEqual(['noSpace', machine.now]);
  const segments = names().filter((name) => name.startsWith('segment-'));
  for (let attempt = 0; attempt < 20; attempt += 1) {
    const before = machine.faults.calls;
    expect(put(engine, 'more')).toBe('STORAGE_NO_SPACE');
    // The engine only probes for space, past the end of the ballast.
    expect(machine.faults.calls - before).toBeLessThan(8);
    expect(machine.faults.log.slice(before).every(({ path }) => path === BALLAST)).toBe(true);
  }
  expect(names().filter((name) => name.startsWith('segment-'))).toEqual(segments);
  expect(engine.get('a')).toHaveLength(900);
});

test("compaction frees what it can with the ballast's space, and writes are taken again by themselves", async () => {
  const engine = machine.open({ ...SMALL, compactionIntervalMs: 0 });
  const keys = Array.from({ length: 60 }, (_, index) => `key ${index}`);
  for (const key of keys) expect(put(engine, key)).toBe('applied');
  // Everything once more, but that does not fit.
  leave(30_000);
  let refused = 0;
  let answered = 0;
  for (let round = 0; round < 10; round += 1) {
    for (const key of keys) {
      const answer = put(engine, key);
      answered += 1;
      if (answer === 'applied') continue;
      expect(answer).toBe('STORAGE_NO_SPACE');
      refused += 1;
      await machine.settle();
      expect(engine.stats().readOnlyReason).toBeUndefined();
    }
  }
  expect(refused).toBeGreaterThan(2);
  expect(refused).toBeLessThan(answered / 10);
  expect(engine.stats().space.ballastBytes).toBeGreaterThanOrEqual(BALLAST_BYTES);
  expect(engine.size).toBe(60);
  await engine.close();
  const verified = machine.open(SMALL).verify();
  await machine.settle();
  expect((await verified).findings).toEqual([]);
});

test('where everything is live, deletions are taken, and free space for the next writes', async () => {
  const engine = machine.open({ ...SMALL, compactionIntervalMs: 0 });
  for (let index = 0; index < 60; index += 1) put(engine, `key ${index}`);
  leave(0);
  expect(put(engine, 'new')).toBe('STORAGE_NO_SPACE');
  await machine.settle();
  machine.advance(1000);
  await machine.settle();
  expect(engine.stats().readOnlyReason).toBe('noSpace');
  // One group, as large as it may be.
  const deleted = Array.from(
    { length: 40 },
    (_, index) => ({ type: 'delete', key: `key ${index}` }) as const,
  );
  expect(resultOfSync(() => engine.submitBatchSync(deleted, { durability: 'disk' }))).toHaveLength(40);
  const more = Array.from({ length: 5 }, (_, index) => remove(engine, `key ${41 + index}`));
  expect(more).toEqual(Array(5).fill('removed'));
  await wait(engine);
  expect(engine.stats().readOnlyReason).toBeUndefined();
  expect(put(engine, 'new')).toBe('applied');
  expect(engine.size).toBe(16);
  await engine.close();
});

test('space that others free is noticed without a write', async () => {
  const engine = machine.open(SMALL);
  put(engine, 'a');
  leave(0);
  expect(put(engine, 'b')).toBe('STORAGE_NO_SPACE');
  await machine.settle();
  machine.advance(3000);
  await machine.settle();
  expect(engine.stats().readOnlyReason).toBe('noSpace');
  machine.disk.capacity = Infinity;
  machine.advance(1000);
  await machine.settle();
  expect(engine.stats().readOnlyReason).toBeUndefined();
});

test('space for the ballast alone is not enough to take writes again', async () => {
  const engine = machine.open(SMALL);
  put(engine, 'a');
  leave(0);
  expect(put(engine, 'b')).toBe('STORAGE_NO_SPACE');
  machine.disk.capacity += 10_000;
  expect(put(engine, 'b')).toBe('STORAGE_NO_SPACE');
  machine.disk.capacity += 20_000;
  expect(put(engine, 'b')).toBe('applied');
});

test.for([200_000, 240_000, 280_000, 1_000_000])(
  'writes that are taken again stay so while compaction continues, with %i bytes free',
  async (freeBytes) => {
    const engine = machine.open({ maxSegmentSize: 2 ** 18, memoryBudget: 2 ** 20, compactionIntervalMs: 0 });
    for (let index = 0; index < 600; index += 1) engine.putSync(`key ${index}`, new Uint8Array(900));
    for (let index = 0; index < 600; index += 8) engine.deleteSync(`key ${index}`);
    await machine.settle();
    machine.advance(5000);
    await machine.settle();
    leave(0);
    expect(put(engine, 'new')).toBe('STORAGE_NO_SPACE');
    await machine.turn();
    leave(freeBytes);
    const answers: string[] = [];
    for (let turn = 0; turn < 200; turn += 1) {
      answers.push(put(engine, 'new', 10));
      await machine.turn();
    }
    expect(new Set(answers.slice(answers.indexOf('applied')))).toEqual(new Set(['applied']));
    expect(answers[0] === 'applied').toBe(freeBytes === 1_000_000);
    await engine.close();
  },
);

test('a full device prevents neither closing nor, after a crash, opening', async () => {
  const engine = machine.open(SMALL);
  put(engine, 'a');
  put(engine, 'b');
  leave(0);
  const dead = machine.afterPowerLoss();
  dead.disk.capacity = dead.disk.usedBytes;
  const reopened = dead.open(SMALL);
  expect([reopened.has('a'), reopened.has('b')]).toEqual([true, true]);
  expect(reopened.stats().space.ballastBytes).toBeLessThan(BALLAST_BYTES);

  expect(await resultOf(engine.close())).toBeUndefined();
  const clean = machine.open(SMALL).stats();
  expect(clean.recovery.clean).toBe(true);
});

test('a checkpoint that finds no space is refused, and writes continue', async () => {
  const engine = machine.open(SMALL);
  put(engine, 'a');
  machine.faults.plan({
    at: 1,
    kinds: ['write'],
    path: (path) => path.includes('checkpoint'),
    code: 'ENOSPC',
  });
  const checkpoint = resultOf(engine.checkpoint());
  await machine.settle();
  expect(await checkpoint).toBe('STORAGE_NO_SPACE');
  expect(engine.stats().readOnlyReason).toBeUndefined();
  expect(put(engine, 'b', 10)).toBe('applied');
});

describe('where others fill the device', () => {
  test.for([
    ['the thread of the caller', undefined],
    ['a commit thread', (): boolean => true],
  ] as const)('the first deletion is taken, written by %s', async ([, hasLanded]) => {
    machine = new SimulatedMachine({ isManual: true, ...(hasLanded === undefined ? {} : { hasLanded }) });
    const engine = machine.open({ memoryBudget: 2 ** 20 });
    for (let index = 0; index < 200; index += 1) {
      const written = engine.put(`key ${index}`, new Uint8Array(900));
      await machine.settle();
      await written;
    }
    expect(machine.runner?.isUp).toBe(hasLanded === undefined ? undefined : true);
    machine.advance(1000);
    await machine.settle();
    leave(0);
    for (let index = 0; index < 100; index += 1) {
      const removed = resultOf(engine.delete(`key ${index}`));
      await machine.settle();
      expect(await removed, `deletion ${index}`).toBe('removed');
    }
    expect(put(engine, 'more')).toBe('STORAGE_NO_SPACE');
    const survivor = machine.afterPowerLoss({ keep: 'none' }).open();
    expect(survivor.size).toBe(100);
    await survivor.close();
    await engine.close();
  });

  test('wherever the log ends, so also where the deletion begins a segment', async () => {
    for (let count = 20; count < 60; count += 1) {
      machine = new SimulatedMachine({ isManual: true });
      const engine = machine.open(SMALL);
      for (let index = 0; index < count; index += 1) put(engine, `key ${index}`, 100);
      leave(0);
      expect(remove(engine, 'key 1'), `after ${count} records`).toBe('removed');
      await engine.close();
    }
  });

  test.for([2 ** 16, 2 ** 18, undefined])(
    'also from a short log whose live data takes all the space to empty a segment, with segments of %s bytes',
    async (maxSegmentSize) => {
      for (let count = 12; count < 28; count += 1) {
        machine = new SimulatedMachine({ isManual: true });
        const engine = machine.open({ maxSegmentSize, memoryBudget: 2 ** 20 });
        for (let index = 0; index < count; index += 1) put(engine, `key ${index}`, 10_000);
        await machine.runFor(2000);
        leave(0);
        expect(put(engine, 'more')).toBe('STORAGE_NO_SPACE');
        for (let index = 0; index < count; index += 1)
          expect(remove(engine, `key ${index}`), `deletion ${index} of ${count}`).toBe('removed');
        await machine.runUntil(engine.close());
      }
    },
  );
});
