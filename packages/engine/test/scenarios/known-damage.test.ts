/**
 * Proves that damage is listed in `stats().damage` and warned of once, whoever finds it; that it leaves the list when it no
 * longer holds; and that the scrub checks everything, however often the process is restarted or killed.
 */
import { forSeeds } from '@htkv/development/trials';
import type { DamageFinding, SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { afterEach, beforeEach, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const FIRST = `${DIRECTORY}/segment-0000000000000001`;
const VALUE = `${DIRECTORY}/value-0000000000000001`;
const MINUTE = 60_000;
const CONFIG = {
  maxSegmentSize: 16_384,
  scrubIntervalMs: MINUTE,
  scrubBytesPerSecond: 65_536,
  compactionIntervalMs: 0,
};

let machine: SimulatedMachine;
let engine: SingleNodeEngine;

const findings = (): readonly DamageFinding[] => engine.stats().damage!.findings;

/** Leaves a checkpoint, so that opening reads no segment. */
async function create(config: StoreConfig, entries: number): Promise<void> {
  machine = new SimulatedMachine();
  engine = machine.open(config);
  for (let index = 0; index < entries; index += 1) {
    engine.putSync(`key ${index}`, new Uint8Array(1000));
    if (index % 50 === 5) engine.putSync(`large ${index}`, new Uint8Array(150_000));
  }
  await engine.checkpoint();
  restart('close', config);
}

function restart(how: 'close' | 'kill', config: StoreConfig = CONFIG): void {
  if (how === 'close') engine.closeSync();
  machine = machine.afterKill();
  engine.closeSync();
  engine = machine.open(config);
}

function pass(milliseconds: number): void {
  for (let passed = 0; passed < milliseconds; passed += 20) machine.advance(20);
}

beforeEach(() => create(CONFIG, 50));
afterEach(() => engine.close());

const finders: Record<string, () => unknown> = {
  read: () => expect(() => engine.get('key 0')).toThrow('is damaged'),
  verify: () => engine.verify(),
  compaction: () => engine.runCompactionNow({ whole: true }),
  scrub: () => pass(MINUTE + 1000),
};

test.each(Object.keys(finders))('damage that %s finds is listed, and is one warning', async (foundBy) => {
  machine.disk.corrupt(FIRST, 500, 1);
  await finders[foundBy]!();
  expect(findings()).toMatchObject([{ path: FIRST, offset: 128, foundBy }]);
  expect(engine.stats().scrub.passes).toBe(0);
  for (const find of Object.values(finders)) await find();
  expect(findings()).toMatchObject([{ foundBy, affectedKeys: 1 }]);
  expect(machine.warnings).toEqual([expect.stringContaining(`${FIRST} is damaged at byte 128`)]);
});

test('a finding ends when compaction removes its file', async () => {
  machine.disk.corrupt(VALUE, 500, 1);
  expect(() => engine.get('large 5')).toThrow('is damaged');
  expect(findings()).toMatchObject([{ path: VALUE, foundBy: 'read' }]);
  await engine.delete('large 5');
  await engine.runCompactionNow();
  expect(findings()).toEqual([]);
  restart('close');
  expect([findings(), machine.warnings]).toEqual([[], []]);
});

test.each([FIRST, VALUE])('a missing file stays a finding: %s', async (path) => {
  machine.disk.remove(path);
  await engine.verify();
  pass(3000);
  expect(findings()).toMatchObject([{ path, actual: 'no file' }]);
});

test('only a whole check that began later ends a finding', async () => {
  const report = await engine.verify({
    onProgress: ({ segmentsLeft }) => {
      if (segmentsLeft !== 1 || findings().length > 0) return;
      machine.disk.corrupt(VALUE, 500, 1);
      expect(() => engine.get('large 5')).toThrow('is damaged');
    },
  });
  expect([report.findings.length, findings().length]).toEqual([0, 1]);
  machine.disk.corrupt(VALUE, 500, 1);
  await expect(engine.verify({ signal: AbortSignal.abort() })).rejects.toThrow('aborted');
  expect(findings()).toHaveLength(1);
  await engine.verify();
  expect(findings()).toEqual([]);
});

test.each(['close', 'kill'] as const)('findings outlast a %s, and are then checked at once', async (how) => {
  machine.disk.corrupt(VALUE, 500, 1);
  await engine.verify();
  const before = findings();
  if (how === 'kill') pass(200);
  restart(how);
  expect([findings(), machine.warnings.length]).toEqual([before, 1]);
  machine.disk.corrupt(VALUE, 500, 1);
  pass(5000);
  expect(findings()).toEqual([]);
});

test('restarts neither put a pass off nor bring it forward', () => {
  const passes = Array.from({ length: 7 }, () => {
    restart('kill');
    pass(25_000);
    return engine.stats().scrub.passes;
  });
  expect(passes).toEqual([0, 0, 1, 0, 0, 1, 0]);
});

test.each([
  [
    'its file is damaged',
    () => machine.disk.open(`${DIRECTORY}/.htkv-scrub`, 'write').write(Uint8Array.of(0x39), 30),
  ],
  ['the clock was ahead', () => (machine.now -= 1000 * MINUTE)],
])('the scrub begins at once if %s', (_, spoil) => {
  pass(MINUTE + 5000);
  spoil();
  restart('close');
  pass(5000);
  expect(engine.stats().scrub.passes).toBe(1);
});

test.for([16_384, 262_144])(
  'short lives add up to a whole check of segments of %i bytes',
  async (maxSegmentSize) => {
    await forSeeds('short lives', 2, async (seed) => {
      const random = new SeededRandom(seed);
      const config = { ...CONFIG, maxSegmentSize, memoryBudget: 2 ** 20 };
      engine.closeSync();
      await create(config, 300);
      const damaged = engine
        .stats()
        .segments.slice(0, -1)
        .filter(({ path }) => path === FIRST || random.chance(0.3));
      for (const { path, bytes } of damaged)
        machine.disk.corrupt(path, 128 + (random.word() % (bytes - 128)), 1);
      machine.disk.corrupt(VALUE, 149_000, 1);
      machine.now += MINUTE;
      for (let lives = 0; engine.stats().scrub.lastPass === undefined; lives += 1) {
        expect(lives).toBeLessThan(200);
        restart(random.pick(['close', 'kill']), config);
        pass(random.pick([300, 1000]));
      }
      const [listed, { lastPass }] = [findings(), engine.stats().scrub];
      const whole = await engine.verify();
      expect(lastPass!.findings).toEqual(whole.findings);
      expect(listed).toMatchObject(whole.findings);
    });
  },
);

test('a finding in the log ends once its key is overwritten and its segment compacted', async () => {
  machine.disk.corrupt(FIRST, 500, 1);
  await engine.verify();
  await engine.put('key 0', 'new');
  await engine.runCompactionNow({ whole: true });
  expect(findings()).toEqual([]);
});
