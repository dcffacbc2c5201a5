/** Proves that compaction copies nothing for space that an open snapshot keeps, and frees that space afterwards. */
import { AT_MEMORY } from '@htkv/development/durability';
import type { KvSnapshot, SingleNodeEngine, StoreConfig } from '@htkv/engine';
import { expect, test } from 'vitest';

import { DIRECTORY, SimulatedMachine } from '../simulated-machine.ts';
import { comeToRest } from './at-rest.ts';

const CONFIG: StoreConfig = {
  maxSegmentSize: 4096,
  memoryBudget: 2 ** 20,
  historyMs: 0,
  tombstoneGraceMs: 1000,
};
const KEYS = Array.from({ length: 500 }, (_, key) => `job ${key}`);

/** A snapshot that shows keys which were deleted or have expired since. */
function snapshotBefore(end: 'deleted' | 'expired', engine: SingleNodeEngine): KvSnapshot {
  for (const key of KEYS)
    engine.putSync(key, 'payload', { ...AT_MEMORY, ...(end === 'expired' && { ttl: 1000 }) });
  const snapshot = engine.snapshot();
  if (end === 'deleted') for (const key of KEYS) engine.deleteSync(key, AT_MEMORY);
  return snapshot;
}

test.for(['deleted', 'expired'] as const)(
  'keys that were %s since it was taken are not copied',
  async (end) => {
    const machine = new SimulatedMachine({ isManual: true });
    const engine = machine.open(CONFIG);
    const snapshot = snapshotBefore(end, engine);
    await machine.runUntil(engine.runCompactionNow());
    const { bytesRelocated } = engine.stats().compaction;
    for (let round = 0; round < 3; round += 1) {
      engine.putSync(`heartbeat ${round}`, '', AT_MEMORY);
      await comeToRest(machine);
      await machine.runUntil(engine.runCompactionNow());
    }
    expect(engine.stats().compaction.bytesRelocated).toBe(bytesRelocated);
    expect(snapshot.count()).toBe(KEYS.length);
    snapshot[Symbol.dispose]();
    await comeToRest(machine);
    expect(engine.stats().logBytes).toBeLessThan(2 * 4096);
  },
);

test('beside a long-lived snapshot, the background copies nothing for garbage that it has to keep', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open(CONFIG);
  for (const key of KEYS) engine.putSync(key, 'first', AT_MEMORY);
  using snapshot = engine.snapshot();
  await comeToRest(machine);
  const overwrite = (): void =>
    KEYS.forEach((key, index) => index % 3 === 0 || engine.putSync(key, 'later', AT_MEMORY));
  overwrite();
  await comeToRest(machine);
  expect(engine.stats().compaction.bytesRelocated).toBe(0);
  // Beyond the bound one pass is made, in case that snapshots overlap, and no more.
  for (let round = 0; round < 3; round += 1) overwrite();
  const emptied = (): number => engine.stats().segments.filter(({ isObsolete }) => isObsolete).length;
  const before = emptied();
  expect(before).toBeGreaterThan(0);
  KEYS.forEach((key, index) => index % 5 === 0 || engine.putSync(key, 'last', AT_MEMORY));
  await comeToRest(machine);
  expect([emptied(), snapshot.count()]).toEqual([before, KEYS.length]);
});

test('writes do not outrun a slow pass, although one of its segments always waits for a snapshot', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, compactionIntervalMs: 1 });
  const [lifetime, writesPerRound] = [8, 50];
  const open: KvSnapshot[] = [];
  const write = (index: number): void =>
    void engine.putSync(KEYS[index % KEYS.length]!, 'payload', AT_MEMORY);
  KEYS.forEach((_, index) => write(index));
  const liveBytes = engine.stats().logBytes;
  let peakBytes = 0;
  for (let round = 0; round < 150; round += 1) {
    for (let index = 0; index < writesPerRound; index += 1) write(round * writesPerRound + index);
    open.push(engine.snapshot());
    if (open.length === lifetime) open.shift()![Symbol.dispose]();
    await machine.runFor(1);
    peakBytes = Math.max(peakBytes, engine.stats().logBytes);
  }
  const lifetimeBytes = (lifetime * writesPerRound * liveBytes) / KEYS.length;
  expect(peakBytes).toBeLessThan(3 * liveBytes + 3 * 4096 + 2 * lifetimeBytes);
  expect(open[0]!.count()).toBe(KEYS.length);
});

test('entries are swept although some snapshot is always open', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, compactionIntervalMs: 0 });
  let snapshot = snapshotBefore('expired', engine);
  for (let round = 0; round < 2; round += 1) {
    expect(engine.stats().sweep.keysSwept).toBe(0);
    const next = engine.snapshot();
    snapshot[Symbol.dispose]();
    snapshot = next;
    await comeToRest(machine);
  }
  expect([engine.stats().sweep.keysSwept, snapshot.count()]).toEqual([KEYS.length, 0]);
});

test('replaced values are removed when the snapshot ends, although nothing more is written', async () => {
  const machine = new SimulatedMachine({ isManual: true });
  const engine = machine.open({ ...CONFIG, maxSegmentSize: 2 ** 16 });
  const snapshot = engine.snapshot();
  for (let write = 0; write < 20; write += 1) engine.putSync('document', new Uint8Array(50_000), AT_MEMORY);
  await comeToRest(machine);
  snapshot[Symbol.dispose]();
  await comeToRest(machine);
  expect(machine.disk.list(DIRECTORY).filter((name) => name.startsWith('value'))).toHaveLength(2);
});
