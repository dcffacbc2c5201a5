/**
 * Proves when a lone awaited write is synced on the calling thread, and that the filler that small groups keep ahead of the log
 * is never taken for data or damage: after a crash, at the end of a segment, and by a reader that races with the writer.
 */
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { endInlineSyncs } from '@htkv/engine/internal';
import { checkStore, LogSalvage, readSegment } from '@htkv/storage/internal';
import type { FileSystem } from '@htkv/storage';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const VALUE = 'v'.repeat(200);

function isCalledBy(name: string): boolean {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Infinity;
  const { stack } = new Error('trace');
  Error.stackTraceLimit = stackTraceLimit;
  return stack!.includes(name);
}

/** An engine on a disk whose syncs take `syncMs`, which counts those that the event loop has waited for. */
class TimedStore {
  syncMs = 0.1;
  blockingSyncs = 0;
  readonly machine: SimulatedMachine;
  readonly engine: SingleNodeEngine;
  #keys = 0;

  constructor(config: StoreConfig = {}) {
    const onCall = (kind: string): void => {
      if (kind !== 'sync') return;
      if (isCalledBy('commitSmall')) this.blockingSyncs += 1;
      this.clockMs += this.syncMs;
    };
    this.machine = new SimulatedMachine({ isManual: true, concurrency: new SeededRandom('lone'), onCall });
    const environment = { ...this.machine.environment, monotonicTime: () => this.clockMs };
    this.engine = SingleNodeEngine.openSync(
      { dataDir: DIRECTORY, memoryBudget: 2 ** 24, ...config },
      environment,
    );
  }

  clockMs = 0;

  put(): Promise<unknown> {
    this.#keys += 1;
    return this.engine.put(`k${this.#keys}`, VALUE);
  }

  /** How many of so many rounds of `together` puts were synced inline. */
  async inlineOf(rounds: number, together = 1): Promise<number> {
    const before = this.blockingSyncs;
    for (let round = 0; round < rounds; round += 1)
      await this.machine.runUntil(Promise.all(Array.from({ length: together }, () => this.put())));
    return this.blockingSyncs - before;
  }

  /** The bytes of each segment's file after its groups. */
  get surplus(): number[] {
    const { segments } = this.engine.stats();
    return segments.map(({ path, bytes }) => this.machine.disk.bytesOf(path).length - bytes);
  }
}

describe('a lone awaited write', () => {
  test('is synced inline once syncs have been quick, is durable, and starts the commit thread', async () => {
    const store = new TimedStore();
    expect(await store.inlineOf(3)).toBe(0);
    await store.inlineOf(17);
    expect(await store.inlineOf(20)).toBe(20);
    expect(store.machine.afterPowerLoss().open().size).toBe(40);
    expect(store.engine.stats().commitThread.state).toBe('running');
  });

  test('is never on a disk whose syncs take a millisecond', async () => {
    const store = new TimedStore();
    store.syncMs = 1;
    expect(await store.inlineOf(50)).toBe(0);
  });

  test('is not as the first of a segment, which takes several syncs', async () => {
    const store = new TimedStore({ maxSegmentSize: 24 * 1024 });
    await store.inlineOf(20);
    while (store.engine.stats().segments.length < 3) expect(await store.inlineOf(1)).toBeLessThanOrEqual(1);
    expect(await store.inlineOf(10)).toBe(10);
  });

  test('is not for a pause after a slow sync, which doubles until the disk has not stalled for a minute', async () => {
    const store = new TimedStore();
    await store.inlineOf(20);
    const stall = async (pauseMs: number): Promise<void> => {
      store.syncMs = 20;
      expect(await store.inlineOf(2)).toBe(1);
      store.syncMs = 0.1;
      store.clockMs += pauseMs - 50;
      expect(await store.inlineOf(30)).toBe(0);
      store.clockMs += 50;
      expect(await store.inlineOf(3)).toBe(3);
    };
    for (let stalls = 0; stalls < 10; stalls += 1) await stall(Math.min(60_000, 400 * 2 ** stalls));
    store.clockMs += 60_000;
    await stall(400);
  });

  test('is not beside another write, with the option off, or below a server', async () => {
    const [store, without] = [new TimedStore(), new TimedStore({ inlineSync: false })];
    await store.inlineOf(20);
    const { commits } = store.engine.stats();
    expect([await store.inlineOf(10, 2), store.engine.stats().commits - commits]).toEqual([0, 10]);
    endInlineSyncs(store.engine);
    expect([await store.inlineOf(20), await without.inlineOf(40)]).toEqual([0, 0]);
  });
});

describe('filler ahead of the log', () => {
  test.for(['nothing', 'the last commit', 'the last commit and the filler'])(
    'opening, check and salvage agree when %s reads as zeros',
    async (zeroed) => {
      const store = new TimedStore();
      await store.inlineOf(80);
      const { path, bytes: from } = store.engine.stats().segments[0]!;
      await store.inlineOf(1);
      expect(store.surplus[0]).toBeGreaterThan(1_000);
      const commitBytes = store.engine.stats().segments[0]!.bytes - from;
      const lost =
        (zeroed.includes('commit') ? commitBytes : 0) + (zeroed.includes('filler') ? store.surplus[0]! : 0);
      const machine = store.machine.afterKill();
      machine.disk.open(path, 'write').write(new Uint8Array(lost), from);
      const salvage = new LogSalvage({ fileSystem: machine.disk, directory: DIRECTORY });
      for (const { writes } of salvage.steps()) expect([...writes]).toHaveLength(lost === 0 ? 81 : 80);
      const findings = [...checkStore(machine.disk, DIRECTORY)].flatMap((step) => step.findings);
      expect(findings.map(({ severity }) => severity)).toEqual(lost === 0 ? [] : ['note']);
      expect(readSegment(machine.disk, DIRECTORY, 1).walk.end.kind).toBe(lost === 0 ? 'complete' : 'bad');
      expect([salvage.tornBytes, machine.open().stats().recovery.tornBytes]).toEqual([lost, lost]);
    },
  );

  test.for([1, 4, 20])(
    'of groups of %i is not a torn write after a crash, and is gone after a close',
    async (together) => {
      const store = new TimedStore();
      await store.inlineOf(80 / together, together);
      expect(store.surplus[0]).toBeGreaterThan(1_000);
      for (const machine of [store.machine.afterKill(), store.machine.afterPowerLoss()]) {
        const engine = machine.open();
        expect([engine.size, engine.stats().recovery.tornBytes]).toEqual([80, 0]);
        expect((await machine.runUntil(engine.verify())).findings).toEqual([]);
      }
      const { path, bytes } = store.engine.stats().segments[0]!;
      store.engine.closeSync();
      const after = store.machine.afterPowerLoss();
      expect([after.disk.bytesOf(path).length, after.open().stats().recovery.clean]).toEqual([bytes, true]);
    },
  );

  test('is not written for large groups, nor for syncs that no caller awaits', async () => {
    const [large, unawaited] = [
      new TimedStore(),
      new TimedStore({ durability: 'memory', fsyncIntervalMs: 5 }),
    ];
    await large.inlineOf(10, 250);
    for (let round = 0; round < 10; round += 1) {
      await unawaited.inlineOf(1, 20);
      await unawaited.machine.runFor(100);
    }
    expect([large.surplus, unawaited.surplus]).toEqual([[0], [0]]);
  });

  test('stays within maxSegmentSize, and leaves the footer at the end of its file', async () => {
    const store = new TimedStore({ maxSegmentSize: 24 * 1024, indexMemoryBudget: 2 ** 20 });
    await store.inlineOf(55);
    expect(store.engine.stats().segments[0]!.bytes + store.surplus[0]!).toBe(24 * 1024);
    await store.machine.runUntil(store.engine.put('ends the segment early', new Uint8Array(10_000)));
    expect(store.engine.stats().segments[0]!.state).toBe('sealed');
    expect((await store.machine.runUntil(store.engine.verify())).findings).toEqual([]);
  });

  test('is not damage to a reader whose read the writer overtakes', async () => {
    const store = new TimedStore();
    await store.inlineOf(80);
    const { machine, engine } = store;
    const { path, bytes } = engine.stats().segments[0]!;
    const split = bytes + 64;
    let hasRaced = false;
    const fileSystem = Object.create(machine.faults) as FileSystem;
    for (const name of ['list', 'join', 'room'] as const)
      Object.assign(fileSystem, { [name]: machine.faults[name]?.bind(machine.faults) });
    fileSystem.open = (opened, access) => {
      const file = machine.faults.open(opened, access);
      const read = file.read.bind(file);
      file.read = (target, offset) => {
        if (hasRaced || opened !== path || offset >= split || offset + target.length <= split)
          return read(target, offset);
        hasRaced = true;
        const first = read(target.subarray(0, split - offset), offset);
        for (const key of ['x', 'y', 'z']) engine.putSync(key, VALUE, { durability: 'disk' });
        return first + read(target.subarray(first), split);
      };
      return file;
    };
    const config = { dataDir: DIRECTORY, readOnly: true };
    const reader = SingleNodeEngine.openSync(config, { ...machine.environment, fileSystem });
    expect([hasRaced, reader.size]).toEqual([true, 83]);
  });
});
