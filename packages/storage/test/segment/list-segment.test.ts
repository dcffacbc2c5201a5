/**
 * Proves that a write that begins a segment waits for no disk, that the segment and the manifest that lists
 * it are durable before its first group is written, in an order in which every crash leaves a store that
 * opens, and what happens to a manifest that was never completed.
 */
import { utf8 } from '@htkv/base';
import type { LogStore } from '@htkv/storage/internal';
import {
  CrashSignal,
  FaultyFileSystem,
  MemoryFileSystem,
  SeededRandom,
  TraceFileSystem,
} from '@htkv/storage/testing';
import { beforeEach, expect, test } from 'vitest';

import { SteppedCommitRunner } from '../commit/stepped-commit-runner.ts';
import { DIRECTORY, openTrialStore } from '../trial-store.ts';
import { commitInBackground } from '../commit-in-background.ts';

let memory: MemoryFileSystem;
let faulty: FaultyFileSystem;
let trace: TraceFileSystem;
let runner: SteppedCommitRunner;
let store: LogStore;

function put(bytes: number): void {
  const version = store.progress.lastSequence + 1;
  store.apply([{ type: 'set', key: utf8('key'), value: new Uint8Array(bytes), version, timestamp: 0 }]);
}

/** The calls since the last time, with short names and without offsets. */
function calls(): string[] {
  const lines = trace.lines.map((line) => line.replace(/-0+(\d)/, '-$1').replace(/ \d+\+\d+$/, ''));
  trace.clear();
  return lines;
}

function manifests(): string[] {
  return memory.list(DIRECTORY).filter((name) => name.startsWith('manifest-'));
}

/** The newest version that a machine finds after its power failed, or after its process was killed. */
function versionIn(fileSystem: MemoryFileSystem): number | undefined {
  return openTrialStore({ fileSystem }).read(utf8('key'))?.version;
}

/** A store whose first segment is full and durable, and whose next write begins another one. */
beforeEach(() => {
  memory = new MemoryFileSystem();
  faulty = new FaultyFileSystem(memory);
  trace = new TraceFileSystem(faulty, { root: DIRECTORY });
  store = openTrialStore({
    fileSystem: trace,
    startCommitRunner: (shared, onDone) => (runner = new SteppedCommitRunner(trace, shared, onDone)),
  });
  put(1000);
  store.commit(true);
  put(1000);
  store.commit(true);
  trace.clear();
});

test('the write that begins a segment syncs nothing but the footer of the last one', () => {
  put(2500);
  expect(calls()).toEqual([
    'write segment-1',
    'sync segment-1',
    'create segment-2',
    'write segment-2',
    'create manifest-3',
    'write manifest-3',
    'remove manifest-1',
  ]);
  commitInBackground(store, true, () => undefined);
  runner.land();
  expect(calls()).toEqual([
    'write segment-2',
    'sync segment-2',
    'syncDirectory .',
    'write manifest-3',
    'sync manifest-3',
    'write segment-2',
    'sync segment-2',
  ]);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'none' }))).toBe(3);
});

test('before that, a killed process leaves the store as it was', () => {
  put(2500);
  expect(manifests()).toHaveLength(2);
  expect(versionIn(memory.killed())).toBe(2);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'all' }))).toBe(2);
});

test('a manifest that something else needs first is written whole, and replaces the unfinished one', () => {
  put(2500);
  calls();
  store.withLock(() => store.writing.publish());
  expect(calls().slice(0, 3)).toEqual(['write segment-2', 'sync segment-2', 'syncDirectory .']);
  expect(manifests()).toHaveLength(1);
  store.commit(true);
  expect(calls()).toEqual(['write segment-2', 'sync segment-2']);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'none' }))).toBe(3);
});

test('without space for the manifest, the write is refused, and the next one begins the segment', () => {
  faulty.plan({ at: 1, kinds: ['write'], code: 'ENOSPC', path: (path) => path.includes('manifest-') });
  expect(() => put(2500)).toThrow(expect.objectContaining({ code: 'STORAGE_NO_SPACE' }));
  faulty.heal();
  expect(manifests().at(-1)).toMatch(/2$/);
  put(2500);
  store.commit(true);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'none' }))).toBe(3);
});

test('the first write to a closed store syncs nothing either: its next commit first marks the store as open', () => {
  store.close();
  store = openTrialStore({
    fileSystem: trace,
    startCommitRunner: (shared, onDone) => (runner = new SteppedCommitRunner(trace, shared, onDone)),
  });
  trace.clear();
  put(500);
  expect(calls()).toEqual(['create manifest-4', 'write manifest-4']);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'all' }))).toBe(2);
  store.commit(true);
  expect(calls()).toEqual([
    'syncDirectory .',
    'write manifest-4',
    'sync manifest-4',
    'write segment-1',
    'sync segment-1',
  ]);
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'none' }))).toBe(3);
});

test('old manifests are removed one segment later, and all but one at the end', () => {
  for (let round = 0; round < 5; round += 1) {
    put(2500);
    store.commit(true);
    expect(manifests().length).toBeLessThanOrEqual(2);
  }
  store.close();
  expect(manifests()).toHaveLength(1);
});

test('a manifest whose bytes have changed is not completed', () => {
  put(2500);
  const path = memory.join(DIRECTORY, manifests().at(-1)!);
  const bytes = memory.bytesOf(path);
  bytes[200]! ^= 1;
  const file = memory.open(path, 'write');
  file.write(bytes, 0);
  file.close();
  expect(() => store.commit(true)).toThrow(expect.objectContaining({ code: 'STORAGE_IO' }));
  expect(versionIn(memory.crashed({ random: new SeededRandom('cut'), keep: 'all' }))).toBe(2);
});

test('if that write does not fit into the last segment, the store opens after a death at any call of it', () => {
  store.close();
  let hasDied = true;
  for (let deathAt = 1; hasDied; deathAt += 1) {
    const machine = memory.killed();
    let calls = -Infinity;
    const dying = new FaultyFileSystem(machine, {
      onCall: () => {
        calls += 1;
        if (calls === deathAt) throw new CrashSignal();
      },
    });
    const reopened = openTrialStore({
      fileSystem: dying,
      startCommitRunner: (shared, onDone) => new SteppedCommitRunner(dying, shared, onDone),
    });
    calls = 0;
    try {
      reopened.apply([
        { type: 'set', key: utf8('key'), value: new Uint8Array(2500), version: 3, timestamp: 0 },
      ]);
    } catch {
      // Dead.
    }
    hasDied = calls >= deathAt;
    expect(versionIn(machine.killed()), `call ${deathAt}`).toBe(2);
  }
});
