/** Proves that no write is acknowledged without a sync or a commit thread, and that a store starts its thread only if it must, or if it pays. */
import { SingleNodeEngine, type StoreConfig } from '@htkv/engine';
import { endInlineSyncs, limitInlineSyncs, startThreadOnDemand } from '@htkv/engine/internal';
import { processMemory } from '@htkv/storage/internal';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, onTestFinished, test, vi } from 'vitest';

import { continuations, DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { memoryBudget: 2 ** 21, maxSegmentSize: 2 ** 20, ballastBytes: 0, durability: 'os' } as const;

interface Setting {
  readonly isOnDemand?: boolean;
  readonly hasManyThreads?: boolean;
  readonly hasThreadBacklog?: boolean;
  readonly config?: StoreConfig;
}

function newMachine(syncMs = 2): SimulatedMachine {
  const machine = new SimulatedMachine({ isManual: true, concurrency: new SeededRandom('thread start') });
  machine.syncMs = syncMs;
  return machine;
}

function open(machine: SimulatedMachine, setting: Setting = {}): SingleNodeEngine {
  const { isOnDemand = true, hasManyThreads = false, hasThreadBacklog = false, config } = setting;
  const engine = SingleNodeEngine.openSync(
    { dataDir: DIRECTORY, ...CONFIG, ...config },
    {
      ...machine.environment,
      hasManyThreads: () => hasManyThreads,
      hasThreadBacklog: () => hasThreadBacklog,
    },
  );
  if (isOnDemand) startThreadOnDemand(engine);
  return engine;
}

function hasThread(engine: SingleNodeEngine): boolean {
  return engine.stats().commitThread.state !== 'idle';
}

/** Awaits rounds of `together` writes, with `pauseMs` after each. Returns the number after which the store has a thread. */
async function roundsToThread(
  machine: SimulatedMachine,
  engine: SingleNodeEngine,
  { rounds = 100, together = 1, pauseMs = 0 } = {},
): Promise<number | undefined> {
  for (let round = 1; round <= rounds; round += 1) {
    await machine.runUntil(
      Promise.all(Array.from({ length: together }, (_, key) => engine.put(`${key}`, ''))),
    );
    await machine.runFor(pauseMs);
    if (hasThread(engine)) return round;
  }
  return undefined;
}

const WRITES: Record<string, (engine: SingleNodeEngine, key: string) => unknown> = {
  put: (engine, key) => engine.put(key, ''),
  putMany: (engine, key) => engine.putMany([key, `${key} too`].map((each) => [each, ''])),
  'concurrent puts': (engine, key) => Promise.all([engine.put(`${key} too`, ''), engine.put(key, '')]),
  transaction: (engine, key) => engine.transaction((transaction) => transaction.put(key, '')),
  'a put that is not small': (engine, key) =>
    engine.putMany([1, 2, key].map((each) => [`${each}`, 'v'.repeat(100_000)])),
  'put at memory': (engine, key) => engine.put(key, '', { durability: 'memory' }),
  putSync: (engine, key) => engine.putSync(key, ''),
  'putSync at os': (engine, key) => engine.putSync(key, '', { durability: 'os' }),
};

const SETTINGS: Record<string, Setting> = {
  'an engine': { isOnDemand: false },
  'an engine after others were closed': { isOnDemand: false, hasThreadBacklog: true },
  'an engine without inlineSync after others were closed': {
    isOnDemand: false,
    hasThreadBacklog: true,
    config: { inlineSync: false },
  },
  'a store of open': {},
  'a store of open beside many threads': { hasManyThreads: true },
  'a store of open after others were closed': { hasThreadBacklog: true },
};

describe.for(Object.entries(SETTINGS))(
  'in %s, the interval holds while the event loop is blocked',
  ([, setting]) => {
    // See the test of engines in a row.
    const isPilingUp = setting.hasThreadBacklog === true && setting.isOnDemand === false;
    const writes = Object.entries(WRITES).filter(([name]) => !(isPilingUp && /Sync|memory/.test(name)));

    test.for(writes)('after %s', async ([, write]) => {
      const machine = newMachine(0);
      // The later passes reopen the store.
      for (const count of [1, 2, 3]) {
        const engine = open(machine, setting);
        const program = async (): Promise<void> => {
          for (let index = 1; index <= count; index += 1) await write(engine, `${count} ${index}`);
          machine.compute(60);
          expect(
            machine
              .afterPowerLoss()
              .open({ ...CONFIG, readOnly: true })
              .has(`${count} ${count}`),
          ).toBe(true);
        };
        const running = program();
        // Writes that need no turn of the event loop get none.
        await Promise.race([running, continuations()]);
        await machine.runUntil(running);
        engine.closeSync();
        machine.thread = undefined;
      }
    });
  },
);

test.for(['memory', 'os'] as const)(
  'engines in a row that never yield start no threads for small writes at %s',
  (durability) => {
    const engine = open(newMachine(), { isOnDemand: false, hasThreadBacklog: true });
    for (const key of ['a', 'b']) engine.putSync(key, '', { durability });
    expect(hasThread(engine)).toBe(false);
  },
);

describe.for([
  ['at disk', { config: { durability: 'disk' } }],
  ['at os beside many threads', { hasManyThreads: true }],
  ['at memory beside many threads', { hasManyThreads: true, config: { durability: 'memory' } }],
] as const)('a store of open %s', ([, setting]) => {
  test('starts no thread while it is quiet, also after reopening', async () => {
    const machine = newMachine();
    for (const together of [1, 3]) {
      const engine = open(machine, setting);
      expect(await roundsToThread(machine, engine, { rounds: 40, together, pauseMs: 60 })).toBeUndefined();
      engine.closeSync();
    }
  });

  const limitMs = 'hasManyThreads' in setting ? 1000 : 50;

  test.for([1, 3])(
    `starts it once %i writers at full speed have blocked for ${limitMs} ms`,
    async (together) => {
      const machine = newMachine();
      const engine = open(machine, setting);
      expect(await roundsToThread(machine, engine, { together, rounds: 1000 })).toBeDefined();
      expect(engine.stats().commits * machine.syncMs).toSatisfy(
        (blockedMs) => blockedMs > limitMs && blockedMs < 1.4 * limitMs,
      );
    },
  );

  test('starts it for a guest or a server', async () => {
    const machine = newMachine();
    const engine = open(machine, setting);
    let isAlone = true;
    limitInlineSyncs(engine, () => isAlone);
    // A later condition does not replace it.
    endInlineSyncs(engine, () => true);
    expect(await roundsToThread(machine, engine, { rounds: 3 })).toBeUndefined();
    isAlone = false;
    expect(await roundsToThread(machine, engine)).toBe(1);
  });
});

test('a store of open starts its thread after one slow sync, but not for the syncs of a manifest', async () => {
  const machine = newMachine(9);
  const engine = open(machine, { config: { durability: 'disk' } });
  expect(await roundsToThread(machine, engine, { rounds: 2 })).toBeUndefined();
  machine.syncMs = 10;
  expect(await roundsToThread(machine, engine)).toBe(1);
});

describe.for(['disk', 'os', 'memory'] as const)('beside many threads, at %s', (durability) => {
  const setting = { hasManyThreads: true, config: { durability } };

  test('neither a slow sync nor a large batch or value starts one, but many do', async () => {
    const machine = newMachine(12);
    const engine = open(machine, setting);
    const writeLarge = (): Promise<unknown> =>
      machine.runUntil(
        engine.putMany([
          ['a', 'v'.repeat(100_000)],
          ['b', 'v'.repeat(300_000)],
        ]),
      );
    await roundsToThread(machine, engine, { rounds: 2 });
    await writeLarge();
    await machine.runFor(100);
    expect(hasThread(engine)).toBe(false);
    for (let round = 0; round < 120 && !hasThread(engine); round += 1) await writeLarge();
    expect(hasThread(engine)).toBe(true);
  });

  test.for([true, false])(
    'not even a load starts one while the process lacks the memory (many: %s)',
    async (hasManyThreads) => {
      const machine = newMachine();
      const engine = open(machine, { ...setting, hasManyThreads });
      const room = vi.spyOn(processMemory, 'hasRoomFor').mockReturnValue(false);
      onTestFinished(() => room.mockRestore());
      expect(await roundsToThread(machine, engine, { rounds: 700 })).toBeUndefined();
      room.mockReturnValue(true);
      expect(await roundsToThread(machine, engine)).toBe(1);
    },
  );
});

test('stores that are each quiet start threads if together they block for more than a tenth of the time', async () => {
  const [machine, other] = [newMachine(), newMachine()];
  const config = { durability: 'disk' } as const;
  const engines = [1, 2, 3].map((name) => open(machine, { config: { ...config, dataDir: `/data/${name}` } }));
  for (let round = 0; round < 60 && !engines.some(hasThread); round += 1) {
    for (const engine of engines) await machine.runUntil(engine.put('key', ''));
    await machine.runFor(20);
  }
  expect(engines.some(hasThread)).toBe(true);
  // The clock of that machine has nothing to do with this one.
  expect(await roundsToThread(other, open(other, { config }), { rounds: 30, pauseMs: 20 })).toBeUndefined();
});

test('an engine starts its thread with the first write, also below a server', async () => {
  const machine = newMachine();
  const engine = open(machine, { isOnDemand: false, config: { durability: 'disk' } });
  endInlineSyncs(engine, () => true);
  await machine.runUntil(engine.put('key', ''));
  await machine.turn();
  expect(hasThread(engine)).toBe(true);
});

test.for([
  ['is off', { startCommitThread: undefined }],
  ['cannot start', { startCommitThread: () => FAILED_THREAD }],
] as const)(
  'if the thread %s, writes at os are not synced instead, and the timer keeps the interval',
  async ([, threads]) => {
    const machine = newMachine();
    let hasMany = false;
    const engine = SingleNodeEngine.openSync(
      { dataDir: DIRECTORY, ...CONFIG },
      { ...machine.environment, ...threads, hasManyThreads: () => hasMany },
    );
    startThreadOnDemand(engine);
    engine.putSync('first', '');
    await machine.runUntil(engine.flush());
    hasMany = true;
    await machine.runUntil(engine.put('key', ''));
    expect(engine.commitLog.durableSequence).toBe(1);
    await machine.runFor(25);
    expect(engine.commitLog.durableSequence).toBe(2);
  },
);

const nothing = (): void => undefined;
const FAILED_THREAD = {
  isUp: false,
  failure: 'not permitted',
  wait: nothing,
  begin: nothing,
  rest: nothing,
  poll: nothing,
  close: nothing,
};
