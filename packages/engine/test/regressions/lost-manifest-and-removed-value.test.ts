/**
 * Proves that a value that compaction has removed costs no commit if the manifest that permitted the removal is
 * lost, and that a commit without a value that it needs is still torn.
 */
import { AT_MEMORY } from '@htkv/development/durability';
import type { SingleNodeEngine } from '@htkv/engine';
import { SeededRandom } from '@htkv/storage/testing';
import { describe, expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';

const CONFIG = { maxSegmentSize: 256 * 1024, memoryBudget: 2 ** 20, ballastBytes: 0, historyMs: 0 };
const LARGE = new Uint8Array(50_000);
const DURABLY = { durability: 'disk' } as const;

function pathsOf({ disk }: SimulatedMachine, kind: 'manifest' | 'segment' | 'value'): string[] {
  const names = disk
    .list(DIRECTORY)
    .filter((name) => name.startsWith(kind))
    .toSorted();
  expect(names).not.toEqual([]);
  return names.map((name) => `${DIRECTORY}/${name}`);
}

function removeAll(machine: SimulatedMachine, kind: 'manifest' | 'value'): void {
  for (const path of pathsOf(machine, kind)) machine.disk.remove(path);
}

/** A closed store whose value files are removed, and whose manifest is the one from before `write`. */
function withOlderManifest(write: (engine: SingleNodeEngine) => void): SimulatedMachine {
  const machine = new SimulatedMachine();
  const engine = machine.open(CONFIG);
  engine.putSync('deleted', 'old', DURABLY);
  const older = pathsOf(machine, 'manifest').map((path) => [path, machine.disk.bytesOf(path)] as const);
  write(engine);
  engine.closeSync();
  removeAll(machine, 'value');
  removeAll(machine, 'manifest');
  for (const [path, bytes] of older) machine.disk.replaceDurable(path, bytes);
  return machine;
}

describe.each([{}, { readOnly: true }, { tolerateDamage: true }])('an older manifest, with %o', (options) => {
  test.each([
    ['the last commit', {}],
    ['the commit before it', DURABLY],
  ])('keeps the last commit if it replaces a removed value of %s', async (_, durability) => {
    const machine = withOlderManifest((engine) => {
      engine.putSync('large', LARGE, durability);
      engine.putSync('large', 'replaced', AT_MEMORY);
      engine.deleteSync('deleted', DURABLY);
    });
    for (const config of [{ ...CONFIG, ...options }, CONFIG]) {
      await using engine = machine.open(config);
      expect([engine.getString('deleted'), engine.getString('large')]).toEqual([undefined, 'replaced']);
      expect(engine.stats().recovery.tornBytes).toBe(0);
      expect(engine.stats().recovery.findings ?? []).toEqual([]);
      expect((await engine.verify()).findings).toEqual([]);
    }
  });

  test('drops the last commit if it needs a missing value', async () => {
    const machine = withOlderManifest((engine) => {
      engine.putSync('large', LARGE, AT_MEMORY);
      engine.putSync('large', 'replaced', AT_MEMORY);
      engine.putSync('needed', LARGE, AT_MEMORY);
      engine.deleteSync('deleted', DURABLY);
    });
    await using engine = machine.open({ ...CONFIG, ...options });
    const values = ['deleted', 'large', 'needed'].map((key) => engine.getString(key));
    expect(values).toEqual(['old', undefined, undefined]);
    expect(engine.stats().recovery.tornBytes).toBeGreaterThan(0);
  });
});

test('without a manifest, a later segment may replace a removed value', async () => {
  let machine = new SimulatedMachine();
  const runs: ((engine: SingleNodeEngine) => unknown)[] = [
    (engine) => {
      engine.putSync('kept', 'old', DURABLY);
      engine.putSync('large', LARGE, AT_MEMORY);
      engine.putSync('kept', 'new', DURABLY);
      engine.closeSync();
    },
    // The crash loses this write, so the first segment ends without a footer.
    (engine) => engine.putSync('kept', 'lost', AT_MEMORY),
    (engine) => engine.putSync('large', 'obsolete', DURABLY),
    // Opening rewrites the last commit into a segment of its own.
    () => {},
    (engine) => engine.putSync('large', 'replaced', DURABLY),
  ];
  for (const run of runs) {
    run(machine.open(CONFIG));
    const disk = machine.disk.crash({ random: new SeededRandom('crash'), keep: 'none' });
    machine = new SimulatedMachine({ disk });
  }
  // Compaction removes the middle segment, whose header says where the first one ends.
  const segments = pathsOf(machine, 'segment');
  expect(segments).toHaveLength(3);
  machine.disk.remove(segments[1]!);
  removeAll(machine, 'value');
  removeAll(machine, 'manifest');

  await using damaged = machine.open({ ...CONFIG, tolerateDamage: true });
  expect([damaged.getString('kept'), damaged.getString('large')]).toEqual(['new', 'replaced']);
  expect(damaged.stats().recovery.tornBytes).toBe(0);
});
